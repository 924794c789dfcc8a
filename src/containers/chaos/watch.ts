// Asks the check again and again, and knows for how long it has failed.

import type { Around } from './conduct.ts'

/** @returns undefined: the check holds; else what it said */
export type Check = (signal: AbortSignal) => Promise<string | undefined>

const BETWEEN_CHECKS_MS = 1_000

/** A check that takes so much longer than it did before any fault was held up. */
const HELD_UP_MS = 2_000

export class Watch {
  /** How often it was asked: once before all this. */
  checks = 1
  /** The longest time for which it failed and then held again. */
  longestMs = 0
  /** The longest time for which it was held up, and then held. */
  slowestMs = 0
  #failsSince: number | undefined
  readonly #around: Pick<Around, 'check' | 'graceMs' | 'clock' | 'tell' | 'signal'>
  readonly #usualMs: number

  /** @param usualMs how long the check took before any fault */
  constructor(around: Pick<Around, 'check' | 'graceMs' | 'clock' | 'tell' | 'signal'>, usualMs: number) {
    this.#around = around
    this.#usualMs = usualMs
  }

  /**
   * Until it holds, or is over. One that is under way then is waited for: it may be the one that fails.
   * @returns what it said when it had failed for too long
   */
  async settle(over: AbortSignal): Promise<string | undefined> {
    const { check, graceMs, clock, tell, signal } = this.#around
    while (!over.aborted) {
      const askedAt = clock.now()
      const says = await check?.(signal)
      if (signal.aborted) return undefined
      this.checks++
      if (says === undefined) return this.#held(clock.now() - askedAt)
      if (this.#failsSince === undefined) tell({ kind: 'check-fails', says })
      this.#failsSince ??= askedAt
      if (clock.now() - this.#failsSince >= graceMs) return says
      await clock.sleep(BETWEEN_CHECKS_MS, over)
    }
    return undefined
  }

  /** A service that failed and then stood still was away all that time. */
  #held(tookMs: number): string | undefined {
    const isHeldUp = tookMs > this.#usualMs + HELD_UP_MS
    if (isHeldUp) this.slowestMs = Math.max(this.slowestMs, tookMs)
    if (this.#failsSince === undefined) return undefined
    const failedForMs = this.#around.clock.now() - this.#failsSince
    this.#holdsAgain(failedForMs)
    const isTooLong = isHeldUp && failedForMs - this.#usualMs > this.#around.graceMs
    return isTooLong ? `it held again only after ${Math.ceil(failedForMs / 1_000)} s` : undefined
  }

  #holdsAgain(failedForMs: number): void {
    this.#failsSince = undefined
    this.longestMs = Math.max(this.longestMs, failedForMs)
    this.#around.tell({ kind: 'check-holds', failedForMs })
  }

  /** Until the signal. @returns what it said when it had failed for too long */
  async until(signal: AbortSignal): Promise<string | undefined> {
    while (this.#around.check && !signal.aborted) {
      const says = await this.settle(signal)
      if (says !== undefined) return says
      await this.#around.clock.sleep(BETWEEN_CHECKS_MS, signal)
    }
    return undefined
  }
}
