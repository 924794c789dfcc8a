// Runs a trial and writes it to its directory: what `run`, `replay` and `up` have in common.

import type { Orders } from '../harness/orders.ts'
import { runTrial, toPlayIn } from '../harness/trial.ts'
import type { Event } from '../history/event.ts'
import type { RunResult } from '../reporting/result.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { ownPromises } from './own-promises.ts'
import type { LoadedPlatform } from './platforms.ts'
import { resultOf } from './results.ts'
import { headerOf, openDirectory, type Written } from './run-directory.ts'
import { openWorld, type WorldName, type WorldOptions } from './worlds.ts'

export interface RecordOptions extends WorldOptions, Pick<RunResult, 'origin'> {
  readonly schedule: Schedule
  readonly world: WorldName
  readonly platform: LoadedPlatform
  /** The platform as it was typed. */
  readonly platformPath: string | undefined
  /** The run's directory; absent: its place under `reports/runs`. */
  readonly out: string | undefined
  /** What to call the run, where its schedule has no name. */
  readonly called: string
  /** Gives the run up. */
  readonly signal: AbortSignal
  /** Called with each event, once it is in the directory. */
  readonly onEvent?: (event: Event) => void
  /** Absent: the schedule's own steps are played. */
  readonly orders?: Orders
}

export interface RecordedRun {
  readonly result: RunResult
  readonly written: Written
}

/** @throws UsageError when the directory cannot be used; what `runTrial` throws */
export async function recordRun(options: RecordOptions): Promise<RecordedRun> {
  const { world: name, platform, platformPath, out, called, signal, onEvent, orders, origin } = options
  // a run that is interrupted is judged by the schedule at the head of its history
  const schedule = toPlayIn(name, options.schedule, orders)
  const own = await ownPromises()
  const startedAt = new Date()
  const about = { world: name, platform: platform.platform.name, platformPath, directory: out, called, startedAt }
  using directory = openDirectory(out, about, schedule.name)
  directory.begin(headerOf({ ...about, schedule }))
  await using world = await openWorld(name, platform, options)
  const record = (event: Event): void => {
    directory.add(event)
    onEvent?.(event)
  }
  const tried = await runTrial(world, schedule, platform.platform, {
    ...own,
    signal,
    onEvent: record,
    ...(orders && { orders }),
  })
  const result = resultOf(tried, { ...about, ...(origin && { origin }), wallMs: Date.now() - startedAt.getTime() })
  return { result, written: await directory.write(result) }
}
