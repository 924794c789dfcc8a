// What a schedule puts services through, coarsely enough that two schedules have some of it in common. A hunt on containers has
// time for a dozen runs, so it goes by this to choose the schedule that brings most that is new.

import type { ContainerFault } from '../contract.ts'
import { endOf, type FaultSchedule, type FaultStep, RECOVERS_MS, servicesOf, stops } from './schedule.ts'

/** By their names, with how much it is worth to have each once. */
export type Situations = ReadonlyMap<string, number>

/** What takes a service away breaks more than what hinders it, and a `restart` shows little that a `kill` does not. */
const WORTH: Readonly<Record<ContainerFault['do'], number>> = {
  ...{ kill: 4, hang: 3, cut: 3, restart: 1.5 },
  ...{ 'lose-packets': 2, slow: 2, narrow: 1, 'fill-disk': 1 },
}

/** Time-outs and leases as people choose them, and a little more for somebody to act on their end. */
const OUTLASTS_MS = [3_500, 7_000, 11_000, 17_000, 32_000]
/** Before that, services have little to lose. */
export const WARM_MS = 1_000
const OFTEN = 5

export function situationsOf({ steps }: FaultSchedule): Situations {
  const warm = steps.filter(({ atMs }) => atMs >= WARM_MS)
  const pairs = warm.flatMap((one, index) => warm.slice(index + 1).flatMap((later) => between(one, later) ?? []))
  const stopped = warm.filter(({ fault }) => stops(fault))
  const atOnce = stopped.map(({ atMs }) => stopped.filter((each) => each.atMs <= atMs && atMs < endOf(each)).length)
  const repeated = [...Map.groupBy(warm, ({ fault }) => placeOf(fault)).values()].flatMap(
    (same) => same[OFTEN - 1] ?? [],
  )
  const early = steps.filter(({ atMs, fault }) => atMs < WARM_MS && takesAway(fault))
  return new Map([
    ...early.map(({ fault }) => [`${fault.service} is away early`, 1.5] as const),
    ...repeated.map(({ fault }) => [`${placeOf(fault)} often`, fault.do === 'kill' ? 7 : 1] as const),
    ...warm.flatMap((step) => ofOne(step, aloneMs(step, steps))),
    // there are so many pairs that a heap of faults would always win
    ...pairs.map((pair) => [pair, 1 / Math.sqrt(pairs.length)] as const),
    ...stopped.flatMap((step) => startsWithout(step, steps)).map((name) => [name, 3] as const),
    ...atOnce.map((many) => [`${many} are down`, 2] as const),
  ])
}

/** Faults hide each other: nobody takes over from a leader that hangs while the store is away too. So being alone counts. */
function ofOne({ fault }: FaultStep, alone: number): readonly (readonly [string, number])[] {
  const isPartial = fault.do === 'cut' && fault.peer !== undefined
  const worth = WORTH[fault.do] / (isPartial ? 2 : 1)
  const place = placeOf(fault)
  const outlasted = takesAway(fault) ? OUTLASTS_MS.filter((ms) => alone >= ms) : []
  return [
    // among many services, the kinds that are worth most would take all runs
    [fault.do, 2 * WORTH[fault.do]],
    [place, worth / 2],
    [JSON.stringify({ ...fault, forMs: 0 }), 0.25],
    ...(alone > 0 ? [[`${place} alone`, worth / 2] as const] : []),
    // one that was stopped comes back without beliefs that are out of date
    ...outlasted.map((ms) => [`${place} for ${ms}`, stops(fault) ? worth / 6 : worth] as const),
  ]
}

/** From its beginning until it is over, or another one takes something away. */
function aloneMs(step: FaultStep, all: readonly FaultStep[]): number {
  const others = all.filter((other) => other !== step && takesAway(other.fault) && endOf(other) > step.atMs)
  return Math.min(endOf(step), ...others.map(({ atMs }) => atMs)) - step.atMs
}

/** `depends_on` orders only the first start, and programs come to rely on it. */
const startsWithout = (step: FaultStep, all: readonly FaultStep[]): readonly string[] =>
  all
    .filter(({ fault }) => stops(fault) || fault.do === 'hang')
    .filter((other) => other.atMs < endOf(step) && endOf(other) >= endOf(step) + RECOVERS_MS)
    .map(({ fault }) => `${step.fault.service} starts without ${fault.service}`)

function between(one: FaultStep, later: FaultStep): string | undefined {
  if (!takesAway(one.fault) || !takesAway(later.fault) || later.atMs > endOf(one) + RECOVERS_MS) return undefined
  const name = ({ fault }: FaultStep): string => `${stops(fault) ? 'stopped' : 'silent'} ${fault.service}`
  if (later.atMs >= endOf(one)) return `${name(later)} after ${name(one)}`
  const [first, last] = endOf(one) <= endOf(later) ? [one, later] : [later, one]
  return `${name(first)} is back before ${name(last)}`
}

/** The kind of a fault, and whom it is about. */
export const placeOf = (fault: ContainerFault): string => `${fault.do} ${servicesOf(fault).toSorted().join(' ')}`

const takesAway = (fault: ContainerFault): boolean => stops(fault) || fault.do === 'hang' || fault.do === 'cut'
