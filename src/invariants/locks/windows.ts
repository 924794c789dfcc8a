// The reboot windows of a history's machines. Calendar computations are slow and a window caches them, so machines with the
// same window share one object.

import type { MachineId } from '../../history/event.ts'
import type { RebootWindow } from '../../locksmith/window.ts'
import type { MachineSpec, WindowSpec } from '../../machine/topology.ts'
import { hasHours, type Hours, localTime, startOf, windowOf, zoneOf } from '../../machine/window.ts'
import { timesOf } from '../../machine/window-times.ts'
import { configurationsOf, inForce, inForceDuring } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { firstOpen, mayRebootWithin } from '../rules/hours.ts'
import type { View } from '../history/view.ts'

/** `daily from 02:00 UTC for 1h, but not on 2026-12-24`, as it was written. */
export function hoursWords({ window, blackout = [] }: Hours): string {
  const but = blackout.length === 0 ? '' : `not on ${blackout.join(', ')}`
  return [...(window ? [windowWords(window)] : []), ...(but === '' ? [] : [but])].join(', but ')
}

const windowWords = (window: WindowSpec): string =>
  timesOf(window)
    .map(({ days, time, length }) => {
      const when = days.length === 0 ? 'daily' : `each ${days.join(', ')}`
      return `${when} from ${time} ${window.zone ?? 'UTC'} for ${length}`
    })
    .join(' and ')

const windows = memoised(() => new Map<string, RebootWindow | undefined>())

/** Undefined: the machine may reboot at any time. */
export function windowIn(view: View, spec: MachineSpec): RebootWindow | undefined {
  if (!hasHours(spec)) return undefined
  const [known, text] = [windows(view), JSON.stringify([spec.window, spec.blackout, spec.timeZone])]
  if (!known.has(text)) known.set(text, windowOf(spec))
  return known.get(text)
}

/** How far the machine's clock was ahead. */
const skewAt = (view: View, machine: MachineId, at: number): number =>
  eventsOf(view, 'machine.clock').findLast((event) => event.machine === machine && event.at <= at)?.skewMs ?? 0

/** The same at every moment between the two: a clock may be set more than once. */
const skewsDuring = (view: View, machine: MachineId, from: number, until: number): readonly number[] => [
  skewAt(view, machine, from),
  ...eventsOf(view, 'machine.clock').flatMap((event) =>
    event.machine === machine && event.at > from && event.at <= until ? [event.skewMs] : [],
  ),
]

/**
 * Whether the machine could take its window for open at some time from `earlierMs` before an event on. Its own clock counts,
 * however wrong it is, and that and its configuration may have been set in between.
 */
export function mayHaveBeenOpen(view: View, spec: MachineSpec, at: number, earlierMs: number): boolean {
  const startsAt = startOf(view.startsAt)
  const skews = skewsDuring(view, spec.id, at - earlierMs, at)
  return inForceDuring(view, spec, at - earlierMs, at).some(({ since, configured }) => {
    if (!hasHours(configured)) return true
    return skews.some((skewMs) => mayRebootWithin(configured, startsAt + since + skewMs, startsAt + at + skewMs))
  })
}

/**
 * When the machine's window is first open for so long, between two instants. It need not notice at once that its clock is right again,
 * so then it counts from its next look. Undefined: never, or its clock is wrong, or its hours were set meanwhile.
 */
export function opensAt(view: View, spec: MachineSpec, from: number, to: number, forMs: number): number | undefined {
  const startsAt = startOf(view.startsAt)
  const opens = firstOpen(inForce(view, spec, from), startsAt + from, startsAt + to, forMs)
  if (opens === undefined) return undefined
  const until = opens - startsAt + forMs
  if (configurationsOf(view, spec.id).some(({ at }) => from < at && at <= Math.min(until, to))) return undefined
  if (skewsDuring(view, spec.id, from, until).every((skewMs) => skewMs === 0)) return opens - startsAt
  const sets = eventsOf(view, 'machine.clock').filter(({ machine }) => machine === spec.id)
  const set = sets.slice(sets.findLastIndex(({ at }) => at <= until)).find(({ skewMs }) => skewMs === 0)
  if (set === undefined) return undefined
  const { reconcileMs, lockBackoffMaxMs, callTimeoutMs } = view.tuning
  const noticedAt = set.at + reconcileMs + lockBackoffMaxMs + 2 * callTimeoutMs
  const isKept = !configurationsOf(view, spec.id).some(({ at }) => from < at && at <= noticedAt)
  return isKept && noticedAt < to ? opensAt(view, spec, noticedAt, to, forMs) : undefined
}

/** The time of day at the machine, in the zone of its window, and the window. */
export function outsideOf(view: View, id: MachineId, at: number, hours: Hours): string {
  const skewMs = skewAt(view, id, at)
  const time = localTime(startOf(view.startsAt) + at + skewMs, zoneOf(hours))
  return `at ${time}${skewMs === 0 ? '' : ', by its own clock'}, outside of its window: ${hoursWords(hours)}`
}
