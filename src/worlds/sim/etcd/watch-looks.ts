// When a program looks at its watch again. While the watch's member applies what is committed, or else ends its watches, every look
// would find nothing, and none is simulated: the program is told of the next one only once that member has fallen silent.

import type { Reply } from '../../../runtime/host.ts'
import { ok } from '../../../runtime/operation.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import type { NextLookAtWatch } from '../../../store/contract.ts'
import type { Watches } from './watches.ts'

export class WatchLooks {
  readonly #timers: VirtualTimers
  readonly #watches: Watches
  readonly #waiting = new Map<Reply, NextLookAtWatch>()

  constructor(timers: VirtualTimers, watches: Watches) {
    this.#timers = timers
    this.#watches = watches
  }

  take(look: NextLookAtWatch, reply: Reply): void {
    this.#waiting.set(reply, look)
    reply.dropped = this.#waiting.delete.bind(this.#waiting, reply)
    this.#answerIfSilent(look, reply)
  }

  /** To be called when something has befallen a member. */
  review(): void {
    for (const [reply, look] of this.#waiting) this.#answerIfSilent(look, reply)
  }

  #answerIfSilent({ watch, everyMs }: NextLookAtWatch, reply: Reply): void {
    const member = this.#watches.get(watch)?.member
    if (member === undefined || !(member.stalled || member.backend.locked)) return
    this.#waiting.delete(reply)
    const dueAt = this.#timers.now() + everyMs
    reply.answer(ok(() => dueAt))
  }
}
