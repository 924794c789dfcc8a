// Corrects the times of the store's writes. The observer records a write when its watch reports it, which may be a second late on
// a busy host. A machine would then seem to react to a write before it happened. But nobody can know a revision before it exists.
// So a write happened no later than the first event that mentions its revision or a later one.

import type { Event } from '../../../history/event.ts'
import { isOwn } from '../../../history/own-events.ts'

/** The source of what etcd's v2 store did, which counts its revisions for itself. */
export const V2_SOURCE = 'store-v2'

/** What has arrived, as a history has it. The sort is stable, so events of one source stay in their order. */
export const inOrderOfTime = (events: readonly Event[]): readonly Event[] =>
  withWriteTimes(events).toSorted((a, b) => a.at - b.at)

/** The same events in the same order, with the times of writes corrected. */
export function withWriteTimes(events: readonly Event[]): readonly Event[] {
  const latest = new Map<Event, number>()
  const named = events.filter(namesRevision).toSorted((a, b) => b.revision - a.revision || a.at - b.at)
  const hasV2 = named.some(({ source }) => source === V2_SOURCE)
  for (const ofOneStore of hasV2 ? [named.filter(isOfLock), named.filter((event) => !isOfLock(event))] : [named]) {
    let knownAt = Infinity
    for (const event of ofOneStore) {
      knownAt = Math.min(knownAt, event.at)
      if (isWrite(event)) latest.set(event, knownAt)
    }
  }
  return events.map((event) => {
    const at = latest.get(event)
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
