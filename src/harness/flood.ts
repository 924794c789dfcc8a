// A program that calls without a pause records millions of events in a run of hours, long after it has broken its promise: a
// minute for one trial, a gigabyte of reports, and no time left to shrink it. So a hunt looks at the beginning of such a run, and
// plays a schedule that ends where the promise breaks. That is a schedule like any other, and so is judged and replayed whole.

import type { Event, Phase } from '../history/event.ts'
import { phaseAt } from '../history/phase-at.ts'
import type { Platform } from '../machine/platform.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld, Recording } from '../worlds/world.ts'
import { judge, type OwnPromises } from './judge.ts'
import { recordNow } from './trial.ts'

/** Several times what the reference records in the longest schedules that are drawn. */
const EVENTS_OF_A_MACHINE = 5_000

export const mostEventsOf = ({ topology }: Schedule): number => EVENTS_OF_A_MACHINE * topology.machines.length

/** A program may just tell a lot: one that has broken no promise by then goes on for so many times as long. */
export const PATIENCE = 10

/** The first events of a run that was given up. */
export class Flood extends Error {
  readonly events: readonly Event[]

  constructor(events: readonly Event[]) {
    super('the history is flooded')
    this.events = events
  }
}

export function recordAtMost(
  mostEvents: number,
  world: InstantWorld,
  schedule: Schedule,
  platform: Platform,
  own: OwnPromises,
): Recording | Flood {
  const events: Event[] = []
  let left = mostEvents
  const count = (event: Event): void => {
    if (left <= 0) throw new Flood(events)
    left -= event.kind === 'call.repeated' ? event.times : 1 // calls take their time, also those that leave no event
    events.push(event)
  }
  try {
    return recordNow(world, schedule, platform, count, own)
  } catch (error) {
    if (error instanceof Flood) return error
    throw error
  }
}

/**
 * The schedule that ends just after a promise broke.
 * @param invariant absent: any promise
 * @returns undefined where none had broken
 */
export function endedEarly(
  schedule: Schedule,
  { events }: Flood,
  { invariant, ...own }: OwnPromises & { readonly invariant?: string },
): Schedule | undefined {
  const broken = judge(schedule, events, own).invariants.flatMap(({ id, nature, verdict }) =>
    verdict.kind === 'violated' && nature === 'safety' && id === (invariant ?? id) ? [verdict.violation.at] : [],
  )
  return broken.length === 0
    ? undefined
    : endedAt(schedule, events, Math.min(...broken) + schedule.tuning.callTimeoutMs)
}

/** The schedule that ends where its run was given up. */
export const endedThere = (schedule: Schedule, { events }: Flood): Schedule =>
  endedAt(schedule, events, events.at(-1)?.at ?? 0)

/** With a storm that ends then, or else with no more time to settle than until then. */
function endedAt(schedule: Schedule, events: readonly Event[], until: number): Schedule {
  const { tuning } = schedule
  const since = (phase: Phase): number => Math.ceil(until - (phaseAt(events, phase) ?? until))
  const times =
    since('settle') > 0
      ? { settleMs: since('settle') }
      : {
          stormMs: Math.min(tuning.stormMs, Math.max(tuning.callTimeoutMs, since('storm'))),
          settleMs: tuning.callTimeoutMs,
        }
  return { ...schedule, tuning: { ...tuning, ...times } }
}
