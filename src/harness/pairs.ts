// Kinds of events of which one followed the other at one source. A run with a pair that none before it had has shown something new.

import type { Event } from '../history/event.ts'

export class Pairs {
  /** For each kind those that followed it. */
  readonly #next = new Map<string, Set<string>>()

  /** @returns whether one of them is new */
  add(events: readonly Event[]): boolean {
    const last = new Map<string, string>()
    let isNew = false
    for (const { source, kind } of events) {
      const before = last.get(source)
      last.set(source, kind)
      if (before === undefined) continue
      const next = this.#next.get(before)
      if (next?.has(kind)) continue
      isNew = true
      this.#next.set(before, (next ?? new Set<string>()).add(kind))
    }
    return isNew
  }

  /** Such as `boot.good > lock.released`. */
  get all(): readonly string[] {
    return [...this.#next].flatMap(([kind, next]) => [...next].map((other) => `${kind} > ${other}`))
  }
}
