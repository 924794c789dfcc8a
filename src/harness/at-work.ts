// A cluster of one's own as it is on most days: its limits are set, and all of its units are up.

import { type OwnUnits, templateOf } from '../actions/unit-pool.ts'
import type { Setting } from '../machine/setting.ts'
import { reference } from '../machine/reference.ts'
import { firstFleetOf } from '../machine/topology.ts'
import { startingAt, startOf } from '../machine/window.ts'
import type { ScheduleOptions } from '../schedule/arbitrary.ts'
import { startsAtOpenings } from '../schedule/own-calendar.ts'
import { stepsFor } from '../schedule/own-policy.ts'
import type { Operation, Schedule, Step } from '../schedule/schedule.ts'
import { leftToTriggers } from '../schedule/triggered-units.ts'
import { withUnits } from '../schedule/with-units.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { runTrialNow } from './trial.ts'

export interface AtWorkOptions extends ScheduleOptions {
  readonly world: InstantWorld
}

/** How schedules begin. */
export interface Opening {
  readonly schedule: Schedule
  /** From then on the cluster is at rest, in milliseconds of the storm. 0: it starts no units. */
  readonly readyAt: number
}

/** With its limits, and no unit. */
export const bare = (setting: Setting, { limits }: ScheduleOptions): Opening => ({
  schedule: { seatrial: 'schedule', version: 1, seed: 0, ...setting, steps: stepsFor(limits) },
  readyAt: 0,
})

/** How long units take is up to their commands and apps, so the reference starts them once. Undefined: there are none to start. */
export function atWork(setting: Setting, options: AtWorkOptions): Opening | undefined {
  const { world, units, without = [] } = options
  if (units?.own === undefined || without.includes('start-unit')) return undefined
  const schedule = withOwnUnits(bare(setting, options).schedule, units.own, !without.includes('load-unit'))
  if (schedule === undefined) return undefined
  const { events } = runTrialNow(world, schedule, reference).recording
  const stormAt = events.find((event) => event.kind === 'phase' && event.phase === 'storm')?.at ?? 0
  // not the end of the run, which waits for checks for updates too: a window may be over by then
  const upAt = events.findLast(({ kind }) => kind.startsWith('unit.'))?.at ?? stormAt
  const readyAt = 1000 * Math.ceil((upAt - stormAt + 2 * setting.tuning.callTimeoutMs) / 1000)
  // a step that is due after the storm never takes place
  const tuning = { ...setting.tuning, stormMs: Math.max(setting.tuning.stormMs, 2 * readyAt) }
  return { schedule: { ...schedule, tuning }, readyAt }
}

/** A template without instances gets one for each machine. What need not run is only loaded, for systemd to start where another needs it. */
function withOwnUnits(
  schedule: Schedule,
  { files, needNotRun, triggered }: OwnUnits,
  mayLoad: boolean,
): Schedule | undefined {
  const used = files.filter(({ name }) => !needNotRun.includes(name) || (mayLoad && templateOf(name) !== name))
  const steps = withUnits(schedule, used, firstFleetOf(schedule.topology).length)?.steps.map((step): Step =>
    step.do === 'start-unit' && needNotRun.includes(step.unit) ? { ...step, do: 'load-unit' } : step,
  )
  return steps && leftToTriggers({ ...schedule, steps }, mayLoad ? triggered : [])
}

/** Ready just as a window opens, once for each set of windows that are ever open together: while all are shut, nothing can be said. */
export function whenWindowsOpen(opening: Opening): readonly Opening[] {
  const { schedule, readyAt } = opening
  const starts = schedule.startsAt === undefined ? startsAtOpenings(schedule) : []
  if (starts.length === 0) return [opening]
  return starts.map((start) => ({ schedule: { ...schedule, startsAt: startingAt(startOf(start) - readyAt) }, readyAt }))
}

/** All at that instant, but that a release waits for the answer to the request before it. */
export function followedBy(schedule: Schedule, from: number, operations: readonly Operation[]): Schedule {
  let at = from
  const steps = operations.map((operation, index) => {
    if (index > 0 && 'version' in operation) at += schedule.tuning.callTimeoutMs
    return { when: { at }, ...operation }
  })
  return { ...schedule, steps: [...schedule.steps, ...steps] }
}
