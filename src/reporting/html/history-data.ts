// The history as the page's script takes it: names once, and of each event what it has beside them. So even a long run is all
// in the page, as a rule; of one that is not, the part around the violation.

import type { Event } from '../../history/event.ts'
import { describeEvent } from '../event-words.ts'
import { shortened } from '../printable.ts'

/** In characters. A page of this size opens within a second or two. */
const MOST_DATA = 4_500_000
const LONGEST_FIELD = 2000

/** Places in the history: of the first event that the page has, and of the one after its last. */
export type Held = readonly [first: number, end: number]

export const holds = ([first, end]: Held, index: number): boolean => index >= first && index < end

export interface HistoryData {
  readonly held: Held
  readonly sources: readonly string[]
  readonly kinds: readonly string[]
  /** JSON, an array for each event: time, source, number within it, kind, words, other fields. */
  readonly rows: readonly string[]
}

/** @param focus the place around which a history is cut that is too long */
export function historyDataOf(events: readonly Event[], focus: number): HistoryData {
  const [sources, kinds] = [new Map<string, number>(), new Map<string, number>()]
  const rows = events.map((event) => {
    const { id, at, source, seq, kind, ...fields } = event
    // An id says nothing else, but in a history that somebody else wrote.
    const others = id === `${source}/${seq}` ? fields : { ...fields, id }
    const row = [at, placeIn(sources, source), seq, placeIn(kinds, kind), describeEvent(event), others]
    return JSON.stringify(row, longFields)
  })
  let [from, to, size] = [Math.min(focus, rows.length), Math.min(focus, rows.length), 0]
  while (size < MOST_DATA && (from > 0 || to < rows.length)) {
    if (to < rows.length) size += (rows[to++] as string).length
    if (from > 0) size += (rows[--from] as string).length
  }
  const names = (all: ReadonlyMap<string, number>): readonly string[] =>
    [...all.keys()].map((name) => shortened(name, LONGEST_FIELD))
  return { held: [from, to], sources: names(sources), kinds: names(kinds), rows: rows.slice(from, to) }
}

function placeIn(places: Map<string, number>, name: string): number {
  return places.getOrInsert(name, places.size)
}

const longFields = (_: string, value: unknown): unknown =>
  typeof value === 'string' ? shortened(value, LONGEST_FIELD) : value
