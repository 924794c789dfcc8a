import { FRESH, type Semaphore } from '../../locksmith/semaphore.ts'
import { timelinesBy } from '../history/timelines.ts'
import type { View } from '../history/view.ts'

const versionsOf = timelinesBy(
  (view) => view.versions,
  ({ event }) => event.at,
)

/** What a group's lock said at any moment between two instants, the earliest first. Undefined: nobody could read it. */
export function semaphoresDuring(
  view: View,
  group: string,
  from: number,
  until: number,
): readonly (Semaphore | undefined)[] {
  const versions = versionsOf(view, group)
  const before = versions.lastUntil(from)
  const later = Array.from(versions.between(from, until), ({ semaphore }) => semaphore)
  return [before === undefined ? FRESH : before.semaphore, ...later]
}
