// The events of a history by their kind: one pass, so that nobody who judges a few events goes through all of them.

import type { Event, EventOf, FactKind } from '../../history/event.ts'

export interface Indexed {
  readonly events: readonly Event[]
  readonly byKind: ReadonlyMap<FactKind, Listed>
}

type Places = readonly number[]

interface Listed {
  readonly events: readonly Event[]
  /** Where each of them stands in the history. */
  readonly places: Places
}

export function indexed(events: readonly Event[]): Indexed {
  const counts = new Map<FactKind, number>()
  for (const { kind } of events) counts.set(kind, (counts.get(kind) ?? 0) + 1)
  // as long as they need be from the start: lists that grow leave much behind
  const listings = new Map([...counts].map(([kind, count]) => [kind, new Listing(count)]))
  events.forEach((event, place) => listings.get(event.kind)?.add(event, place))
  return { events, byKind: listings }
}

class Listing implements Listed {
  readonly events: Event[]
  readonly places: number[]
  #length = 0

  constructor(count: number) {
    this.events = Array<Event>(count)
    this.places = Array<number>(count)
  }

  add(event: Event, place: number): void {
    this.events[this.#length] = event
    this.places[this.#length++] = place
  }
}

/** All events of one kind, in the history's order. */
export const eventsOf = <K extends FactKind>({ byKind }: Indexed, kind: K): readonly EventOf<K>[] =>
  (byKind.get(kind)?.events ?? []) as readonly Event[] as readonly EventOf<K>[]

/** All events of several kinds, in the history's order. */
export function eventsAmong<K extends FactKind>({ events, byKind }: Indexed, ...kinds: K[]): readonly EventOf<K>[] {
  const places = kinds.map((kind) => byKind.get(kind)?.places ?? NOWHERE).reduce(merged)
  const among = Array<Event | undefined>(places.length)
  for (let i = 0; i < places.length; i++) among[i] = events[places[i] as number]
  return among as readonly (Event | undefined)[] as readonly EventOf<K>[]
}

const NOWHERE: Places = []

/** Two ascending lists as one. */
function merged(some: Places, others: Places): Places {
  if (some.length === 0 || others.length === 0) return some.length === 0 ? others : some
  const all = Array<number>(some.length + others.length)
  let [next, end] = [0, 0]
  for (const place of others) {
    for (let one = some[next]; one !== undefined && one < place; one = some[++next]) all[end++] = one
    all[end++] = place
  }
  while (next < some.length) all[end++] = some[next++] as number
  return all
}

/** Does any machine of this history have slots? */
export const hasSlots = (history: Indexed): boolean => history.byKind.has('boot.slot')
