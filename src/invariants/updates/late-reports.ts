// Omaha's messages have no order: one that was held up on its way may reach the server after those that followed it.

import type { EventOf, MachineId } from '../../history/event.ts'
import { arrivesAfterMs } from '../../history/late-call.ts'
import type { Status } from '../../updates/rollout/instance.ts'
import { eventsOf } from '../history/kinds.ts'
import { lateCalls } from '../history/late-calls.ts'
import type { View } from '../history/view.ts'
import { instancesOf } from './instances.ts'

const AT_IT: ReadonlySet<Status> = new Set(['Downloading', 'Downloaded', 'Installed'])

/**
 * Whether the server was told between `since` and this answer that the machine is at what it was granted, by a report that may have
 * left before and got no answer. It cannot know that this is about an earlier try.
 */
export function reportCameLate(view: View, since: number, { machine, track, at }: EventOf<'update.checked'>): boolean {
  const lost = eventsOf(view, 'answer.lost').filter((one) => one.machine === machine && one.at <= since)
  if (lost.length === 0) return false
  const until = Math.min(at, Math.max(...lost.map((one) => one.at + arrivesAfterMs(one))) + view.tuning.callTimeoutMs)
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

/**
 * Whether the server may have acted between these times on a request that a fault had held up until its machine had booted again.
 * Omaha names boots and gives them no order, so that is news to any server.
 */
export const heardEarlierBoot = (view: View, machine: MachineId, from: number, until: number): boolean =>
  lateCalls(view, machine, from - view.tuning.callTimeoutMs, until).some(({ sentAt, arrivesAt }) =>
    eventsOf(view, 'boot.started').some((boot) => boot.machine === machine && sentAt < boot.at && boot.at < arrivesAt),
  )
