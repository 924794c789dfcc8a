// Schedules that are a little simpler than a given one, those that save most first. Real runs are dear, so there are few.

import type { ContainerFault } from '../contract.ts'
import { endOf, type FaultSchedule, type FaultStep, inOrder } from './schedule.ts'
import { placeOf } from './situations.ts'

/** Shorter faults hit nothing for sure, and show a break less often. */
const SHORTEST_MS = 500
/** The workload goes on for so long after the last fault, at least. */
const AFTER_MS = 1_000

export interface Simpler {
  readonly schedule: FaultSchedule
  /** What was changed, in a word. What did not do once is not tried again on a schedule that differs in something else. */
  readonly change: string
}

/** @returns schedules that are simpler by `isSimpler`, so that taking one after the other comes to an end */
export function* simplerThan(schedule: FaultSchedule, services: readonly string[]): Generator<Simpler> {
  for (const [change, candidate] of proposals(schedule, services)) {
    if (isSimpler(candidate, schedule))
      yield { schedule: candidate, change: `${schedule.steps.length} steps, ${change}` }
  }
}

type Proposal = readonly [change: string, schedule: FaultSchedule]

function* proposals(schedule: FaultSchedule, services: readonly string[]): Generator<Proposal> {
  const { steps } = schedule
  const having = (others: readonly FaultStep[]): FaultSchedule => ({ ...schedule, steps: inOrder(others) })
  for (const [which, fewer] of withoutSome(steps)) yield [which, having(fewer)]
  // A shorter run makes all that follow cheaper.
  const over = Math.max(0, ...steps.map(endOf))
  yield ['ends early', { ...schedule, lastsMs: Math.ceil((over + AFTER_MS) / 1000) * 1000 }]
  for (const [index, step] of steps.entries()) {
    const instead = (other: Partial<FaultStep>) => having(steps.with(index, { ...step, ...other }))
    for (const fault of plainer(step.fault, services)) yield [`${index} ${JSON.stringify(fault)}`, instead({ fault })]
    for (const forMs of shorter(step.fault.forMs, SHORTEST_MS)) {
      yield [`${index} for ${forMs}`, instead({ fault: { ...step.fault, forMs } })]
    }
  }
  const [first] = steps
  if (!first) return
  for (const atMs of shorter(first.atMs, 0)) {
    const moved = steps.map((step) => ({ ...step, atMs: step.atMs - first.atMs + atMs }))
    yield [`all at ${atMs}`, withLength(having(moved), schedule)]
  }
  for (const [index, step] of steps.entries()) {
    if (index === 0) continue
    for (const atMs of shorter(step.atMs, 0))
      yield [`${index} at ${atMs}`, having(steps.with(index, { ...step, atMs }))]
  }
}

/** What ends earlier leaves as much time after it as before, not more. */
function withLength(moved: FaultSchedule, { steps, lastsMs }: FaultSchedule): FaultSchedule {
  const saved = Math.max(0, ...steps.map(endOf)) - Math.max(0, ...moved.steps.map(endOf))
  return { ...moved, lastsMs: Math.max(AFTER_MS, Math.ceil((lastsMs - Math.max(0, saved)) / 1000) * 1000) }
}

/** None, one of many that are alike, one half, the other half, then all but one. */
function* withoutSome(steps: readonly FaultStep[]): Generator<readonly [string, readonly FaultStep[]]> {
  if (steps.length === 0) return
  yield ['none', []]
  const middle = Math.ceil(steps.length / 2)
  if (steps.length > 2) {
    if (new Set(steps.map(({ fault }) => placeOf(fault))).size === 1) yield ['the last', steps.slice(-1)]
    yield ['first half', steps.slice(0, middle)]
    yield ['second half', steps.slice(middle)]
  }
  if (steps.length > 1) for (const index of steps.keys()) yield [`without ${index}`, steps.toSpliced(index, 1)]
}

function* plainer(fault: ContainerFault, services: readonly string[]): Generator<ContainerFault> {
  if (fault.do !== 'cut') return
  const { direction = 'both', ...both } = fault
  if (direction !== 'both') yield both
  if (fault.peer !== undefined) return
  for (const peer of services) if (peer !== fault.service) yield { ...fault, peer }
}

/** Times with one digit that are shorter, or as long but rounder. */
function* shorter(ms: number, least: number): Generator<number> {
  const seen = new Set([ms])
  for (const share of [0, 0.5, 1]) {
    const time = Math.max(least, oneDigit(ms * share))
    if (!seen.has(time)) yield time
    seen.add(time)
  }
}

function oneDigit(ms: number): number {
  if (ms < 1) return 0
  const unit = 10 ** Math.floor(Math.log10(ms))
  return Math.round(ms / unit) * unit
}

/** Fewer steps, then fewer services in cuts, then rounder times, then shorter ones. */
export function isSimpler(one: FaultSchedule, other: FaultSchedule): boolean {
  const [mine, theirs] = [costs(one), costs(other)]
  const index = mine.findIndex((cost, place) => cost !== theirs[place])
  return index !== -1 && (mine[index] ?? 0) < (theirs[index] ?? 0)
}

function costs({ steps, lastsMs }: FaultSchedule): readonly number[] {
  const cuts = steps.flatMap(({ fault }) => (fault.do === 'cut' ? [fault] : []))
  const times = steps.flatMap(({ atMs, fault }) => [atMs, fault.forMs])
  const sum = (values: readonly number[]) => values.reduce((all, value) => all + value, 0)
  return [
    steps.length,
    cuts.filter(({ peer }) => peer === undefined).length,
    cuts.filter(({ direction = 'both' }) => direction !== 'both').length,
    sum(times.map(digits)),
    sum(times) + lastsMs,
  ]
}

/** How much there is to say: 1 for `3s`, 2 for `3.4s`. */
const digits = (ms: number): number => String(ms).replace(/0+$/, '').length
