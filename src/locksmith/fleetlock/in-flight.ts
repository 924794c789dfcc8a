// Whether a request of this machine to its FleetLock server may still be in flight. The protocol has no token that tells an old
// request from a new one. So an operator's reboot, which takes its slot directly from the store, is refused until none is,
// and a daemon that was started anew waits before it takes a slot.

import { now, type Program, sleepUntil } from '../../runtime/operation.ts'
import type { Post } from './strategy.ts'

export class InFlightRequests {
  #doneBy = -Infinity
  #wasAnswered = false

  /** Whether the server has answered any of them. */
  get wasAnswered(): boolean {
    return this.#wasAnswered
  }

  /** One that was sent before this boot may arrive until then. */
  inherit(until: number): void {
    this.#doneBy = Math.max(this.#doneBy, until)
  }

  /**
   * The same client, with its requests tracked here.
   * @param atMostMs how long after it was sent a request can still take effect
   */
  tracked(post: Post, atMostMs: number): Post {
    return (...request) => this.#track(post(...request), atMostMs)
  }

  *#track(posted: ReturnType<Post>, atMostMs: number): ReturnType<Post> {
    const before = this.#doneBy
    this.#doneBy = Math.max(before, (yield* now()) + atMostMs)
    const outcome = yield* posted
    if (outcome.kind === 'ok') this.#doneBy = before // which says nothing of one that was given up
    this.#wasAnswered ||= outcome.kind === 'ok'
    return outcome
  }

  /** Waits until none can take effect any more, whichever daemon of this boot sent it. */
  *over(): Program<void> {
    while (yield* this.any()) yield* sleepUntil(this.#doneBy)
  }

  /** Whether a request was sent that has no answer yet, and that can still take effect. */
  *any(): Program<boolean> {
    return (yield* now()) < this.#doneBy
  }
}
