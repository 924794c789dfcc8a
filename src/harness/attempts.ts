// A simulated trial that its host has held up is begun again. It goes the same way, so whoever listens is told only what is new.

import type { Event } from '../history/event.ts'
import type { Listener } from '../history/recorder.ts'
import { HeldUp } from '../worlds/held-up.ts'
import type { Trial } from '../worlds/world.ts'

/** Of one trial. */
export class Attempts {
  readonly #listener: Listener | undefined
  #heldUp = 0
  #recorded = 0
  #told = 0

  constructor(listener: Listener | undefined) {
    this.#listener = listener
  }

  /** What the trial needs to know of the attempt that begins. */
  next(): Pick<Trial, 'heldUp' | 'onEvent'> {
    this.#recorded = 0
    return { heldUp: this.#heldUp, ...(this.#listener && { onEvent: this.#hear.bind(this) }) }
  }

  /** @throws the error, unless another attempt is to follow */
  failed(error: unknown): void {
    if (!(error instanceof HeldUp)) throw error
    this.#heldUp++
  }

  #hear(event: Event): void {
    if (++this.#recorded <= this.#told) return
    this.#listener?.(event)
    this.#told++
  }
}
