// Finds the spans that cover an instant without looking at all of them: a segment tree of their latest ends, so that a span
// without an end does not slow the search down.

import { countWhere, earliestFrom, timesOf } from './timeline.ts'

/** Stretches of time, in an order that stays as it is. */
export class Spans<T> {
  readonly #all: readonly T[]
  readonly #begins: Float64Array
  /** The earliest beginning from each place on. */
  readonly #earliest: Float64Array
  /** The number of leaves, a power of two. */
  readonly #width: number
  /** The latest end below each node; those below the node n are 2n and 2n + 1, and the leaves come last. */
  readonly #ends: Float64Array

  /** @param endOf Infinity: it did not end */
  constructor(all: readonly T[], beginOf: (one: T) => number, endOf: (one: T) => number) {
    this.#all = all
    this.#begins = timesOf(all, beginOf)
    this.#earliest = earliestFrom(this.#begins)
    this.#width = 2 ** Math.ceil(Math.log2(Math.max(1, all.length)))
    this.#ends = new Float64Array(2 * this.#width).fill(-Infinity)
    all.forEach((one, place) => (this.#ends[this.#width + place] = endOf(one)))
    for (let node = this.#width - 1; node > 0; node--) {
      this.#ends[node] = Math.max(this.#ends[2 * node] as number, this.#ends[2 * node + 1] as number)
    }
  }

  /** Those that had begun by the one instant and had not ended before the other: the last in the order first. */
  *around(begunBy: number, notEndedBefore = begunBy): Generator<T> {
    const count = countWhere(this.#earliest, (begin) => begin <= begunBy)
    for (let place = this.#last(notEndedBefore, count); place >= 0; place = this.#last(notEndedBefore, place)) {
      if ((this.#begins[place] as number) <= begunBy) yield this.#all[place] as T
    }
  }

  /** The last of the first `count` places that ends no earlier; -1: none does. */
  #last(end: number, count: number, node = 1, first = 0, width = this.#width): number {
    if (first >= count || (this.#ends[node] as number) < end) return -1
    if (width === 1) return first
    const half = width >> 1
    const later = this.#last(end, count, 2 * node + 1, first + half, half)
    return later >= 0 ? later : this.#last(end, count, 2 * node, first, half)
  }
}
