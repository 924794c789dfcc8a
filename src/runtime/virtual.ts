// The virtual runner: the clock jumps from one due entry to the next, and nothing waits. It shows whole milliseconds, as the live one
// does: part of one that any program waited for would get into the times of all others, and into what they store.

import { type Callback, DueQueue } from './due-queue.ts'
import { Kernel } from './kernel.ts'
import { type Allowance, RunawayWatch } from './runaway.ts'
import type { Task } from './task.ts'
import type { Timers } from './timers.ts'

export class VirtualTimers implements Timers {
  kernel!: Kernel
  watch!: RunawayWatch
  #now = 0
  /** The time since which the watch counts. */
  #watchedFrom = 0
  readonly #queue = new DueQueue()
  /** The place in the queue up to which everything of this time has happened. */
  #place = 0

  now(): number {
    return this.#now
  }

  wakeAt(at: number, task: Task<unknown>, epoch: number): void {
    this.#queue.push(Math.ceil(at), task, epoch)
  }

  /** Calls back when the clock reaches `at`: for the world's own machinery, which is not a program. */
  callAt(at: number, callback: Callback): void {
    this.#queue.push(at < this.#now ? this.#now : Math.ceil(at), callback, 0)
  }

  /** Takes the place in the queue that a callback would have, for something that need not be called back for now. */
  takePlace(): number {
    return this.#queue.takePlace()
  }

  /** So many places that follow each other; the first of them. */
  takePlaces(count: number): number {
    return this.#queue.takePlaces(count)
  }

  /** Whether a callback at this time and place would have been called by now. */
  isPast(at: number, place: number): boolean {
    return at < this.#now || (at === this.#now && place < this.#place)
  }

  /** The same as `callAt`, at a place that was taken before. */
  callAtPlace(at: number, place: number, callback: Callback): void {
    this.#queue.push(at, callback, 0, place)
  }

  /**
   * Lets everything happen that falls due up to `until` (milliseconds), then stands at `until`, or earlier if `done`.
   * @throws Runaway where a program keeps the clock from moving on
   */
  advance(until: number, done?: () => boolean): void {
    const queue = this.#queue
    for (let at = queue.earliest; at <= until && at !== Infinity; at = queue.earliest) {
      if (done?.()) return
      const what = queue.first
      const epoch = queue.firstEpoch
      this.#now = at
      this.#place = queue.firstOrder
      if (this.#now >= this.#watchedFrom + 1) {
        this.#watchedFrom = this.#now
        this.watch.moved()
      }
      queue.removeFirst()
      if (typeof what === 'function') what()
      else this.kernel.expire(what, epoch)
    }
    if (done?.()) return
    this.#place = queue.takePlace()
    if (until !== Infinity) this.#now = Math.max(this.#now, until)
  }
}

export interface VirtualRunner {
  readonly kernel: Kernel
  readonly timers: VirtualTimers
}

/**
 * A runner whose clock stands at 0 and moves only by `timers.advance`.
 * @param inAll bounds all that ever happens in it; absent: it may go on for ever
 */
export function virtualRunner(inAll: Allowance = { all: Infinity, each: Infinity }): VirtualRunner {
  const timers = new VirtualTimers()
  const kernel = new Kernel(timers)
  timers.kernel = kernel
  timers.watch = new RunawayWatch(kernel, inAll)
  return { kernel, timers }
}
