// What the threads of one hunt share: which batch of schedules is next, and up to which run they look. Whoever finds
// something that ends the hunt brings that down to its own run, and the others still try what comes before it. So the first find
// in the order of the schedules is the hunt's, on any number of cores.

import { BATCH } from '../../harness/draws.ts'

const STOPPED = 0
const FIRST_FIND = 1
const NEXT_BATCH = 2
const LAST_RUN = 3
const STRIDE = 4
const CELLS = 5

/** One of several shares of a hunt: each takes every `of`th batch, and all together look at what one hunt would. */
export interface Shard {
  /** From 1. */
  readonly index: number
  readonly of: number
}

export class Shared {
  /** Crosses over to a thread, which makes a `Shared` of its own around it. */
  readonly cells: Int32Array<SharedArrayBuffer>

  constructor(cells: Int32Array<SharedArrayBuffer>) {
    this.cells = cells
  }

  static upTo(maxRuns: number, { index, of }: Shard = { index: 1, of: 1 }): Shared {
    const shared = new Shared(new Int32Array(new SharedArrayBuffer(CELLS * Int32Array.BYTES_PER_ELEMENT)))
    shared.cells[LAST_RUN] = Math.min(maxRuns, 2 ** 31 - 1)
    shared.cells[NEXT_BATCH] = index - 1
    shared.cells[STRIDE] = of
    return shared
  }

  /** A batch that nobody else has, from 0; undefined when there is none left to look at. */
  takeBatch(): number | undefined {
    const batch = Atomics.add(this.cells, NEXT_BATCH, Atomics.load(this.cells, STRIDE))
    return this.wants(batch * BATCH + 1) ? batch : undefined
  }

  /** Whether the run, counted from 1, still matters. */
  wants(run: number): boolean {
    return run <= Atomics.load(this.cells, LAST_RUN)
  }

  /** This run shows a bug. If it ends the hunt, then unless an earlier one does. */
  found(run: number, endsHunt: boolean): void {
    this.#move(FIRST_FIND, run, (was) => was === 0 || run < was)
    if (endsHunt) this.endAt(run)
  }

  /** No run after this one matters any more. */
  endAt(run: number): void {
    this.#move(LAST_RUN, run, (was) => run < was)
  }

  /** What comes before the first find is tried however long that takes: an earlier one may be there. */
  isBeforeFirstFind(run: number): boolean {
    return Atomics.load(this.cells, FIRST_FIND) > run
  }

  stop(): void {
    Atomics.store(this.cells, STOPPED, 1)
  }

  get stopped(): boolean {
    return Atomics.load(this.cells, STOPPED) !== 0
  }

  /** Several may do so at once. */
  #move(cell: number, to: number, isDue: (was: number) => boolean): void {
    for (let was = Atomics.load(this.cells, cell); isDue(was);) {
      const now = Atomics.compareExchange(this.cells, cell, was, to)
      if (now === was) return
      was = now
    }
  }
}
