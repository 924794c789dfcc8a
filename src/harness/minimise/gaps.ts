// Steps that have to meet cannot come earlier one by one, and a fault cannot be shorter while a step waits for its end. So a stretch
// of time is taken out of the whole schedule: what comes after it comes earlier, and faults that last through it are shorter.

import type { Step } from '../../schedule/schedule.ts'
import type { Search } from './search.ts'

/** From one second to some days, in milliseconds. */
const ROUND = [1e3, 1e4, 1e5, 1e6, 1e7, 1e8].flatMap((unit) => [1, 2, 5].map((times) => times * unit))

/**
 * Each gap between two instants closes, or else ends at the first round time that will do; the first gap first. No fault becomes
 * shorter than a call to the store may take, which is the plainest length.
 */
export function closeGaps(search: Search): void {
  for (let index = 0; ;) {
    const { steps, tuning } = search.best
    const [from, until] = instantsOf(steps).slice(index)
    if (from === undefined || until === undefined) return
    const mostMs = Math.min(...steps.filter((step) => lastsUntil(step, until)).map(lengthOf)) - tuning.callTimeoutMs
    const isShorter = [from, ...ROUND.filter((at) => at > from && at < until)]
      .filter((end) => until - end <= mostMs)
      .some((end) => search.try({ ...search.best, steps: steps.map((step) => earlier(step, until, until - end)) }))
    if (!isShorter) index++
  }
}

/** When the storm begins, and when steps begin and end, until the last one begins; but for those that wait for an event. */
function instantsOf(steps: readonly Step[]): readonly number[] {
  const timed = steps.flatMap((step) => ('at' in step.when ? [{ at: step.when.at, forMs: lengthOf(step) }] : []))
  const last = Math.max(0, ...timed.map(({ at }) => at))
  const instants = new Set([0, ...timed.flatMap(({ at, forMs }) => [at, at + forMs])])
  return [...instants].filter((at) => at <= last).toSorted((one, other) => one - other)
}

const lengthOf = (step: Step): number => ('forMs' in step ? (step.forMs ?? 0) : 0)

const lastsUntil = (step: Step, instant: number): boolean =>
  'at' in step.when && step.when.at < instant && step.when.at + lengthOf(step) >= instant

/** The step, where all from that instant on comes so much earlier. */
function earlier(step: Step, instant: number, byMs: number): Step {
  if ('at' in step.when && step.when.at >= instant) return { ...step, when: { at: step.when.at - byMs } }
  return 'forMs' in step && lastsUntil(step, instant) ? { ...step, forMs: lengthOf(step) - byMs } : step
}
