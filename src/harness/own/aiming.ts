// Drawn steps wait for the instants that matter to the reference. Those of somebody's own programs are known only from the events that
// they record: so once a run has had some, a share of the schedules is aimed at them.
//
// Nothing is carried from batch to batch, so each is the same on any thread and machine.

import { type OwnTrigger, ownTriggerOf, type Trigger } from '../../history/triggers.ts'
import type { ScheduleOptions } from '../../schedule/arbitrary.ts'
import { atOwnEvents, lasting } from '../../schedule/at-own-events.ts'
import { numbersFrom, pickingBy } from '../../schedule/chance.ts'
import { stepsFor } from '../../schedule/own-policy.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { BATCH } from '../draws.ts'
import type { OwnPromises } from '../judge.ts'
import type { Tried } from '../trial.ts'

/** Of every eight. Rollouts take others (draws.ts). */
const PLACES = [1, 3, 5]

/** If there are promises of one's own and nothing was recorded by this place, its run is a long one: a job may be due once a minute. */
const LONG_RUN = 9

/** A drawn schedule, and what was recorded in its run and in those that were made of it. */
interface Base {
  readonly schedule: Schedule
  readonly events: number
  readonly seen: Map<OwnTrigger, Trigger<OwnTrigger>[]>
}

type AimingOptions = Pick<ScheduleOptions, 'limits' | 'tuning' | 'without' | 'maxSteps'> &
  Pick<OwnPromises, 'invariants'>

export class Aiming {
  readonly #options: AimingOptions
  #bases: Base[] = []
  /** Of the schedule that is under way. Undefined: that is a drawn one. */
  #base: Base | undefined

  constructor(options: AimingOptions) {
    this.#options = options
  }

  /** The drawn schedule, or one in its place. Whoever takes it says how it went before the next. @param run from 1 */
  instead(drawn: Schedule, run: number): Schedule {
    const place = (run - 1) % BATCH
    if (place === 0) this.#bases = []
    this.#base = undefined
    if (!PLACES.includes(place % 8)) return drawn
    const { limits, tuning, invariants = [] } = this.#options
    const [next, isFixed] = [numbersFrom(drawn.seed), tuning !== undefined]
    // the shortest of three: a long storm costs least where little else goes on
    const [base] = [1, 2, 3].flatMap(() => pickingBy(next)(this.#bases) ?? []).toSorted((a, b) => a.events - b.events)
    if (base === undefined) {
      const mayBeSlow = place === LONG_RUN && invariants.length > 0
      return (mayBeSlow && this.#allowed(lasting(drawn, isFixed), drawn)) || drawn
    }
    const from = next(2) === 0 ? base.schedule : { ...base.schedule, steps: stepsFor(limits) }
    const aimed = this.#allowed(atOwnEvents(from, [...base.seen.values()], next, isFixed), from)
    if (aimed) this.#base = base
    return aimed ?? drawn
  }

  /** Without those of the added steps that the hunt leaves out. Undefined: it is too long. */
  #allowed(longer: Schedule, from: Schedule): Schedule | undefined {
    const { without = [], maxSteps = Infinity } = this.#options
    const steps = longer.steps.filter((step, index) => index < from.steps.length || !without.includes(step.do))
    return steps.length > maxSteps ? undefined : { ...longer, steps }
  }

  saw({ schedule, recording: { events } }: Tried): void {
    const base: Base = this.#base ?? { schedule, events: events.length, seen: new Map() }
    for (const event of events) {
      const trigger = ownTriggerOf(event)
      if (trigger === undefined) continue
      const alike = base.seen.get(trigger.on) ?? []
      if (alike.every(({ machine }) => machine !== trigger.machine)) base.seen.set(trigger.on, [...alike, trigger])
    }
    if (base !== this.#base && base.seen.size > 0) this.#bases.push(base)
  }
}
