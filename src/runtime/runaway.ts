// A program that never waits would keep a simulation from going on: its clock moves only when everybody waits. So the virtual
// runner counts, and crashes the program that keeps it busy. Far more than any sound program asks for is allowed.

import type { Kernel } from './kernel.ts'
import type { Task } from './task.ts'

/** Thrown when a program keeps the runner from going on. The program's crash has been reported to its host by then. */
export class Runaway extends Error {
  readonly code = 'RUNAWAY'

  /** Reduces the stack to the program's own lines. Called while the error passes through the program: only then do they show. */
  standsHere(): void {
    const { stack = '' } = new Error(this.message)
    const lines = stack.split('\n')
    // the program's lines stand between those of operation.ts and those of the runner
    const first = lines.findLastIndex((line) => /[\\/]runtime[\\/]operation\.[jt]s/.test(line)) + 1
    const last = lines.findIndex((line, index) => index >= first && /[\\/]runtime[\\/]runaway\.[jt]s/.test(line))
    const program = lines.slice(first, last < 0 ? undefined : last)
    this.stack = [`Error: ${this.message}`, ...program.filter((line) => !line.includes('<anonymous>'))].join('\n')
  }
}

/**
 * Reports the latest task as crashed, when the runner was stopped from outside because a program computed for ever.
 * @param at where it was stopped, as a line of a stack trace
 */
export function stoppedIn({ latest }: Kernel, at: string | undefined): Runaway {
  const error = new Runaway('it does not come back: it computes for ever, without an operation')
  error.stack = [`Error: ${error.message}`, ...(at === undefined ? [] : [at])].join('\n')
  latest?.host.crashed(latest.name, error)
  return error
}

/** Thrown when a runner has done all that it is allowed to, though no program was busy: there was too much time to fill. */
export class Exhausted extends Error {}

/** After `all` operations those of each host are counted; once a host has more than `each` of them, the runner ends. */
export interface Allowance {
  readonly all: number
  readonly each: number
}

const AT_ONCE: Allowance = { all: 200_000, each: 100_000 }
/** For a runner that serves one trial, which is to end. */
export const ONE_TRIAL: Allowance = { all: 20_000_000, each: 5_000_000 }

/** Operations in a second, from which on a host hardly ever waits. One of the reference makes some fifty at the quick times. */
const BUSY = 200

export class RunawayWatch {
  readonly #kernel: Kernel
  readonly #inAll: Allowance
  #atOnce = AT_ONCE.all
  /** How often each host was resumed since hosts are counted: in this millisecond, and in the whole trial. */
  readonly #now = new Map<string, number>()
  readonly #ever = new Map<string, number>()
  #everSince: number | undefined

  /** @param inAll the allowance for the runner's whole life; the one for a single millisecond is fixed */
  constructor(kernel: Kernel, inAll: Allowance) {
    this.#kernel = kernel
    this.#inAll = inAll
    kernel.watch = this.#look.bind(this) // no function literal: see docs/ARCHITECTURE.md, Memory
    this.moved()
  }

  /** The clock has moved on. */
  moved(): void {
    this.#atOnce = this.#kernel.resumed + AT_ONCE.all
    this.#kernel.allowance = Math.min(this.#atOnce, this.#inAll.all)
    if (this.#now.size > 0) this.#now.clear()
  }

  /**
   * @throws Runaway where the task keeps the runner too busy: it has crashed, at the place where it stands
   * @throws Exhausted
   */
  #look(task: Task<unknown>): void {
    const why = this.#tooBusy(task.host.name)
    if (why === undefined) return
    const error = new Runaway(why)
    try {
      task.program.throw(error)
    } catch {
      // it has crashed, whichever error it ends with
    }
    task.host.crashed(task.name, error)
    throw error
  }

  #tooBusy(host: string): string | undefined {
    const { resumed, timers } = this.#kernel
    if (resumed > this.#atOnce && counted(this.#now, host) > AT_ONCE.each) {
      return 'it does not wait: more than a hundred thousand operations within a millisecond'
    }
    if (resumed <= this.#inAll.all) return undefined
    this.#everSince ??= timers.now()
    if (counted(this.#ever, host) <= this.#inAll.each) return undefined
    const seconds = (timers.now() - this.#everSince) / 1_000
    if (this.#inAll.each < BUSY * seconds) throw new Exhausted('more operations than a whole run may take')
    return 'it hardly ever waits: more operations than a whole run may take'
  }
}

function counted(counts: Map<string, number>, name: string): number {
  const count = (counts.get(name) ?? 0) + 1
  counts.set(name, count)
  return count
}
