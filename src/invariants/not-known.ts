// What no judge could know of a run, so that no reader takes its silence for a promise that held.

import { eventsOf } from './history/kinds.ts'
import type { View } from './history/view.ts'
import { lockHeldThroughBoot } from './locks/lock-held-through-boot.ts'
import { semaphoreConsistent } from './locks/semaphore-consistent.ts'
import { omissionsIn } from './recorded/events-recorded.ts'
import { deniedWithReason } from './updates/denied-with-reason.ts'
import { failedRolloutStopped } from './updates/failed-rollout-stopped.ts'
import { finishedMeansAll } from './updates/finished-means-all.ts'
import { grantedOnce } from './updates/granted-once.ts'
import { machinesKnown } from './updates/machines-known.ts'
import { offersCounted } from './updates/offers-counted.ts'
import { promotionOrder } from './updates/promotion-order.ts'
import { releasesKept } from './updates/releases-kept.ts'
import { rolloutHonest } from './updates/rollout-honest.ts'
import { rolloutLogged } from './updates/rollout-logged.ts'
import { rolloutReadable } from './updates/rollout-readable.ts'
import { signedWhereRequired } from './updates/signed-where-required.ts'
import { stoppedByPolicy } from './updates/stopped-by-policy.ts'

/** They need what the update server keeps, or are about what seatrial itself sees to where the server is somebody else's. */
const OF_OUR_UPDATE_SERVER: readonly string[] = [
  ...[promotionOrder, signedWhereRequired, releasesKept, offersCounted, grantedOnce, machinesKnown, deniedWithReason],
  ...[rolloutHonest, rolloutLogged, rolloutReadable, finishedMeansAll, failedRolloutStopped, stoppedByPolicy],
].map(({ id }) => id)

/** Half a sentence each. */
export function notKnown(view: View): readonly string[] {
  return [...ofTheirLocks(view), ...ofTheirUpdates(view), ...ofOmissions(view)]
}

/** The ids of promises that cannot be judged on this history, whatever it may look like to them. */
export const notJudged = (view: View): ReadonlySet<string> =>
  new Set([
    ...(eventsOf(view, 'updates.on-trial').length > 0 ? OF_OUR_UPDATE_SERVER : []),
    ...omissionsIn(view).flatMap(({ misleads }) => misleads),
  ])

const ofOmissions = (view: View): readonly string[] =>
  omissionsIn(view).map(({ piece, what, misleads }) => {
    const unjudged = misleads.join(', ') || 'what that would show'
    return `the ${piece} records no ${what}, which leaves ${unjudged} unjudged`
  })

function ofTheirLocks(view: View): readonly string[] {
  const [server] = eventsOf(view, 'fleetlock.on-trial')
  if (server === undefined) return []
  const versions = [...view.versions.values()].flat().filter(({ theirs }) => theirs)
  const known = versions.some(({ event }) => event.kind !== 'fleetlock.answered')
    ? `who holds the lock is read from airlock's document in etcd, but not which request made which change of it`
    : `what the FleetLock server (${server.program}) keeps is not known, and who holds the lock is taken from its answers`
  return [`${known}: ${semaphoreConsistent.id} and ${lockHeldThroughBoot.id} are not judged on it`]
}

const ofTheirUpdates = (view: View): readonly string[] =>
  eventsOf(view, 'updates.on-trial')
    .slice(0, 1)
    .map(
      ({ program }) =>
        `what the update server (${program}) keeps is not known, and whom it gives an update is taken from its answers: ${OF_OUR_UPDATE_SERVER.join(', ')} are not judged on it`,
    )
