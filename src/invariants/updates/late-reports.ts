// Omaha's messages have no order: one that was held up on its way may reach the server after those that followed it.

import type { EventOf } from '../../history/event.ts'
import type { Status } from '../../updates/rollout/instance.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { instancesOf } from './instances.ts'

const AT_IT: ReadonlySet<Status> = new Set(['Downloading', 'Downloaded', 'Installed'])

/**
 * Whether the server was told between `since` and this answer that the machine is at what it was granted, by a report that may have
 * left before and got no answer. It cannot know that this is about an earlier try.
 */
export function reportCameLate(view: View, since: number, { machine, track, at }: EventOf<'update.checked'>): boolean {
  const lost = eventsOf(view, 'answer.lost').findLast((one) => one.machine === machine && one.at <= since)
  if (lost === undefined) return false
  const until = Math.min(at, lost.at + view.tuning.callTimeoutMs)
  return instancesOf(view).some(
    ({ instance, previous, event }) =>
      event.at >= since &&
      event.at <= until &&
      instance?.machine === machine &&
      instance.track === track &&
      previous?.status === 'UpdateGranted' &&
      AT_IT.has(instance.status),
  )
}
