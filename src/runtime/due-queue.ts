// What falls due, ordered by (time, sequence): what was asked for first comes first among equals. That tie-break is part
// of a runner's contract, so both runners wait in this queue.
//
// A heap in parallel arrays: comparing two entries touches numbers only. Each entry has four children, so that it is half as
// deep as one with two, and an entry moves half as often. What falls due mostly asks for the next thing, a message that is
// due before all else: so the first place is left open for that, and filled from the end only if nothing comes.

import type { Task } from './task.ts'

export type Callback = () => void
export type Due = Task<unknown> | Callback

export class DueQueue {
  #sequence = 0
  /** With the first place, even while that is open. */
  #size = 0
  #isFirstOpen = false
  readonly #at: number[] = []
  readonly #order: number[] = []
  readonly #what: Due[] = []
  readonly #epoch: number[] = []

  /** When the first entry falls due; Infinity when there is none. */
  get earliest(): number {
    if (this.#isFirstOpen) this.#close()
    return this.#size === 0 ? Infinity : (this.#at[0] as number)
  }

  /** The task or callback that falls due first, and its epoch. To be asked after `earliest` has said that there is one. */
  get first(): Due {
    return this.#what[0] as Due
  }

  get firstEpoch(): number {
    return this.#epoch[0] as number
  }

  get firstOrder(): number {
    return this.#order[0] as number
  }

  /** The place that the next entry would have among others of its time: it is taken, and can be pushed to later. */
  takePlace(): number {
    return this.takePlaces(1)
  }

  /** So many places that follow each other; the first of them. */
  takePlaces(count: number): number {
    const first = this.#sequence
    this.#sequence += count
    return first
  }

  push(at: number, what: Due, epoch: number, order = this.#sequence++): void {
    if (this.#isFirstOpen) {
      this.#sink(at, order, what, epoch)
      return
    }
    let hole = this.#size++
    while (hole > 0) {
      const parent = (hole - 1) >> 2
      const parentAt = this.#at[parent] as number
      if (parentAt < at || (parentAt === at && (this.#order[parent] as number) < order)) break
      this.#move(parent, hole)
      hole = parent
    }
    this.#place(hole, at, order, what, epoch)
  }

  removeFirst(): void {
    this.#isFirstOpen = true
  }

  #close(): void {
    const last = --this.#size
    const what = this.#what.pop() as Due
    if (last === 0) this.#isFirstOpen = false
    else this.#sink(this.#at[last] as number, this.#order[last] as number, what, this.#epoch[last] as number)
  }

  /** Puts an entry into the open place, and lets it sink to its own. */
  #sink(at: number, order: number, what: Due, epoch: number): void {
    this.#isFirstOpen = false
    const times = this.#at
    const orders = this.#order
    const size = this.#size
    let hole = 0
    for (let eldest = 1; eldest < size; eldest = 4 * hole + 1) {
      let child = eldest
      let childAt = times[child] as number
      for (let other = Math.min(eldest + 4, size) - 1; other > eldest; other--) {
        const otherAt = times[other] as number
        if (otherAt > childAt || (otherAt === childAt && (orders[other] as number) > (orders[child] as number)))
          continue
        child = other
        childAt = otherAt
      }
      if (at < childAt || (at === childAt && order < (orders[child] as number))) break
      this.#move(child, hole)
      hole = child
    }
    this.#place(hole, at, order, what, epoch)
  }

  #move(from: number, to: number): void {
    this.#at[to] = this.#at[from] as number
    this.#order[to] = this.#order[from] as number
    this.#what[to] = this.#what[from] as Due
    this.#epoch[to] = this.#epoch[from] as number
  }

  #place(hole: number, at: number, order: number, what: Due, epoch: number): void {
    this.#at[hole] = at
    this.#order[hole] = order
    this.#what[hole] = what
    this.#epoch[hole] = epoch
  }
}
