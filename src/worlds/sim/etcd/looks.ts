// When a program looks at a key again that had nothing for it. A look that would find nothing either is skipped: whatever is wrong
// with the cluster then, the program would go on as before. One that has something to do is the program's own, faults and all.

import type { VirtualTimers } from '../../../runtime/virtual.ts'
import type { KeyValue, NextLook } from '../../../store/contract.ts'
import type { Mvcc } from '../../../store/mvcc.ts'

/** The keys of a range as of a revision. */
interface Found {
  readonly key: string
  readonly rangeEnd: string
  readonly revision: number
  readonly kvs: readonly KeyValue[]
}

export class Looks {
  readonly #mvcc: Mvcc
  /** The range that was looked at last: all machines look at the same, and few writes come between. */
  #found: Found | undefined

  constructor(mvcc: Mvcc) {
    this.#mvcc = mvcc
  }

  nextAt(look: NextLook, timers: VirtualTimers): () => number {
    const { everyMs, firstMs = everyMs } = look
    let dueAt = timers.now() + firstMs
    let foundNothingAt: number | undefined
    const hasToDo = (): boolean => {
      const { revision } = this.#mvcc
      if (revision === foundNothingAt) return false
      if (this.#concerned(look)) return true
      foundNothingAt = revision
      return false
    }
    return () => {
      while (dueAt <= timers.now() && !hasToDo()) dueAt += everyMs
      return dueAt
    }
  }

  #concerned({ key, rangeEnd, concerns }: NextLook): boolean {
    if (rangeEnd === undefined) return concerns(this.#mvcc.get(key)?.value, key)
    for (const kv of this.#range(key, rangeEnd)) if (concerns(kv.value, kv.key)) return true
    return false
  }

  #range(key: string, rangeEnd: string): readonly KeyValue[] {
    const { revision } = this.#mvcc
    const last = this.#found
    if (last?.revision === revision && last.key === key && last.rangeEnd === rangeEnd) return last.kvs
    const read = this.#mvcc.range({ kind: 'range', key, rangeEnd })
    this.#found = { key, rangeEnd, revision, kvs: read.kind === 'ok' ? read.value.kvs : [] }
    return this.#found.kvs
  }
}
