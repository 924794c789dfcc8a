// The registry of invariants: a new one is a file, a line here, and a seeded bug that it must catch.

import { acknowledgedKept } from './fleet/acknowledged-kept.ts'
import { askedFileRuns } from './fleet/asked-file-runs.ts'
import { asksAgain } from './locks/asks-again.ts'
import { atMostOneCopy } from './fleet/at-most-one-copy.ts'
import { backsOff } from './locks/backs-off.ts'
import { badReleaseNotRetried } from './updates/bad-release-not-retried.ts'
import { brokenOffResumed } from './updates/broken-off-resumed.ts'
import { channelVersion } from './updates/channel-version.ts'
import { checksAnswered } from './updates/checks-answered.ts'
import { checksRegularly } from './updates/checks-regularly.ts'
import { comesUp } from './comes-up.ts'
import { configuredAsAsked } from './updates/configured-as-asked.ts'
import { conflictsRespected } from './fleet/conflicts-respected.ts'
import { destroyedLeavesNothing } from './fleet/destroyed-leaves-nothing.ts'
import { deniedWithReason } from './updates/denied-with-reason.ts'
import { downloadsBackOff } from './updates/downloads-back-off.ts'
import { etcdQuorum } from './locks/etcd-quorum.ts'
import { eventsRecorded } from './recorded/events-recorded.ts'
import { failedNotBooted } from './updates/failed-not-booted.ts'
import { failedRolloutStopped } from './updates/failed-rollout-stopped.ts'
import { failureHeard } from './updates/failure-heard.ts'
import { failuresHonest } from './updates/failures-honest.ts'
import { fallbacksHonest } from './updates/fallbacks-honest.ts'
import { filesBeforeStarts } from './fleet/files-before-starts.ts'
import { finishedMeansAll } from './updates/finished-means-all.ts'
import { fleetSettles } from './fleet/fleet-settles.ts'
import { floorsPassed } from './updates/floors-passed.ts'
import { freedAtOnce } from './locks/freed-at-once.ts'
import { goodBootKept } from './updates/good-boot-kept.ts'
import { installedBootsNext } from './updates/installed-boots-next.ts'
import type { Invariant } from './invariant.ts'
import { grantHeard } from './updates/grant-heard.ts'
import { grantedOnce } from './updates/granted-once.ts'
import { joinsAtOnce } from './fleet/joins-at-once.ts'
import { knownEverywhere } from './fleet/known-everywhere.ts'
import { listsHonest } from './fleet/lists-honest.ts'
import { lockHeldThroughBoot } from './locks/lock-held-through-boot.ts'
import { limitKept } from './locks/limit-kept.ts'
import { locksDrain } from './locks/locks-drain.ts'
import { leastLoaded } from './fleet/least-loaded.ts'
import { leavesInOrder } from './fleet/leaves-in-order.ts'
import { machinesComeUp } from './machines-come-up.ts'
import { machinesKnown } from './updates/machines-known.ts'
import { metadataKept } from './fleet/metadata-kept.ts'
import { failoverInTime } from './fleet/failover-in-time.ts'
import { minorityTolerated } from './fleet/minority-tolerated.ts'
import { movedWithReason } from './fleet/moved-with-reason.ts'
import { memberServesFirst } from './locks/member-serves-first.ts'
import { neverAllRebooting } from './locks/never-all-rebooting.ts'
import { noBusyLoop } from './no-busy-loop.ts'
import { noCrash } from './no-crash.ts'
import { noDowngrade } from './updates/no-downgrade.ts'
import { noMachineLost } from './updates/no-machine-lost.ts'
import { noTemplateActive } from './fleet/no-template-active.ts'
import { noUnitAfterDestroy } from './fleet/no-unit-after-destroy.ts'
import { stoppedThoughNeeded } from './fleet/stopped-though-needed.ts'
import { notTakenDown } from './fleet/not-taken-down.ts'
import { offersCounted } from './updates/offers-counted.ts'
import { offMeansOff } from './locks/off-means-off.ts'
import { offersTaken } from './updates/offers-taken.ts'
import { leadKept } from './fleet/lead-kept.ts'
import { oneLeader } from './fleet/one-leader.ts'
import { orderKept } from './locks/order-kept.ts'
import { passiveSlotOnly } from './updates/passive-slot-only.ts'
import { outagesRiddenOut } from './fleet/outages-ridden-out.ts'
import { pausesBetweenTries } from './fleet/pauses-between-tries.ts'
import { placedOnPresent } from './fleet/placed-on-present.ts'
import { placedWherePossible } from './fleet/placed-where-possible.ts'
import { payloadFetchedAgain } from './updates/payload-fetched-again.ts'
import { placementRespected } from './fleet/placement-respected.ts'
import { promotionOrder } from './updates/promotion-order.ts'
import { signedWhereRequired } from './updates/signed-where-required.ts'
import { putToTheTest } from './put-to-the-test.ts'
import { rebootHoldsLock } from './locks/reboot-holds-lock.ts'
import { rebootInWindow } from './locks/reboot-in-window.ts'
import { rebootLimit } from './locks/reboot-limit.ts'
import { rebootsAtOnce } from './locks/reboots-at-once.ts'
import { rebootsHappen } from './locks/reboots-happen.ts'
import { rebootsWithReason } from './locks/reboots-with-reason.ts'
import { refusedWhenFull } from './locks/refused-when-full.ts'
import { releasesAccepted } from './updates/releases-accepted.ts'
import { releasesKept } from './updates/releases-kept.ts'
import { replicasAvailable } from './fleet/replicas-available.ts'
import { rolloutHonest } from './updates/rollout-honest.ts'
import { rolloutLogged } from './updates/rollout-logged.ts'
import { rolloutRate } from './updates/rollout-rate.ts'
import { rolloutReadable } from './updates/rollout-readable.ts'
import { runsWithClaim } from './fleet/runs-with-claim.ts'
import { semaphoreConsistent } from './locks/semaphore-consistent.ts'
import { soakKept } from './locks/soak-kept.ts'
import { startedWithReason } from './fleet/started-with-reason.ts'
import { statesHonest } from './fleet/states-honest.ts'
import { steadyState } from './fleet/steady-state.ts'
import { stoppedBeforeReboot } from './fleet/stopped-before-reboot.ts'
import { stoppedByPolicy } from './updates/stopped-by-policy.ts'
import { takenInWindow } from './locks/taken-in-window.ts'
import { badBootNotKept } from './updates/bad-boot-not-kept.ts'
import { triesKept } from './updates/tries-kept.ts'
import { unitsAccepted } from './fleet/units-accepted.ts'
import { unitsBackFirst } from './fleet/units-back-first.ts'
import { unitsAtOnce } from './fleet/units-at-once.ts'
import { unknownLeftAlone } from './fleet/unknown-left-alone.ts'
import { updatesArrive } from './updates/updates-arrive.ts'
import { updatesSucceed } from './updates/updates-succeed.ts'
import { verifiedPayload } from './updates/verified-payload.ts'
import { wholeSlotsBoot } from './updates/whole-slots-boot.ts'
import { withdrawnNotOffered } from './updates/withdrawn-not-offered.ts'
import { writtenOnce } from './written-once.ts'

export const invariants: readonly Invariant[] = [
  noCrash,
  eventsRecorded,
  neverAllRebooting,
  etcdQuorum,
  rebootLimit,
  rebootHoldsLock,
  rebootInWindow,
  takenInWindow,
  offMeansOff,
  configuredAsAsked,
  rebootsWithReason,
  lockHeldThroughBoot,
  memberServesFirst,
  soakKept,
  orderKept,
  semaphoreConsistent,
  limitKept,
  backsOff,
  asksAgain,
  refusedWhenFull,
  noMachineLost,
  verifiedPayload,
  payloadFetchedAgain,
  downloadsBackOff,
  passiveSlotOnly,
  goodBootKept,
  installedBootsNext,
  failedNotBooted,
  wholeSlotsBoot,
  triesKept,
  badBootNotKept,
  noDowngrade,
  channelVersion,
  floorsPassed,
  withdrawnNotOffered,
  badReleaseNotRetried,
  promotionOrder,
  signedWhereRequired,
  releasesKept,
  rolloutRate,
  offersCounted,
  rolloutHonest,
  stoppedByPolicy,
  failedRolloutStopped,
  finishedMeansAll,
  rolloutLogged,
  failureHeard,
  failuresHonest,
  fallbacksHonest,
  offersTaken,
  brokenOffResumed,
  grantHeard,
  grantedOnce,
  machinesKnown,
  rolloutReadable,
  conflictsRespected,
  placementRespected,
  atMostOneCopy,
  runsWithClaim,
  noUnitAfterDestroy,
  askedFileRuns,
  unitsAccepted,
  noTemplateActive,
  unknownLeftAlone,
  movedWithReason,
  placedOnPresent,
  leastLoaded,
  leavesInOrder,
  pausesBetweenTries,
  notTakenDown,
  stoppedThoughNeeded,
  startedWithReason,
  outagesRiddenOut,
  stoppedBeforeReboot,
  unitsBackFirst,
  filesBeforeStarts,
  acknowledgedKept,
  metadataKept,
  knownEverywhere,
  listsHonest,
  replicasAvailable,
  oneLeader,
  leadKept,
  comesUp,
  steadyState,
  locksDrain,
  rebootsHappen,
  machinesComeUp,
  joinsAtOnce,
  updatesArrive,
  fleetSettles,
  placedWherePossible,
  destroyedLeavesNothing,
  statesHonest,
  rebootsAtOnce,
  freedAtOnce,
  updatesSucceed,
  checksRegularly,
  checksAnswered,
  releasesAccepted,
  deniedWithReason,
  unitsAtOnce,
  minorityTolerated,
  failoverInTime,
  writtenOnce,
  noBusyLoop,
  putToTheTest,
]
