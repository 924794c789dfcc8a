// Ctrl-C, and the other signals that ask a program to end. The first one aborts what is under way, which then cleans up. The
// second one ends the process at once, and another process removes the containers that are left.

import { EXIT } from './exit.ts'
import { leaveSweeper } from './sweeper.ts'
import { warn } from './terminal.ts'

/** SIGHUP: the terminal was closed. */
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** A signal to the whole group comes a second time from whoever started this and passes it on, as npm does. */
const ECHO_MS = 500

type Signal = (typeof SIGNALS)[number]

interface InterruptOptions {
  /** Absent: there is nothing to sweep, and maybe no engine, for which a sweeper would wait ten minutes. */
  readonly makesContainers?: boolean
}

/** Aborts at the first of these signals; disposing of it stops handling them. */
export class Interrupt implements Disposable {
  readonly #controller = new AbortController()
  readonly #listener = (signal: Signal) => this.#interrupted(signal)
  /** The first signal other than SIGHUP. A closed terminal may send several SIGHUPs: they do not mean that a user insists. */
  #asked: { readonly signal: Signal; readonly at: number } | undefined

  readonly #makesContainers: boolean

  constructor({ makesContainers = false }: InterruptOptions = {}) {
    this.#makesContainers = makesContainers
    for (const signal of SIGNALS) process.on(signal, this.#listener)
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  [Symbol.dispose](): void {
    for (const signal of SIGNALS) process.off(signal, this.#listener)
  }

  #interrupted(signal: Signal): void {
    const [asked, at] = [this.#asked, performance.now()]
    const isEcho = asked?.signal === signal && at - asked.at < ECHO_MS
    const again = asked !== undefined && signal !== 'SIGHUP' && !isEcho
    if (signal !== 'SIGHUP') this.#asked ??= { signal, at }
    if (!this.signal.aborted) {
      warn('interrupted: tidying up (again: out at once)')
      this.#controller.abort(new Interrupted())
    }
    if (!again) return
    if (this.#makesContainers) leaveSweeper()
    process.exit(EXIT.interrupted)
  }
}

export class Interrupted extends Error {
  readonly code = 'INTERRUPTED'
  constructor() {
    super('interrupted')
  }
}
