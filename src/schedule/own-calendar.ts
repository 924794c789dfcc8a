// When runs begin on a cluster of one's own whose file does not say. A run lasts hours, and a window may open once a week: on a fixed
// day nobody would ever reboot, and any policy would hold. So runs begin near the moments at which a window opens or closes, in a usual
// week and in those that are not: when the clocks of a zone change, and when a blackout begins or ends.

import fc from 'fast-check'
import type { Setting } from '../machine/setting.ts'
import type { Topology } from '../machine/topology.ts'
import { differentHours, type Span, spansOf, startingAt, startOf, zoneOf } from '../machine/window.ts'
import { clockChanges, spanOfDates } from '../machine/window-dates.ts'
import { DAY_MS } from './duration-text.ts'
import { upMsOf } from './own-times.ts'

/** The date of a schedule can say from 1970 until then, with room for a run. */
const LAST_START = '9999-12-01T00:00:00Z'

/** The weeks in which windows lie otherwise than in the rest, each with the day before it. And a usual one. */
function weeksOf(topology: Topology): readonly Span[] {
  const usual = startOf(undefined)
  const turns = differentHours(topology).flatMap(({ window, timeZone = 'UTC', blackout = [] }) => [
    ...(window ? clockChanges(zoneOf({ window, timeZone }), { from: usual, to: usual + 365 * DAY_MS }) : []),
    ...blackout.map((dates) => spanOfDates(dates, timeZone)).flatMap(({ from, to }) => [from, to + 1]),
  ])
  return [...new Set([usual + DAY_MS, ...turns])]
    .map((at) => ({ from: at - DAY_MS, to: at + 7 * DAY_MS }))
    .filter(({ from, to }) => DAY_MS <= from && to <= startOf(LAST_START))
}

/** Unix times in milliseconds. */
interface Edges {
  /** Together those at which the same machines may be rebooting: an overlap of three weeks a year is drawn as often as what is usual. */
  readonly openings: readonly (readonly number[])[]
  readonly closings: readonly number[]
}

/** @param rebootMs who begins a reboot as a window closes is away for so much longer */
function edgesIn(topology: Topology, rebootMs: number): Edges {
  const weeks = weeksOf(topology)
  // worked out once: where windows are staggered, each machine has its own
  const spans = differentHours(topology).map((hours) =>
    weeks.flatMap(({ from, to }) => spansOf(hours, { from: from - rebootMs, to })),
  )
  const edges = (side: keyof Span): readonly number[] =>
    [...new Set(spans.flat().map((span) => span[side]))]
      .filter((at) => weeks.some(({ from, to }) => from <= at && at < to))
      .toSorted((one, other) => one - other)
  const whoMay = (at: number): string =>
    spans.flatMap((its, index) => (its.some(({ from, to }) => from <= at && at <= to + rebootMs) ? index : [])).join()
  return { openings: [...Map.groupBy(edges('from'), whoMay).values()], closings: edges('to') }
}

const wholeSecond = (at: number): string => startingAt(Math.ceil(at / 1000) * 1000)

/** For each set of machines that may ever reboot together a start with which the storm begins just as they may. None without windows. */
export function startsAtOpenings(setting: Setting): readonly string[] {
  const upMs = upMsOf(setting)
  return edgesIn(setting.topology, upMs).openings.flatMap(([first]) =>
    first === undefined ? [] : wholeSecond(first - upMs),
  )
}

/** The setting at any time of the year that matters to it; as it is, where no window ever opens. */
export function atAnyEdge(setting: Setting): fc.Arbitrary<Setting> {
  const upMs = upMsOf(setting)
  const { openings, closings } = edgesIn(setting.topology, upMs)
  if (openings.length === 0) return fc.constant(setting)
  const edge = fc.oneof(
    { weight: 3, arbitrary: fc.oneof(...openings.map((alike) => fc.constantFrom(...alike))) },
    ...(closings.length === 0 ? [] : [{ weight: 1, arbitrary: fc.constantFrom(...closings) }]),
  )
  // the storm begins with the edge, or runs into it, or machines have long been waiting, also for a release
  const leadMs = fc.oneof(fc.constant(0), fc.nat(4 * upMs), fc.nat(Math.floor(setting.tuning.stormMs / 2)))
  return fc
    .noBias(fc.tuple(edge, leadMs))
    .map(([at, lead]) => ({ ...setting, startsAt: wholeSecond(at - upMs - lead) }))
}
