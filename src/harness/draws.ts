// The schedules of a hunt. They are drawn in batches, each from a seed of its own: memory stays flat however long the hunt,
// and whoever works through some of the batches draws the schedules that one hunt alone would have drawn there.

import fc from 'fast-check'
import { HardCases } from '../hard-cases/hard-cases.ts'
import type { Platform } from '../machine/platform.ts'
import { hasFleet, hasUpdates } from '../machine/topology.ts'
import { hasHours } from '../machine/window.ts'
import { RandomStream } from '../runtime/random.ts'
import { scheduleArbitrary, type ScheduleOptions } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld } from '../worlds/world.ts'
import type { OwnPromises } from './judge.ts'
import { Rollouts } from './rollouts.ts'

/** So many schedules in each. */
export const BATCH = 64

/** Of the schedules on a cluster with units of one's own, so many are rollouts during an outage. */
const OUTAGE_ONE_IN = 8

interface DrawOptions extends ScheduleOptions, Pick<OwnPromises, 'invariants'> {
  /** What is to be tried: a lock daemon of one's own may know nothing of some policies. Absent: the reference. */
  readonly platform?: Platform
  /** With one, hard cases or rollouts on a cluster of one's own are among the schedules. Absent: all are drawn. */
  readonly world?: InstantWorld
}

/** The batches of a seed, to be asked for in rising order. */
export class Batches {
  readonly #arbitrary: fc.Arbitrary<Schedule>
  readonly #seeds: RandomStream
  readonly #rollouts: Rollouts | undefined
  readonly #hardCases: HardCases | undefined
  #next = 0

  constructor({ platform, world, ...options }: DrawOptions, seed: number) {
    const asked = { ...options, turns: platform === undefined || platform.lockDaemon.keepsTurns === true }
    this.#rollouts = world && new Rollouts({ ...options, world })
    // promises of one's own are made for the clusters that are drawn, and a hard case may have a single machine
    this.#hardCases = world && !options.invariants?.length ? new HardCases(asked, seed) : undefined
    this.#arbitrary = scheduleArbitrary(asked)
    this.#seeds = new RandomStream(seed, 'schedules')
  }

  /** @param index from 0 */
  at(index: number): readonly Schedule[] {
    const sample = fc.sample(this.#arbitrary, { seed: this.#seedOf(index), numRuns: BATCH })
    return sample.map((schedule, place) => this.#orOther(schedule, index, place))
  }

  /** The same schedules, each drawn when it is asked for: many hunts end with one of their first. */
  *oneByOne(index: number): Generator<Schedule, void, void> {
    const seed = this.#seedOf(index)
    for (let place = 0; place < BATCH; place++) {
      const sample = fc.sample(this.#arbitrary, { seed, path: `${place}`, numRuns: 1 })
      yield* sample.map((schedule) => this.#orOther(schedule, index, place))
    }
  }

  /** The first batch has no hard cases: most bugs show in whatever is drawn, and no file has to be read for them. */
  #orOther(schedule: Schedule, index: number, place: number): Schedule {
    const hard = index === 0 ? undefined : this.#hardCases?.at((index - 1) * BATCH + place, schedule.seed)
    return hard ?? this.#orRollout(schedule, index, place)
  }

  /** Plain ones take every second place at first: a short hunt on a cluster with many windows is to try faults too. */
  #orRollout(schedule: Schedule, index: number, place: number): Schedule {
    if (index === 0 && place % 2 === 0) return this.#rollouts?.plain[place / 2] ?? schedule
    return (place % OUTAGE_ONE_IN === OUTAGE_ONE_IN - 1 && this.#rollouts?.withOutage(schedule.seed)) || schedule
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
