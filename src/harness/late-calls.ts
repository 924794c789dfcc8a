// Calls that a fault has held up, and that are made when it is long repaired. A fold, a part of quiescence.ts.

import type { Event, MachineId } from '../history/event.ts'
import type { Schedule } from '../schedule/schedule.ts'

export class LateCalls {
  /** When the last of them is made. */
  lastDueAt = 0
  readonly #schedule: Schedule
  /** By how much the calls of a machine are late. It is under one such fault at a time. */
  readonly #lateMs = new Map<MachineId, number | undefined>()

  constructor(schedule: Schedule) {
    this.#schedule = schedule
  }

  see(event: Event): void {
    if (event.kind === 'step.applied') {
      const step = this.#schedule.steps[event.step - 1]
      if (step?.do === 'lose-answer') this.#lateMs.set(step.machine, step.applied ? step.lateMs : step.heldMs)
    } else if (event.kind === 'answer.lost') {
      const lateMs = this.#lateMs.get(event.machine)
      if (lateMs !== undefined) this.lastDueAt = Math.max(this.lastDueAt, event.at + lateMs)
    }
  }
}
