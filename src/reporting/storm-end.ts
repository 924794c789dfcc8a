// What the end of the storm did to steps: it mends a fault before its time, and skips a step whose trigger has come, or comes later. A history
// says neither, and has to stay the same to the byte when it is played again. So both are read from the times of its events.

import type { Event, EventOf, MachineId } from '../history/event.ts'
import { triggersOf } from '../history/triggers.ts'
import { hasHours } from '../machine/window.ts'
import type { Step, When } from '../schedule/schedule.ts'
import type { RunResult } from './result.ts'
import { clock, spell } from './time-words.ts'

/** What a history says of every step with a trigger that still waited when the storm ended. */
export const NO_TRIGGER = 'its trigger did not come'

export class StormEnd {
  readonly #result: RunResult
  /** Undefined: the history does not get so far. */
  readonly #at: number | undefined
  #triggers: ReadonlyMap<string, readonly number[]> | undefined

  constructor(result: RunResult) {
    this.#result = result
    this.#at = result.events.findLast(begins('heal'))?.at
  }

  /** How long a fault lasted, if the storm ended first. Its time counts from when it was seen to begin. */
  cutShort(step: Step, begun: Event | undefined, mended: Event | undefined): number | undefined {
    const forMs = 'forMs' in step ? step.forMs : undefined
    if (this.#at === undefined || forMs === undefined || !begun || !mended) return undefined
    return begun.at + forMs > this.#at ? Math.max(0, this.#at - begun.at) : undefined
  }

  /** The same event, with the reason that there was. */
  explained({ when }: Step, skipped: EventOf<'step.skipped'>): EventOf<'step.skipped'> {
    if (this.#at === undefined || 'at' in when || skipped.why !== NO_TRIGGER) return skipped
    const came = this.#came(when)
    if (came === undefined) return skipped
    if (came >= this.#at) return { ...skipped, why: `its trigger came at ${clock(came)}, when the storm was over` }
    const isDelayed = came + when.plusMs >= this.#at
    // else it would have been done: word of the event did not reach it in time
    if (!isDelayed && this.#result.schedule.inTurn !== true) return skipped
    const before = isDelayed ? 'its delay was over' : 'its turn'
    return { ...skipped, why: `its trigger came at ${clock(came)}, but the storm ended before ${before}` }
  }

  /** What to do about a step that fell due only after the storm. Undefined: it would not have been due in a longer one either. */
  remedy({ when }: Step): string | undefined {
    const { schedule, events } = this.#result
    const began = events.find(begins('storm'))?.at
    if (began === undefined || this.#at === undefined) return undefined
    const from = 'at' in when ? began : this.#came(when)
    if (from === undefined || from + ('at' in when ? when.at : when.plusMs) < this.#at) return undefined
    const { stormMs } = schedule.tuning
    if (this.#at - began < stormMs && !('at' in when) && from >= this.#at) {
      return 'The storm ended once all was at rest: a step “wait” at a later time keeps it going.'
    }
    const mayWait = !('at' in when) && from >= this.#at && schedule.topology.machines.some(hasHours)
    const nearer = mayWait ? 'set startsAt nearer to the reboot window, or ' : ''
    // a cluster's file has no times of its own, but its run has
    return `The storm ends after ${spell(stormMs)}: ${nearer}run a copy of this run's schedule.json with a larger tuning.stormMs.`
  }

  #came({ on, machine, nth = 1 }: Exclude<When, { readonly at: number }>): number | undefined {
    this.#triggers ??= triggersIn(this.#result.events)
    return this.#triggers.get(keyOf(on, machine))?.[nth - 1]
  }
}

const begins = (phase: 'storm' | 'heal' | 'judge') => (event: Event) => event.kind === 'phase' && event.phase === phase

const keyOf = (kind: string, machine?: MachineId): string => (machine === undefined ? kind : `${kind} ${machine}`)

/** When each trigger came since the storm began. */
function triggersIn(events: readonly Event[]): ReadonlyMap<string, readonly number[]> {
  const times = new Map<string, number[]>()
  for (const event of events.slice(events.findIndex(begins('storm')))) {
    if (begins('judge')(event)) break
    for (const { on, machine } of triggersOf(event)) {
      for (const key of new Set([keyOf(on), keyOf(on, machine)])) {
        const before = times.get(key)
        if (before) before.push(event.at)
        else times.set(key, [event.at])
      }
    }
  }
  return times
}
