// An immutable map in the order of its keys. One that follows from another shares nearly all with it: while a thousand units
// start the registry changes thousands of times, and a change must not cost what all the rest would.

import { notes } from '../../runtime/notes.ts'

/** So many entries at most are in one piece. */
const MOST = 64

/** Entries that follow each other. All maps that have them share them, so what is found out about a piece can be kept by it. */
export interface Piece<V> {
  readonly keys: readonly string[]
  readonly values: readonly V[]
}

interface OwnPiece<V> {
  readonly keys: string[]
  readonly values: V[]
}

export class OrderedMap<V> implements ReadonlyMap<string, V> {
  readonly #pieces: readonly Piece<V>[]

  constructor(pieces: readonly Piece<V>[] = []) {
    this.#pieces = pieces
  }

  /** None is empty. */
  get pieces(): readonly Piece<V>[] {
    return this.#pieces
  }

  get size(): number {
    let size = 0
    for (const { keys } of this.#pieces) size += keys.length
    return size
  }

  get(key: string): V | undefined {
    const piece = this.#pieces[pieceFor(this.#pieces, key)]
    if (piece === undefined) return undefined
    const place = placeOf(piece.keys, key)
    return piece.keys[place] === key ? piece.values[place] : undefined
  }

  has(key: string): boolean {
    return this.get(key) !== undefined
  }

  /** The map that has these in place of what it had; undefined: nothing. */
  with(changes: Iterable<readonly [string, V | undefined]>): OrderedMap<V> {
    const pieces = [...this.#pieces]
    const own = new Map<Piece<V>, OwnPiece<V>>()
    const ownAt = (at: number, piece: Piece<V>): OwnPiece<V> => {
      const known = own.get(piece)
      if (known !== undefined) return known
      const copy = { keys: [...piece.keys], values: [...piece.values] }
      own.set(copy, copy)
      pieces[at] = copy
      return copy
    }
    for (const [key, value] of changes) {
      const at = pieceFor(pieces, key)
      const { keys, values } = ownAt(at, pieces[at] ?? { keys: [], values: [] })
      const place = placeOf(keys, key)
      const there = keys[place] === key ? 1 : 0
      if (value === undefined) {
        keys.splice(place, there)
        values.splice(place, there)
        if (keys.length === 0) pieces.splice(at, 1)
        continue
      }
      keys.splice(place, there, key)
      values.splice(place, there, value)
      if (keys.length <= MOST) continue
      const rest = { keys: keys.splice(MOST / 2), values: values.splice(MOST / 2) }
      own.set(rest, rest)
      pieces.splice(at + 1, 0, rest)
    }
    return new OrderedMap(pieces)
  }

  entries(): ArrayIterator<[string, V]> {
    return inOne(this.#pieces, entriesOf).values()
  }

  keys(): ArrayIterator<string> {
    return inOne(this.#pieces, ({ keys }) => keys).values()
  }

  values(): ArrayIterator<V> {
    return inOne(this.#pieces, ({ values }) => values).values()
  }

  [Symbol.iterator](): ArrayIterator<[string, V]> {
    return this.entries()
  }

  forEach(tell: (value: V, key: string, map: ReadonlyMap<string, V>) => void): void {
    for (const [key, value] of this) tell(value, key, this)
  }
}

const entriesOf = <V>({ keys, values }: Piece<V>): readonly [string, V][] =>
  keys.map((key, place) => [key, values[place] as V])

/** The lists of all pieces as one. Most maps have a single piece, whose own list will do. */
export const inOne = <P, T>(pieces: readonly P[], listOf: (piece: P) => readonly T[]): readonly T[] =>
  pieces.length === 1 ? listOf(pieces[0] as P) : pieces.flatMap(listOf)

/** The place of the piece that has the key, or would have it. */
function pieceFor<V>(pieces: readonly Piece<V>[], key: string): number {
  let [low, high] = [0, pieces.length - 1]
  while (low < high) {
    const middle = (low + high + 1) >>> 1
    if ((pieces[middle]?.keys[0] as string) <= key) low = middle
    else high = middle - 1
  }
  return low
}

/** The place of a key, or where it would be. */
function placeOf(keys: readonly string[], key: string): number {
  let [low, high] = [0, keys.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((keys[middle] as string) < key) low = middle + 1
    else high = middle
  }
  return low
}

/** The keys under which two maps do not have the very same: those that the later one has, in its order, then the others. */
export function differing<V>(before: ReadonlyMap<string, V>, after: ReadonlyMap<string, V>): readonly string[] {
  if (before === after) return []
  if (!(before instanceof OrderedMap && after instanceof OrderedMap)) return among(before, after, before, after)
  const [old, now] = [before.pieces, after.pieces]
  if (old.length === 1 && now.length === 1) return among(before, after, before, after)
  const [wasShared, isShared] = [new Set(now), new Set(old)]
  const gone = new OrderedMap<V>(old.filter((piece) => !wasShared.has(piece)))
  const fresh = new OrderedMap<V>(now.filter((piece) => !isShared.has(piece)))
  return among(before, after, gone, fresh)
}

/** @param gone what of the earlier map may differ, and `fresh`: of the later one */
function among<V>(
  before: ReadonlyMap<string, V>,
  after: ReadonlyMap<string, V>,
  gone: ReadonlyMap<string, V>,
  fresh: ReadonlyMap<string, V>,
): readonly string[] {
  const differ: string[] = []
  for (const [key, value] of fresh) if (before.get(key) !== value) differ.push(key)
  for (const key of gone.keys()) if (!after.has(key)) differ.push(key)
  return differ
}

/** What somebody works out about the entries of a map, piece by piece: for one that shares pieces with others, once for all. */
export function byPiece<V, Part>(
  work: (entries: Iterable<readonly [string, V]>) => Part,
): (map: ReadonlyMap<string, V>) => readonly Part[] {
  const known = notes<object, Part>()
  const partOf = (owner: object, entries: () => Iterable<readonly [string, V]>): Part => {
    let part = known.get(owner)
    if (part === undefined) known.set(owner, (part = work(entries())))
    return part
  }
  return (map) =>
    map instanceof OrderedMap
      ? (map as OrderedMap<V>).pieces.map((piece) => partOf(piece, () => new OrderedMap([piece])))
      : [partOf(map, () => map)]
}

/** What is found in the pieces, of which most have nothing: so no list is made for those. */
export function foundIn<P, T>(pieces: readonly P[], find: (piece: P) => T | undefined): T[] {
  const found: T[] = []
  for (const piece of pieces) {
    const one = find(piece)
    if (one !== undefined) found.push(one)
  }
  return found
}
