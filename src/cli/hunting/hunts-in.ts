// Which hunts somebody means by some paths. What a CI server downloads is a folder with a hunt in each of its folders.

import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { HuntSummary } from '../../reporting/result.ts'
import { areAmong } from '../../reporting/shares.ts'
import { UsageError } from '../exit.ts'
import { readResult } from '../files.ts'
import { statOf } from '../read-text.ts'
import { FINDS, LOCK, runAt } from '../run-files.ts'

/** Each once, however many links lead to it. What should be one and is not is there too, such as an empty folder: it is missing. */
export const huntsIn = (paths: readonly string[]): Promise<readonly string[]> => each(paths.map(runAt), new Set(), true)

async function each(paths: readonly string[], seen: Set<string>, isTyped = false): Promise<readonly string[]> {
  const hunts: string[] = []
  for (const path of paths) {
    const place = existsSync(path) ? realpathSync(path) : resolve(path)
    if (seen.has(place)) continue
    const isOpened = isTyped || isOfRun(path)
    if (isOpened) seen.add(place)
    hunts.push(...(isOpened ? await huntsAt(path, seen) : [path]))
  }
  return hunts
}

async function huntsAt(path: string, seen: Set<string>): Promise<readonly string[]> {
  const folders = foldersIn(path)
  if (folders.length === 0) return [path]
  if (!isOfRun(path)) return each(folders, seen)
  // a run was written into a folder that has others, such as by a merge of them
  const summaries = await Promise.all(folders.map(summaryIn))
  const hunts = folders.filter((_, index) => summaries[index] !== undefined)
  if (hunts.length === 0) return [path]
  const own = await summaryIn(path)
  const isMerged = own ? own.ended === undefined && own.shares !== undefined : !existsSync(join(path, 'result.json'))
  if (!isMerged) return [path, ...(await each(hunts, seen))]
  const below = await each(folders, seen)
  // what was missing or cut short then may be whole now
  return own && (await hasMore(own, [...hunts, ...below])) ? [path, ...below] : below
}

/** Whether a merge knows of hunts or finds that are no longer among these. */
async function hasMore({ shares = [], finds = [] }: HuntSummary, paths: readonly string[]): Promise<boolean> {
  const hunts = await Promise.all([...new Set(paths)].map(summaryIn))
  const found = new Set(hunts.flatMap((hunt) => hunt?.finds ?? []).map(({ fingerprint }) => fingerprint))
  const theirs = hunts.flatMap((hunt) => hunt?.shares ?? [])
  return !areAmong(shares, theirs) || finds.some(({ fingerprint }) => !found.has(fingerprint))
}

/** With links to folders, and links that lead nowhere. */
function foldersIn(path: string): readonly string[] {
  if (statOf(path)?.isDirectory() !== true) return []
  const isRun = isOfRun(path)
  return readdirSync(path)
    .filter((name) => !(isRun && name === FINDS))
    .filter((name) => !/^\.|^lost\+found$/.test(name) || isOfRun(join(path, name))) // a volume has some of its own
    .map((name) => join(path, name))
    .filter((below) => statOf(below)?.isDirectory() !== false)
    .toSorted()
}

const isOfRun = (path: string): boolean =>
  ['result.json', 'history.jsonl', LOCK].some((name) => existsSync(join(path, name)))

/** Undefined: no hunt can be read there. */
async function summaryIn(path: string): Promise<HuntSummary | undefined> {
  try {
    return (await readResult(path)).hunt
  } catch (error) {
    if (error instanceof UsageError) return undefined
    throw error
  }
}
