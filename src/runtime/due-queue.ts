// What falls due, ordered by (time, sequence): what was asked for first comes first among equals. That tie-break is part
// of a runner's contract, so both runners wait in this queue.
//
// A heap in parallel arrays: comparing two entries touches numbers only. Each entry has four children, so that it is half as
// deep as one with two, and an entry moves half as often.

import type { Task } from './task.ts'

export type Callback = () => void
export type Due = Task<unknown> | Callback

export class DueQueue {
  #sequence = 0
  #size = 0
  readonly #at: number[] = []
  readonly #order: number[] = []
  readonly #what: Due[] = []
  readonly #epoch: number[] = []

  /** When the first entry falls due; Infinity when there is none. */
  get earliest(): number {
    return this.#size === 0 ? Infinity : (this.#at[0] as number)
  }

  /** The task or callback that falls due first, and its epoch. The queue must not be empty. */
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
    const last = --this.#size
    const at = this.#at[last] as number
    const order = this.#order[last] as number
    const what = this.#what.pop() as Due
    const epoch = this.#epoch[last] as number
    if (last === 0) return
    let hole = 0
    for (;;) {
      const eldest = 4 * hole + 1
      if (eldest >= last) break
      const end = Math.min(eldest + 4, last)
      let child = eldest
      for (let other = eldest + 1; other < end; other++) if (this.#before(other, child)) child = other
      const childAt = this.#at[child] as number
      if (at < childAt || (at === childAt && order < (this.#order[child] as number))) break
      this.#move(child, hole)
      hole = child
    }
    this.#place(hole, at, order, what, epoch)
  }

  #before(a: number, b: number): boolean {
    const difference = (this.#at[a] as number) - (this.#at[b] as number)
    return difference < 0 || (difference === 0 && (this.#order[a] as number) < (this.#order[b] as number))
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
