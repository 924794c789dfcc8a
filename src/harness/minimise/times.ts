// What minimising does about times. All go down the same ladder, so that finds which began at different instants meet.

import type { Step, When } from '../../schedule/schedule.ts'
import { quickFor, realisticFor } from './cluster.ts'
import { sameInstants } from './history.ts'
import type { Search } from './search.ts'
import { eachStep } from './steps.ts'

/** In milliseconds: seconds first, since what hangs on less is a race. */
const ROUND = [1_000, 100, 10, 1].flatMap((unit) =>
  (unit === 1_000 ? [1, 2, 5, 10, 20, 60, 100, 200, 600, 1_000, 2_000] : [1, 2, 5]).map((times) => times * unit),
)

/**
 * A step waits for a time if that will do, at best for none, and else for an event. A bug that depends on a race would keep the steps
 * that win the race. A trigger that names a machine becomes one that names none.
 */
export function plainInstants(search: Search): void {
  eachStep(search, (step) =>
    [...sameInstants(search, step), step.when]
      .flatMap((when) => rounded(when, step.when))
      .map((when) => ({ ...step, when })),
  )
}

/** Longer than a session lasts at the times of production. */
const MOST_SECONDS = 40

/**
 * What has to meet something that comes round, such as a keep-alive, does so at times that are not round, and as well in the first
 * turn as in any later one. So the last step is tried at each second.
 */
export function eachSecond(search: Search): void {
  const last = search.best.steps.at(-1)
  if (last === undefined || !('at' in last.when)) return
  const length = Math.min(MOST_SECONDS, Math.floor(last.when.at / 1_000))
  search.tryInstead(
    last,
    Array.from({ length }, (_, index) => ({ ...last, when: { at: 1_000 * (index + 1) } })),
  )
}

/** A time stands in for an event only if it is a round one: `slot.written` says more than 1,347 ms. */
function rounded(when: When, own: When): readonly When[] {
  if ('at' in when) {
    const times = 'at' in own ? near(when.at) : [2_000, 5_000, ...around(when.at, 1_000)]
    return [0, 1_000, ...times].map((at) => ({ at }))
  }
  const { on, machine, plusMs } = when
  const same = [
    { on, plusMs: 0 },
    { on, plusMs },
  ]
  if (when !== own) return same
  return [
    ...same,
    ...(machine === undefined ? [] : same.map((each) => ({ on, machine, plusMs: each.plusMs }))),
    ...[0, ...near(plusMs)].map((ms) => ({ ...when, plusMs: ms })),
  ]
}

/** A fault lasts for as long as a call to the store may take, or for the next round time that will do. */
export function plainLengths(search: Search): void {
  const { callTimeoutMs } = search.best.tuning
  eachStep(search, (step): readonly Step[] => {
    if (!('forMs' in step) || step.forMs === undefined) return []
    const { forMs } = step
    const others =
      forMs < callTimeoutMs ? [callTimeoutMs, ...near(forMs)] : near(forMs).filter((ms) => ms >= callTimeoutMs)
    return others.map((ms) => ({ ...step, forMs: ms }))
  })
}

/** By how much a fault holds calls up, or whatever other time a step has, goes down the same ladder. */
export function plainDelays(search: Search): void {
  eachStep(search, (step) =>
    Object.entries(step).flatMap(([field, ms]) =>
      field.endsWith('Ms') && field !== 'forMs' && typeof ms === 'number'
        ? near(ms).map((other) => ({ ...step, [field]: other }))
        : [],
    ),
  )
}

/**
 * A storm that was drawn longer than usual, and has to be, ends at the first whole ten seconds that will do; at the times of production,
 * at a multiple of the usual one.
 */
export function plainStorm(search: Search): void {
  const { best } = search
  const { tuning, topology } = best
  const [quick, realistic] = [quickFor(topology), realisticFor(topology)]
  const [usual, lengths] =
    tuning.bootMs === quick.bootMs
      ? [quick, TENS_OF_SECONDS]
      : [realistic, MULTIPLES.map((times) => times * realistic.stormMs)]
  lengths
    .filter((stormMs) => stormMs > usual.stormMs && stormMs < tuning.stormMs)
    .some((stormMs) => search.try({ ...best, tuning: { ...tuning, stormMs } }))
}

const TENS_OF_SECONDS = Array.from({ length: 19 }, (_, index) => 10_000 * (index + 1))
const MULTIPLES = [2, 3, 4, 5, 10, 20]

/** Round times up to twice this one, then those that are just round enough. */
function near(value: number): readonly number[] {
  const just = [1_000, 500, 100, 50, 10].flatMap((unit) => around(value, unit))
  return [...new Set([...ROUND, ...just])].filter((ms) => ms > 0 && ms <= 2 * value && ms !== value)
}

const around = (value: number, unit: number): readonly number[] => [
  Math.floor(value / unit) * unit,
  Math.ceil(value / unit) * unit,
]
