// Which files a run leaves in its directory, and how they are told from somebody's own.

import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { statOf } from './read-text.ts'

/** Whether a file begins as seatrial writes those of this kind, such as `history`. */
export function startsAs(file: string, kind: string): boolean {
  if (statOf(file)?.isFile() !== true) return false // what is read of a pipe is gone
  let open: number | undefined
  try {
    open = openSync(file, 'r')
    const bytes = Buffer.alloc(200)
    // these are ASCII: what is left out is a byte-order mark, and the zeros of UTF-16
    const text = bytes.toString('latin1', 0, readSync(open, bytes)).replaceAll(/[^!-~]/g, '')
    return /^\{"seatrial":"([\w-]+)"/.exec(text)?.[1] === kind
  } catch {
    return false // it may not be read: whoever opens it is told
  } finally {
    if (open !== undefined) closeSync(open)
  }
}

export const UNDECIDED = 'undecided.json'
/** The schedules in a run's directory: the one that was run, the one that a hunt had drawn, and one that it left undecided. */
export const SCHEDULES: readonly string[] = ['schedule.json', 'drawn.json', UNDECIDED]
/** What a run has recorded, and reports are made from. Each says by itself what was played. */
export const RECORD: ReadonlySet<string> = new Set([...SCHEDULES, 'history.jsonl', 'result.json'])
const OF_A_CLUSTER = [...RECORD, 'report.html', 'report.md', 'junit.xml', 'summary.txt']
const OF_SERVICES = ['schedule.json', 'result.json', 'report.html', 'summary.txt', 'services.log']
/** All that a run of any kind may write. */
export const OF_A_RUN: ReadonlySet<string> = new Set([...OF_A_CLUSTER, ...OF_SERVICES])

/** The lock file of the run that writes there. It stays afterwards, and marks the folder as a run's. */
export const LOCK = '.seatrial'

/** Where the directory of a hunt has the runs of its other finds. */
export const FINDS = 'finds'
/** How those begin that it keeps there while it goes on. */
export const EARLY = 'so-far-'

/** The directories of what a hunt has found that goes on, or that was killed. */
export function earlyFindsIn(folder: string): readonly string[] {
  const finds = join(folder, FINDS)
  const names = statOf(finds)?.isDirectory() === true ? readdirSync(finds) : []
  return names.filter((name) => name.startsWith(EARLY)).map((name) => join(finds, name))
}

/** A run or a hunt has claimed the folder, and has left nothing there. */
export const isOnlyClaimed = (folder: string): boolean =>
  existsSync(join(folder, LOCK)) && [...OF_A_RUN].every((name) => !existsSync(join(folder, name)))

/** The directory of the run that this is one of the files of; any other path as it is. */
export function runAt(path: string): string {
  const isInRun = OF_A_RUN.has(basename(path)) && filesOfRunIn(dirname(path)).length > 0
  return isInRun && statOf(path)?.isFile() === true ? dirname(path) : path
}

/** What a run of that kind writes whose history or result is in the folder; none where there is neither. */
export function filesOfRunIn(folder: string): readonly string[] {
  const result = join(folder, 'result.json')
  if (startsAs(result, 'container-result')) return OF_SERVICES
  return startsAs(result, 'result') || startsAs(join(folder, 'history.jsonl'), 'history') ? OF_A_CLUSTER : []
}

/** A run's directory, and each of its files, stands for the file of this name in it. */
export function inRun(path: string, name: string): string {
  const run = runAt(path)
  return statOf(run)?.isDirectory() === true ? join(run, name) : path
}
