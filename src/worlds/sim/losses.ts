// What is being lost of a simulated machine's calls. It outlives boots, as the fault does.

import type { Losses, LostAnswers } from '../../machine/lost-answers.ts'
import type { RandomStream } from '../../runtime/random.ts'
import type { VirtualTimers } from '../../runtime/virtual.ts'

export class SimLosses implements Omit<Losses, 'record'> {
  readonly #timers: VirtualTimers
  readonly #random: RandomStream
  #now: { readonly how: LostAnswers; lost: number } | undefined

  constructor(timers: VirtualTimers, random: RandomStream) {
    this.#random = random
    this.#timers = timers
  }

  /** Undefined: nothing is lost any more. */
  set(how: LostAnswers | undefined): void {
    this.#now = how && { how, lost: 0 }
  }

  readonly inForce = (): ReturnType<Losses['inForce']> => this.#now

  readonly count = (): void => {
    if (this.#now) this.#now.lost++
  }

  readonly random = (bound: number): number => this.#random.below(bound)

  readonly later = (ms: number, then: () => void): void => {
    this.#timers.callAt(this.#timers.now() + ms, then)
  }
}
