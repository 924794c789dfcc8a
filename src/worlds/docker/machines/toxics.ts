// The toxics of one proxy, which may be removed in any order. Toxiproxy bears that only for the last one of a direction: where a
// later toxic holds a connection that is closing, it loses count, removes the wrong ones, and panics when the next is added.
//
// Source: Toxiproxy 2.12.0, link.go, RemoveToxic and AddToxic.

import type { ICreateToxicBody, Proxy, Toxic } from 'toxiproxy-node-client'
import { Queue } from './queue.ts'

type Wanted = ICreateToxicBody<unknown>

export interface AddedToxic {
  remove(): Promise<void>
}

export interface Toxics {
  addToxic(wanted: Wanted): Promise<AddedToxic>
}

interface Entry {
  readonly wanted: Wanted
  toxic: Toxic<unknown>
  /** It does nothing any more, and waits until it is the last. */
  isOver: boolean
}

/** It is their removal that closes the connections which have lost data. */
const CLOSING: ReadonlySet<string> = new Set(['timeout', 'slow_close'])

export function toxicsOf(proxy: Pick<Proxy, 'addToxic'>): Toxics {
  const chains = { upstream: new Chain(proxy), downstream: new Chain(proxy) }
  return { addToxic: (wanted) => chains[wanted.stream].add(wanted) }
}

class Chain {
  readonly #proxy: Pick<Proxy, 'addToxic'>
  readonly #queue = new Queue()
  readonly #entries: Entry[] = []
  #added = 0

  constructor(proxy: Pick<Proxy, 'addToxic'>) {
    this.#proxy = proxy
  }

  add(asked: Wanted): Promise<AddedToxic> {
    const wanted = { ...asked, name: `${asked.name}-${++this.#added}` } // one that is over still has its name
    return this.#queue.run(async () => {
      const entry: Entry = { wanted, toxic: await this.#proxy.addToxic(wanted), isOver: false }
      this.#entries.push(entry)
      return { remove: () => this.#queue.run(() => this.#remove(entry)) }
    })
  }

  async #remove(entry: Entry): Promise<void> {
    if (entry.isOver) return
    entry.isOver = true
    const entries = this.#entries
    if (entry !== entries.at(-1) && !CLOSING.has(entry.wanted.type)) {
      await entry.toxic.update({ ...entry.wanted, toxicity: 0 })
      return
    }
    const kept = entries.slice(0, entries.indexOf(entry)).findLastIndex(({ isOver }) => !isOver) + 1
    const taken = entries.splice(kept)
    for (const { toxic } of taken.toReversed()) await toxic.remove()
    for (const later of taken.filter(({ isOver }) => !isOver)) {
      later.toxic = await this.#proxy.addToxic(later.wanted)
      entries.push(later)
    }
  }
}
