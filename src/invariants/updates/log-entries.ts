// What the update server wrote to the logs of its rollouts.

import { ACTIVITY_PREFIX } from '../../updates/server/keys.ts'
import { memoised } from '../history/memo.ts'
import type { View, Write } from '../history/view.ts'

/** One that nobody can read tells of nothing. */
export interface Entry {
  readonly event: Write
  readonly kind?: string
  readonly machine?: string
  readonly version?: string | null
}

/** By revision. */
export const entriesOf = memoised((view: View): ReadonlyMap<number, readonly Entry[]> => {
  const entries = view.writes.flatMap((event) =>
    event.kind === 'store.put' && event.key.startsWith(ACTIVITY_PREFIX) ? { ...fieldsOf(event.value), event } : [],
  )
  return Map.groupBy(entries, ({ event }) => event.revision)
})

export const entriesAt = (view: View, revision: number): readonly Entry[] => entriesOf(view).get(revision) ?? []

function fieldsOf(document: string): Omit<Entry, 'event'> {
  try {
    return Object(JSON.parse(document))
  } catch {
    return {}
  }
}
