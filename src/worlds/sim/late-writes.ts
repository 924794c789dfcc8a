// A server's writes lie somewhere on their way until it has given them up, and reach the store all the same: by then it may have written
// something newer. Its reads are answered as ever.

import { ASKED } from '../../machine/asked.ts'
import { HELD, NOBODY } from '../../machine/lost-answers.ts'
import type { Port } from '../../runtime/host.ts'
import { unknown } from '../../runtime/operation.ts'
import { RandomStream } from '../../runtime/random.ts'
import { STORE_PORT } from '../../store/contract.ts'
import type { WritesProbe } from '../world.ts'
import type { SimContext } from './sim-context.ts'

/** So many time-outs of a call a write may come after it was given up. */
const MOST_LATE = 3

/** Of one server. A write that has left outlives its process. */
export class LateWrites {
  readonly #context: SimContext
  readonly #random: RandomStream
  #holds = false
  #onTheirWay = 0

  constructor(context: SimContext, host: string) {
    this.#context = context
    this.#random = new RandomStream(context.seed, `late writes of ${host}`)
  }

  /** Writes are late until what this returns is called. Those that are on their way then stay there. */
  begin(): () => void {
    this.#holds = true
    return () => void (this.#holds = false)
  }

  probe(): WritesProbe {
    return { areHeld: this.#holds, onTheirWay: this.#onTheirWay }
  }

  /** The server's way to the store. */
  before(store: Port): Port {
    return (raw, reply) => {
      const asked = this.#holds ? ASKED[STORE_PORT]?.(raw) : undefined
      if (asked?.calls !== 'writes') return store(raw, reply)
      const { timers, tuning } = this.#context
      const givenUpAt = timers.now() + (asked.withinMs ?? tuning.callTimeoutMs)
      this.#onTheirWay++
      timers.callAt(givenUpAt, () => reply.answer(unknown(HELD)))
      timers.callAt(givenUpAt + this.#random.between(1, MOST_LATE * tuning.callTimeoutMs), () => {
        this.#onTheirWay--
        store(raw, NOBODY)
      })
    }
  }
}
