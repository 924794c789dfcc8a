// The moments of a run at which one more thing may happen: just before and after its events.

import type { Event, MachineId } from '../../history/event.ts'
import type { RandomStream } from '../../runtime/random.ts'
import type { Tried } from '../trial.ts'

export interface Moment {
  /** Milliseconds after the storm began. */
  readonly at: number
  /** Whose event it is about. Absent: nobody's. */
  readonly machine?: MachineId
}

/** Up to here a time is that of a message on its way. */
const LATENCY_MS = 20

export class Moments {
  /** By the kind of their events, so that what happens all the time does not hide what happens once. */
  readonly #kinds: readonly (readonly Moment[])[]
  readonly #callMs: number

  constructor({ schedule, recording: { events } }: Tried) {
    const from = events.findIndex((event) => event.kind === 'phase' && event.phase === 'storm')
    const stormAt = events[from]?.at ?? 0
    const inTime = events.slice(Math.max(0, from)).filter(({ at }) => at - stormAt < schedule.tuning.stormMs)
    const momentOf = (event: Event): Moment => ({
      at: Math.round(event.at - stormAt),
      ...('machine' in event && typeof event.machine === 'string' && { machine: event.machine }),
    })
    this.#kinds = [...Map.groupBy(inTime, ({ kind }) => kind).values()].map((alike) => alike.map(momentOf))
    this.#callMs = schedule.tuning.callTimeoutMs
  }

  /** Within a message's time of an event, or within a call's. */
  draw(random: RandomStream): Moment {
    const moment = oneOf(oneOf(this.#kinds, random) ?? [], random) ?? { at: 0 }
    const offMs = random.below(3) === 0 ? this.#callMs : LATENCY_MS
    return { ...moment, at: Math.max(0, moment.at + random.between(-offMs, offMs)) }
  }
}

export const oneOf = <T>(values: readonly T[], random: RandomStream): T | undefined =>
  values[random.below(values.length)]
