// What happened to each key of a store, in the order of the keys. A thousand machines that start write thousands of new keys, and
// each of them reads all: so the keys are in pieces, and a new one moves few others.

import type { KeyValue, WatchEvent } from './contract.ts'
import { compareKeys, OPEN_END, sortsAsText } from './keys.ts'

/** Oldest first. Never empty. */
type History = WatchEvent[]

/** Keys that follow each other, and the history of each. */
interface Piece {
  readonly keys: string[]
  readonly histories: History[]
}

/** So many keys at most are in one piece. */
const MOST = 256

export class KeyHistories {
  readonly #byKey = new Map<string, History>()
  /** None is empty. */
  readonly #pieces: Piece[] = []

  /** What a key had as of a revision. */
  get(key: string, revision: number): KeyValue | undefined {
    const history = this.#byKey.get(key)
    return history && valueAt(history, revision)
  }

  add(key: string, event: WatchEvent): void {
    const known = this.#byKey.get(key)
    if (known) known.push(event)
    else this.#begin(key, [event])
  }

  /** What the keys of a range had as of a revision, in order. */
  select(from: string, rangeEnd: string, revision: number): KeyValue[] {
    const found: KeyValue[] = []
    const isBefore = (key: string): boolean => rangeEnd === OPEN_END || compareKeys(key, rangeEnd) < 0
    for (let at = this.#pieceFor(from); at < this.#pieces.length; at++) {
      const { keys, histories } = this.#pieces[at] as Piece
      if (!isBefore(keys[0] as string)) break
      const end = isBefore(keys.at(-1) as string) ? keys.length : placeOf(keys, rangeEnd)
      for (let place = placeOf(keys, from); place < end; place++) {
        const kv = valueAt(histories[place] as History, revision)
        if (kv) found.push(kv)
      }
    }
    return found
  }

  #begin(key: string, history: History): void {
    this.#byKey.set(key, history)
    const at = this.#pieceFor(key)
    const { keys, histories } = (this.#pieces[at] ??= { keys: [], histories: [] })
    const place = placeOf(keys, key)
    keys.splice(place, 0, key)
    histories.splice(place, 0, history)
    if (keys.length <= MOST) return
    this.#pieces.splice(at + 1, 0, { keys: keys.splice(MOST / 2), histories: histories.splice(MOST / 2) })
  }

  /** The place of the piece that has the key, or would have it. */
  #pieceFor(key: string): number {
    let [low, high] = [0, this.#pieces.length - 1]
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (compareKeys(this.#pieces[middle]?.keys[0] as string, key) <= 0) low = middle
      else high = middle - 1
    }
    return low
  }
}

/** Where a key is, or would be, in the order. */
function placeOf(keys: readonly string[], key: string): number {
  const asText = sortsAsText(key)
  let [low, high] = [0, keys.length]
  while (low < high) {
    const middle = (low + high) >> 1
    const other = keys[middle] as string
    if (asText ? other < key : compareKeys(other, key) < 0) low = middle + 1
    else high = middle
  }
  return low
}

function valueAt(history: readonly WatchEvent[], revision: number): KeyValue | undefined {
  let at = history.length - 1
  if ((history[at] as WatchEvent).revision > revision) {
    let low = 0
    while (low < at) {
      const middle = (low + at) >> 1
      if ((history[middle] as WatchEvent).revision > revision) at = middle
      else low = middle + 1
    }
    at--
  }
  const event = history[at]
  return event?.kind === 'put' ? event.kv : undefined
}
