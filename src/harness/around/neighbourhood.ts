// Schedules that are much like some that are given. Where one bug was, others are: a mend may close the window of one fault and leave
// that of the next, a millisecond later or on another machine.
//
// Those that are given come first. After them each batch begins with one of them, and every other schedule is a change of one before it
// in the batch whose run showed something new. Nothing is carried from batch to batch, so each is the same on any thread and machine.

import fc from 'fast-check'
import { ownUnits, SAMPLE_UNITS } from '../../actions/unit-pool.ts'
import type { DrawnUnit } from '../../actions/units-arbitrary.ts'
import { UnitFileInvalid } from '../../fleet/unit-file/parse.ts'
import { RandomStream } from '../../runtime/random.ts'
import { withoutDuty } from '../../schedule/fleet-arbitrary.ts'
import { MOST_STEPS, type Schedule, type Step, stepProblems } from '../../schedule/schedule.ts'
import { stepsArbitrary } from '../../schedule/steps-arbitrary.ts'
import { unitsOf } from '../../schedule/with-units.ts'
import { BATCH } from '../draws.ts'
import { Pairs } from '../pairs.ts'
import type { Tried } from '../trial.ts'
import { Moments, oneOf } from './moments.ts'
import { type Means, varied } from './variations.ts'

/** So many drawn schedules, of a dozen steps at most, lend theirs to a batch. */
const LENDERS = 8

export class Neighbourhood {
  readonly #given: readonly Schedule[]
  readonly #seed: number
  #tried: Tried | undefined

  constructor(given: readonly Schedule[], seed: number) {
    this.#given = given
    this.#seed = seed
  }

  /** Whoever takes one says how it went before the next. @param batch from 0 */
  *at(batch: number): Generator<Schedule, void, void> {
    const given = this.#given.slice(batch * BATCH, (batch + 1) * BATCH)
    yield* given
    const centre = this.#given[batch % this.#given.length]
    if (centre === undefined) return
    const random = new RandomStream(this.#seed, `around ${batch}`)
    // with another seed every message takes another time
    const first = { ...unnamed(centre), ...(random.below(2) === 0 && { seed: random.below(2 ** 31) }) }
    yield* this.#around(first, BATCH - given.length, random)
  }

  saw(tried: Tried): void {
    this.#tried = tried
  }

  *#around(first: Schedule, count: number, random: RandomStream): Generator<Schedule, void, void> {
    const files = readable(unitsOf(first))
    const lenders = stepsArbitrary(first, 12, files ?? SAMPLE_UNITS)
    const others = fc.sample(lenders, { seed: random.next() | 0, numRuns: LENDERS }).flat()
    const pairs = new Pairs()
    const parents: { readonly schedule: Schedule; readonly moments: Moments }[] = []
    for (let schedule = first, left = count; left > 0; left--) {
      yield schedule
      if (this.#tried === undefined) throw new Error('nobody has said how the last schedule went')
      if (pairs.add(this.#tried.recording.events) || parents.length === 0) {
        parents.push({ schedule, moments: new Moments(this.#tried) })
      }
      const parent = oneOf(parents, random)
      if (parent === undefined) return
      const changed = withChanges(parent.schedule, { random, others, moments: parent.moments })
      schedule = files ? changed : withoutDuty(changed)
    }
  }
}

/** What it is called, shows and breaks is not so of one that is changed. */
function unnamed({ name: _, about: __, expect, ...schedule }: Schedule): Schedule {
  return expect?.notRunning ? { ...schedule, expect: { violated: [], notRunning: expect.notRunning } } : schedule
}

/** One change; in half of them a second, in a quarter a third, and so on. */
function withChanges(schedule: Schedule, means: Means): Schedule {
  const changed = varied(schedule, means)
  if (means.random.below(2) === 0) return withChanges(changed, means)
  const isPlayable = (step: Step): boolean => stepProblems(step, changed.topology).length === 0
  return { ...changed, steps: changed.steps.filter(isPlayable).slice(0, MOST_STEPS) }
}

/** Undefined: there are none, or a step brings a file in order to have it refused. */
function readable(files: readonly DrawnUnit[]) {
  try {
    return files.length === 0 ? undefined : ownUnits(files)
  } catch (error) {
    if (error instanceof UnitFileInvalid) return undefined
    throw error
  }
}
