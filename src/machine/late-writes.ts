// A server's writes lie somewhere on their way until it has given them up, and reach the store all the same: by then it may have written
// something newer. Its reads are answered as ever. Both worlds put this between a server and its store.

import type { Port } from '../runtime/host.ts'
import { unknown } from '../runtime/operation.ts'
import { RandomStream } from '../runtime/random.ts'
import { STORE_PORT } from '../store/contract.ts'
import { ASKED } from './asked.ts'
import { HELD, NOBODY } from './lost-answers.ts'

/** So many time-outs of a call a write may come after it was given up. */
const MOST_LATE = 3

/** Whether a server's next write would be held up, and how many still are. */
export interface WritesProbe {
  readonly areHeld: boolean
  readonly onTheirWay: number
}

export interface LateWritesOptions {
  /** The server's. */
  readonly host: string
  readonly seed: number
  readonly callTimeoutMs: number
  readonly later: (ms: number, then: () => void) => void
}

/** Of one server. */
export class LateWrites {
  /** Whether its next write is late. Those that are on their way stay there. */
  holds = false
  readonly #options: LateWritesOptions
  readonly #random: RandomStream
  #onTheirWay = 0

  constructor(options: LateWritesOptions) {
    this.#options = options
    this.#random = new RandomStream(options.seed, `late writes of ${options.host}`)
  }

  probe(): WritesProbe {
    return { areHeld: this.holds, onTheirWay: this.#onTheirWay }
  }

  /** The server's way to the store. */
  before(store: Port): Port {
    return (raw, reply) => {
      const asked = this.holds ? ASKED[STORE_PORT]?.(raw) : undefined
      if (asked?.calls !== 'writes') return store(raw, reply)
      const { later, callTimeoutMs } = this.#options
      const givenUpMs = asked.withinMs ?? callTimeoutMs
      this.#onTheirWay++
      later(givenUpMs, () => reply.answer(unknown(HELD)))
      later(givenUpMs + this.#random.between(1, MOST_LATE * callTimeoutMs), () => {
        this.#onTheirWay--
        store(raw, NOBODY)
      })
    }
  }
}
