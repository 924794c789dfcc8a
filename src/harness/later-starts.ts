// A unit that was started again looks well at once. Whether it is shows only when it has had as long as before: to answer, or to
// get past the moment at which it ended. So a run waits for that.

import type { Event, EventOf } from '../history/event.ts'
import { isOwnEnd, processOf } from '../invariants/fleet/copies.ts'
import { isEndedByWatchdog, START_MS } from '../invariants/fleet/has-run.ts'
import { answersWithinMs } from '../invariants/fleet/left-down.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { Schedule } from '../schedule/schedule.ts'

interface Copy {
  readonly up: EventOf<'unit.up'>
  answers: boolean
}

export class LaterStarts {
  readonly #tuning: Tuning
  readonly #needNotRun: ReadonlySet<string>
  /** By machine and process. */
  readonly #running = new Map<string, Copy>()
  /** By unit: the longest that a process ran before it ended by itself, and before it answered. */
  readonly #endedAfterMs = new Map<string, number>()
  readonly #answeredAfterMs = new Map<string, number>()

  constructor({ expect, tuning }: Pick<Schedule, 'expect' | 'tuning'>) {
    this.#tuning = tuning
    this.#needNotRun = new Set(expect?.notRunning)
  }

  see(event: Event): void {
    if (event.kind === 'machine.off') {
      for (const [key, { up }] of this.#running) if (up.machine === event.machine) this.#running.delete(key)
    } else if (event.kind === 'unit.up') {
      if (!this.#needNotRun.has(event.unit)) this.#running.set(processOf(event), { up: event, answers: false })
    } else if (event.kind === 'unit.answers' || event.kind === 'unit.down') this.#seeOfCopy(event)
    else if (event.kind === 'unit.state' && isEndedByWatchdog(event)) this.#seeWatchdog(event)
  }

  /** When all that runs has had so long; 0: nothing was started again. */
  get provenAt(): number {
    let latest = 0
    for (const { up, answers } of this.#running.values()) {
      const [ended, answered] = [this.#endedAfterMs.get(up.unit), this.#answeredAfterMs.get(up.unit)]
      if (ended !== undefined) latest = Math.max(latest, up.at + ended + this.#tuning.callTimeoutMs)
      if (answered !== undefined && !answers) latest = Math.max(latest, up.at + answersWithinMs(answered, this.#tuning))
    }
    return latest
  }

  #seeOfCopy(event: EventOf<'unit.answers' | 'unit.down'>): void {
    const copy = this.#running.get(processOf(event))
    if (copy === undefined) return
    const ms = event.at - copy.up.at
    if (event.kind === 'unit.answers') {
      if (!copy.answers) keepLongest(this.#answeredAfterMs, event.unit, ms)
      copy.answers = true
      return
    }
    this.#running.delete(processOf(event))
    if (isOwnEnd(event)) this.#ended(event.unit, ms)
  }

  #seeWatchdog({ unit, machine, at }: EventOf<'unit.state'>): void {
    for (const { up } of this.#running.values())
      if (up.unit === unit && up.machine === machine) this.#ended(unit, at - up.at)
  }

  #ended(unit: string, afterMs: number): void {
    if (afterMs < START_MS) keepLongest(this.#endedAfterMs, unit, afterMs)
  }
}

const keepLongest = (longest: Map<string, number>, unit: string, ms: number): void =>
  void longest.set(unit, Math.max(longest.get(unit) ?? 0, ms))
