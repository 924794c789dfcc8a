// The schedules that a hunt draws, as an arbitrary of fast-check that shrinks as a hunt does: fast-check's own way knows the
// values that were drawn, and not what a schedule can do without.

import fc from 'fast-check'
import { minimise } from '../harness/minimise/minimise.ts'
import { isSimpler } from '../harness/minimise/order.ts'
import { refuse } from '../runtime/shapes.ts'
import { scheduleArbitrary as drawn, SCHEDULE_OPTIONS } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { asPlain, DRAWING, OF_KINDS, refuseSlips, type ScheduleOptions, takeKinds } from './drawing.ts'

class Schedules extends fc.Arbitrary<Schedule> {
  readonly #drawn: fc.Arbitrary<Schedule>
  readonly #keep: { readonly keepTopology: boolean; readonly keepFiles: boolean }

  constructor(options: ScheduleOptions) {
    super()
    this.#drawn = drawn(asPlain(options))
    this.#keep = { keepTopology: options.topology !== undefined, keepFiles: options.units !== undefined }
  }

  override generate(random: fc.Random, biasFactor: number | undefined): fc.Value<Schedule> {
    return new fc.Value(this.#drawn.generate(random, biasFactor).value, undefined)
  }

  override canShrinkWithoutContext(value: unknown): value is Schedule {
    return typeof value === 'object' && value !== null && 'seatrial' in value && value.seatrial === 'schedule'
  }

  /** All that a hunt would try next. fast-check goes on from the first of them that fails. */
  override shrink(value: Schedule): fc.Stream<fc.Value<Schedule>> {
    const simpler: Schedule[] = []
    const note = (candidate: Schedule): boolean => {
      if (isSimpler(candidate, value)) simpler.push(candidate) // a hunt starts over once, fast-check would for ever
      return false
    }
    minimise(value, note, this.#keep)
    return fc.stream(simpler[Symbol.iterator]()).map((candidate) => new fc.Value(candidate, undefined))
  }
}

export function scheduleArbitrary(options: ScheduleOptions = {}): fc.Arbitrary<Schedule> {
  takeKinds(options, scheduleArbitrary)
  refuse('scheduleArbitrary: options', DRAWING(options), scheduleArbitrary)
  refuseSlips(options, { ...SCHEDULE_OPTIONS, ...OF_KINDS })
  return new Schedules(options)
}
