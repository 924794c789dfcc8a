// Corrects the times of the store's writes. The observer records a write when its watch reports it, which may be a second late on
// a busy host. A machine would then seem to react to a write before it happened. But nobody can know a revision before it exists.
// So a write happened no later than anybody first heard of its revision or a later one: by an event that mentions it, or by the word of
// a client of the store, since most of what a machine does because of a write mentions none.

import type { Event } from '../../../history/event.ts'
import { isOwn } from '../../../history/own-events.ts'

/** The source of what etcd's v2 store did, which counts its revisions for itself. */
export const V2_SOURCE = 'store-v2'

/** Somebody knew of this revision at that instant of the run. */
export interface Seen {
  readonly revision: number
  readonly at: number
}

/** What has arrived, as a history has it. The sort is stable, so events of one source stay in their order. */
export const inOrderOfTime = (events: readonly Event[], seen: readonly Seen[] = []): readonly Event[] =>
  withWriteTimes(events, seen).toSorted((a, b) => a.at - b.at)

/**
 * The same events in the same order, with the times of writes corrected.
 * @param seen by clients of the v3 store
 */
export function withWriteTimes(events: readonly Event[], seen: readonly Seen[] = []): readonly Event[] {
  const latest = new Map<object, number>()
  const named = events.filter(namesRevision)
  const hasV2 = named.some(({ source }) => source === V2_SOURCE)
  const { v2 = [], v3 = [] } = Object.groupBy(named, (event) => (hasV2 && isOfLock(event) ? 'v2' : 'v3'))
  for (const ofOneStore of [v2, [...v3, ...seen]]) {
    let knownAt = Infinity
    for (const word of ofOneStore.toSorted((a, b) => b.revision - a.revision || a.at - b.at)) {
      knownAt = Math.min(knownAt, word.at)
      latest.set(word, knownAt)
    }
  }
  return events.map((event) => {
    const at = isWrite(event) ? latest.get(event) : undefined
    return at === undefined || at === event.at ? event : { ...event, at }
  })
}

/** Where there is a v2 store, the lock is in it, and nothing else. */
const isOfLock = ({ source, kind }: Event): boolean =>
  source === V2_SOURCE || kind.startsWith('lock.') || kind === 'reboot.started'

const isWrite = ({ kind }: Event): boolean => kind === 'store.put' || kind === 'store.deleted'

/**
 * What somebody else's update server was told is numbered for itself: only of that is it known how long it took. What a platform calls
 * a revision in an event of its own may be anything.
 */
const namesRevision = (event: Event): event is Event & { readonly revision: number } =>
  'revision' in event && typeof event.revision === 'number' && !('tookMs' in event) && !isOwn(event)
