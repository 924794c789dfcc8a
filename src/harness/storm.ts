// What the steps of one storm share.

import type { Schedule } from '../schedule/schedule.ts'
import type { UnderWay } from './own/steps.ts'
import type { Quiescence } from './quiescence.ts'

export class Storm {
  readonly schedule: Schedule
  readonly quiescence: Quiescence
  /** The storm is over: nothing new begins, and what is in force is mended. */
  healing = false
  /** What is under a fault now, and by which step. */
  readonly targets = new Map<string, number>()
  /** What steps of one's own are doing now. */
  readonly ownCalls: UnderWay = new Set()
  /** Steps that will still act by themselves: all but those that wait for a trigger, and those that are done. */
  #active = 0

  constructor(schedule: Schedule, quiescence: Quiescence) {
    this.schedule = schedule
    this.quiescence = quiescence
    this.#active = schedule.steps.filter((step) => 'at' in step.when).length
  }

  /** Nothing more will be done unless an event triggers it. */
  get idle(): boolean {
    return this.#active === 0
  }

  /** One more step acts by itself: its trigger has come, or it was ordered. */
  activated(): void {
    this.#active++
  }

  /** Must be called before the step's last event is recorded: `idle` is checked again only at events. */
  done(): void {
    this.#active--
  }
}
