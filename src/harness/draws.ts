// The schedules of a hunt. They are drawn in batches, each from a seed of its own: memory stays flat however long the hunt,
// and whoever works through some of the batches draws the schedules that one hunt alone would have drawn there.

import fc from 'fast-check'
import type { Platform } from '../machine/platform.ts'
import { hasFleet, hasUpdates } from '../machine/topology.ts'
import { hasHours } from '../machine/window.ts'
import { RandomStream } from '../runtime/random.ts'
import { scheduleArbitrary, type ScheduleOptions } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { MOST_MACHINES } from './minimise/stories.ts'
import { plainRollouts } from './plain-rollouts.ts'

/** So many schedules in each. */
export const BATCH = 64

interface DrawOptions extends ScheduleOptions {
  /** What is to be tried: a lock daemon of one's own may know nothing of some policies. Absent: the reference. */
  readonly platform?: Platform
  /** With one, plain rollouts on a cluster of one's own are among the first. Absent: all are drawn. */
  readonly world?: InstantWorld
}

/** The batches of a seed, to be asked for in rising order. */
export class Batches {
  readonly #arbitrary: fc.Arbitrary<Schedule>
  readonly #seeds: RandomStream
  readonly #options: DrawOptions
  #next = 0

  constructor(options: DrawOptions, seed: number) {
    const { platform } = options
    this.#options = options
    this.#arbitrary = scheduleArbitrary({
      ...options,
      turns: platform === undefined || platform.lockDaemon.keepsTurns === true,
    })
    this.#seeds = new RandomStream(seed, 'schedules')
  }

  /** @param index from 0 */
  at(index: number): readonly Schedule[] {
    const plain = this.#plainIn(index)
    return fc
      .sample(this.#arbitrary, { seed: this.#seedOf(index), numRuns: BATCH })
      .map((schedule, place) => plain.get(place) ?? schedule)
  }

  /** The same schedules, each drawn when it is asked for: many hunts end with one of their first. */
  *oneByOne(index: number): Generator<Schedule, void, void> {
    const seed = this.#seedOf(index)
    const plain = this.#plainIn(index)
    for (let place = 0; place < BATCH; place++) {
      const rollout = plain.get(place)
      yield* rollout ? [rollout] : fc.sample(this.#arbitrary, { seed, path: `${place}`, numRuns: 1 })
    }
  }

  /** By their places, which are every second one: a short hunt on a cluster with many windows is to try faults too. */
  #plainIn(index: number): ReadonlyMap<number, Schedule> {
    const { world } = this.#options
    const rollouts = world && index === 0 ? plainRollouts({ ...this.#options, world }) : []
    return new Map(rollouts.map((rollout, nth) => [2 * nth, rollout]))
  }

  #seedOf(index: number): number {
    if (index < this.#next) throw new RangeError(`batch ${index} is past, ${this.#next} is next`)
    while (this.#next++ < index) this.#seeds.next()
    return this.#seeds.next() | 0
  }
}

/** Schedules without end: the same seed draws the same ones. With `plainFirst` the plainest of the first batch leads. */
export function* drawn(
  { plainFirst = false, ...options }: DrawOptions & { readonly plainFirst?: boolean },
  seed: number,
): Generator<Schedule, void, void> {
  const batches = new Batches(options, seed)
  yield* plainFirst ? withPlainestFirst(batches.at(0)) : batches.oneByOne(0)
  for (let index = 1; ; index++) yield* batches.at(index)
}

function withPlainestFirst(batch: readonly Schedule[]): readonly Schedule[] {
  const extras = ({ topology }: Schedule): number =>
    [hasFleet(topology), hasUpdates(topology), topology.machines.some(hasHours)].filter(Boolean).length
  const first = batch.toSorted((a, b) => extras(a) - extras(b) || a.steps.length - b.steps.length).slice(0, 1)
  return [...first, ...batch.filter((schedule) => !first.includes(schedule))]
}

/** What so many do not show is a rare bug. With units or updates a trial takes longer. */
const mostFixed = ({ tuning }: Schedule): number => (tuning.fleet || tuning.updates ? 64 : 256)

/**
 * The schedules of a short hunt on small clusters, whose seed never changes: all finds of a bug have its first find in common.
 * They have units or updates only if this one has.
 */
export function* fixedDraws(like: Schedule, platform: Platform): Generator<Schedule, void, void> {
  const [updates, fleet] = [like.tuning.updates ? 'always' : 'never', like.tuning.fleet ? 'always' : 'never'] as const
  let left = mostFixed(like)
  for (const schedule of drawn({ platform, pace: 'quick', updates, fleet }, 0)) {
    if (schedule.topology.machines.length > MOST_MACHINES) continue
    yield { ...schedule, seed: 0 }
    if (--left === 0) return
  }
}
