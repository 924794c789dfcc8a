// What was run before, as its directory or one of its files tells it: what a replay takes, and on which platform that was.

import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Event } from '../history/event.ts'
import type { Judgement } from '../invariants/verdict.ts'
import { reference } from '../machine/reference.ts'
import { runOf } from '../reporting/hunted.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { UsageError } from './exit.ts'
import { readPartialHistory } from './files.ts'
import { SCHEDULES, startsAs } from './run-files.ts'
import { loadPlatform, modulePath } from './platforms.ts'
import { statOf } from './read-text.ts'
import { typed } from './results.ts'
import { aboutRunIn } from './stored-fields.ts'
import { readWholeResult, refuseUnfinished } from './whole-result.ts'

export interface StoredRun {
  readonly schedule: Schedule
  readonly world: 'sim' | 'docker'
  readonly platform: string
  readonly platformPath?: string
  readonly id?: string
  readonly events: readonly Event[]
  /** Absent: it was killed. */
  readonly judgement?: Judgement
}

/** What was ordered of a cluster that is up comes into its schedule only at its end. */
class OrdersLost extends UsageError {
  constructor(path: string) {
    super(`${path}: it was worked by hand and killed, so its schedule lacks what was ordered`)
  }
}

/**
 * @param path a run's directory, or a result, a history or a schedule
 * @returns undefined where all that there is is a schedule
 */
export async function readRun(path: string): Promise<StoredRun | undefined> {
  refuseUnfinished(path)
  const isDirectory = statOf(path)?.isDirectory() === true
  const names = ['result.json', 'history.jsonl', 'schedule.json']
  const file = isDirectory ? join(path, names.find((name) => existsSync(join(path, name))) ?? 'result.json') : path
  if (/result[^/\\]*\.json$/.test(file) || startsAs(file, 'result')) {
    const result = await readWholeResult(file)
    // Before results named the module, the command that they show did.
    const platformPath = result.platformPath ?? / --platform (.+)$/.exec(result.replay)?.[1]
    return { ...runOf(result), ...(platformPath === undefined ? {} : { platformPath }) }
  }
  if (!startsAs(file, 'history')) return undefined
  const { header, schedule, events } = await readPartialHistory(file)
  if (events.some((event) => event.kind === 'step.applied' && event.step > schedule.steps.length)) {
    throw new OrdersLost(path)
  }
  return { ...header, schedule, events }
}

/**
 * The run in whose directory a schedule is, by its result or else by its history; undefined: neither can be read.
 * @throws UsageError where the history shows that the schedule is not all that was played
 */
export async function runBeside(schedule: string): Promise<StoredRun | undefined> {
  for (const name of ['result.json', 'history.jsonl']) {
    try {
      const run = await readRun(join(dirname(schedule), name))
      if (run) return run
    } catch (error) {
      // one that has come to write a result, however damaged, has written its whole schedule too
      if (error instanceof OrdersLost && !existsSync(join(dirname(schedule), 'result.json')))
        throw new OrdersLost(schedule)
      if (!(error instanceof UsageError)) throw error
    }
  }
  return undefined
}

type OnPlatform = Pick<StoredRun, 'platform' | 'platformPath'>

/**
 * The platform that a run was on, as `--platform` takes it.
 * @throws UsageError where it cannot be had, with what to type
 */
export async function platformOf(path: string, { platform, platformPath }: OnPlatform): Promise<string | undefined> {
  if (platformPath === undefined && platform === reference.name) return undefined
  const type = `type: seatrial replay ${typed(path)} --platform <its module>`
  if (platformPath === undefined) throw new UsageError(`${path}: ran on the platform "${platform}"; ${type}`)
  if (platformPath !== reference.name && !existsSync(modulePath(platformPath))) {
    throw new UsageError(`${path}: ran on the platform "${platform}", and ${platformPath} is not there; ${type}`)
  }
  const { name } = (await loadPlatform(platformPath)).platform
  if (name === platform) return platformPath
  throw new UsageError(`${path}: ran on the platform "${platform}", and ${platformPath} is "${name}" now; ${type}`)
}

/** What a schedule in a run's directory ran on; undefined: it is in none. */
export const platformBeside = (schedule: string): OnPlatform | undefined =>
  SCHEDULES.includes(basename(schedule)) ? aboutRunIn(dirname(schedule)) : undefined

/** What to say where a schedule is run on the reference, and its directory tells of another platform. */
export function otherPlatform(schedule: string): string | undefined {
  const { platform = reference.name, platformPath = reference.name } = platformBeside(schedule) ?? {}
  if (platform === reference.name && platformPath === reference.name) return undefined
  const module = platformPath === reference.name ? '<its module>' : typed(platformPath)
  return (
    `${schedule}: is of a run on the platform "${platform}", and this one was on the reference; ` +
    `on that platform: npx seatrial run ${typed(schedule)} --platform ${module}`
  )
}
