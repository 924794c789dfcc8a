// The seeded bugs of updates: the server and its policy, the engine, the slots and the boot loader.

import settingsOfImage from './settings-of-image.ts'
import releasesOverwritten from './releases-overwritten.ts'
import promotionRefused from './promotion-refused.ts'
import lostRaceUnanswered from './lost-race-unanswered.ts'
import checksOnce from './checks-once.ts'
import bootOfFirstOffer from './boot-of-first-offer.ts'
import begunForgotten from './begun-forgotten.ts'
import answersUnstored from './answers-unstored.ts'
import onlyWriter from './only-writer.ts'
import failuresUncounted from './failures-uncounted.ts'
import finishedAtFirst from './finished-at-first.ts'
import grantBlocks from './grant-blocks.ts'
import onTopFirst from './on-top-first.ts'
import checksStoredAnew from './checks-stored-anew.ts'
import successesUnlogged from './successes-unlogged.ts'
import unansweredWriteFailed from './unanswered-write-failed.ts'
import unlisted from './unlisted.ts'
import untriedCountsAsFailed from './untried-counts-as-failed.ts'
import waitingTimedOut from './waiting-timed-out.ts'
import installsUnrecorded from './installs-unrecorded.ts'
import jumpsOverFloors from './jumps-over-floors.ts'
import needUnsaid from './need-unsaid.ts'
import firstOfferPassedOver from './first-offer-passed-over.ts'
import firstTryFails from './first-try-fails.ts'
import grantsNeverExpire from './grants-never-expire.ts'
import offersDowngrade from './offers-downgrade.ts'
import orderOfAll from './order-of-all.ts'
import stuckInstance from './stuck-instance.ts'
import stopsWithoutSafeMode from './stops-without-safe-mode.ts'
import fallbackCountsAsDone from './fallback-counts-as-done.ts'
import promotesPastBeta from './promotes-past-beta.ts'
import promotesUnsigned from './promotes-unsigned.ts'
import hashNotChecked from './hash-not-checked.ts'
import triesNotLowered from './tries-not-lowered.ts'
import goodMarkForgotten from './good-mark-forgotten.ts'
import healthNotAsked from './health-not-asked.ts'
import goodSlotOnTrial from './good-slot-on-trial.ts'
import downloadsAtOnce from './downloads-at-once.ts'
import failureToldOnce from './failure-told-once.ts'
import grantedForGood from './granted-for-good.ts'
import refusedPayloadKept from './refused-payload-kept.ts'
import withdrawnPointedAt from './withdrawn-pointed-at.ts'
import noWatchdog from './no-watchdog.ts'
import newestForAll from './newest-for-all.ts'
import countsLag from './counts-lag.ts'
import writesRunningSlot from './writes-running-slot.ts'
import pendingBlocksNewer from './pending-blocks-newer.ts'
import skipsBootFlags from './skips-boot-flags.ts'
import remembersTheDead from './remembers-the-dead.ts'
import retriesBadRelease from './retries-bad-release.ts'
import signatureNotNeeded from './signature-not-needed.ts'
import { type SeededBug, usually } from './seeded-bug.ts'
import { rebootOnceGood } from './written.ts'

const ofUpdates = usually({ pace: 'quick', updates: 'always', withinRuns: 1_000, inDocker: false })

export const seededUpdates: readonly SeededBug[] = [
  ofUpdates({
    platform: offersDowngrade,
    caughtBy: 'no-downgrade',
    seenIn:
      'nebraska and update_engine leave the comparison to each other: a server that offers an older version gets a downgrade',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: stuckInstance,
    caughtBy: 'machines-known',
    seenIn: 'flatcar/nebraska #303, #309',
    atMostSteps: 3,
  }),
  ofUpdates({
    platform: remembersTheDead,
    caughtBy: 'updates-arrive',
    seenIn:
      'eclipse-hawkbit/hawkbit #446, #701: a device that was set up anew was not given again what it had had before',
    withinRuns: 5_000,
    atMostSteps: 7,
  }),
  ofUpdates({
    platform: stopsWithoutSafeMode,
    caughtBy: 'stopped-by-policy',
    seenIn: 'coreroller #6',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: fallbackCountsAsDone,
    caughtBy: 'rollout-honest',
    seenIn: 'coreos/bugs #327',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: promotesPastBeta,
    caughtBy: 'promotion-order',
    seenIn: 'nebraska: promotion is pointing a channel at any package',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: promotesUnsigned,
    caughtBy: 'signed-where-required',
    seenIn: 'omacom/omarchy-pkgs #6: a package without a signature could be promoted',
    atMostSteps: 3,
  }),
  ofUpdates({
    platform: hashNotChecked,
    caughtBy: 'verified-payload',
    seenIn: 'update_engine without a key file accepts every payload',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: signatureNotNeeded,
    caughtBy: 'verified-payload',
    seenIn: 'jetkvm/kvm #1254: where there was no signature, nothing was verified',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: refusedPayloadKept,
    caughtBy: 'payload-fetched-again',
    seenIn:
      'clearlinux/swupd-client #325, munki/munki #968: a file whose hash was wrong stayed, and was refused again and again',
    atMostSteps: 6,
  }),
  ofUpdates({
    platform: downloadsAtOnce,
    caughtBy: 'downloads-back-off',
    seenIn: 'clearlinux/swupd-client #598: whole downloads again and again, over a slow line',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: triesNotLowered,
    caughtBy: 'tries-kept',
    seenIn: 'GRUB gptprio: the try that is not taken',
    atMostSteps: 5,
    inDocker: true,
  }),
  ofUpdates({
    platform: goodMarkForgotten,
    caughtBy: 'good-boot-kept',
    seenIn: 'coreos/bugs #262, #1189, #1601; flatcar #611',
    atMostSteps: 5,
    inDocker: rebootOnceGood, // the smallest ask for a reboot of whoever is next in turn
  }),
  ofUpdates({
    platform: healthNotAsked,
    caughtBy: 'bad-boot-not-kept',
    seenIn: 'a boot that counts as good by its uptime alone',
    atMostSteps: 1,
    inDocker: false,
  }),
  ofUpdates({
    platform: writesRunningSlot,
    caughtBy: 'passive-slot-only',
    seenIn: 'flatcar #40, coreos/bugs #2292',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: pendingBlocksNewer,
    caughtBy: 'updates-arrive',
    seenIn: 'coreos/bugs #1392, flatcar #565',
    atMostSteps: 7,
  }),
  ofUpdates({
    platform: skipsBootFlags,
    caughtBy: 'installed-boots-next',
    seenIn: 'coreos/bugs #1625',
    withinRuns: 5_000,
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: retriesBadRelease,
    caughtBy: 'bad-release-not-retried',
    seenIn: 'flatcar #130, #1924; coreos/zincati #111',
    atMostSteps: 5,
    inDocker: true,
  }),
  ofUpdates({
    platform: newestForAll,
    caughtBy: 'channel-version',
    seenIn: 'electron-userland/electron-builder #3610: a stable release was updated to a beta',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: jumpsOverFloors,
    caughtBy: 'floors-passed',
    seenIn: 'Particular/ServiceControl #1415: an upgrade that left out the release that had to come between',
    atMostSteps: 6,
  }),
  ofUpdates({
    platform: grantedForGood,
    caughtBy: 'withdrawn-not-offered',
    seenIn:
      'nebraska gives a machine what it was granted before without asking the policy (backend/pkg/api/updates.go)',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: failureToldOnce,
    caughtBy: 'failure-heard',
    seenIn:
      'update_engine sends the event of a failure once; nebraska then waits for the machine (flatcar/nebraska #303, #309)',
    atMostSteps: 6,
  }),
  ofUpdates({
    platform: withdrawnPointedAt,
    caughtBy: 'rollout-readable',
    seenIn: 'nebraska has an error for it, ErrBlacklistingChannel: a channel must not point at what it may not offer',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: countsLag,
    caughtBy: 'rollout-rate',
    seenIn: 'rancher/system-upgrade-controller #38, #77',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: goodSlotOnTrial,
    caughtBy: 'no-machine-lost',
    seenIn: 'rauc/rauc #490, #683: power that fails while a machine boots uses up the tries of good slots',
    withinRuns: 5_000,
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: noWatchdog,
    caughtBy: 'machines-come-up',
    seenIn: 'flatcar/Flatcar #1589: stuck in its first boot after an update, until somebody rebooted it',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: needUnsaid,
    caughtBy: 'reboots-at-once',
    seenIn: 'coreos/bugs #697: an update was installed, and the machine did not reboot into it',
    withinRuns: 500,
    atMostSteps: 2,
  }),
  ofUpdates({
    platform: firstTryFails,
    caughtBy: 'updates-succeed',
    seenIn: 'Dasharo/dasharo-issues #1748: an update that failed, and came through at the second try',
    withinRuns: 500,
    atMostSteps: 2,
  }),
  ofUpdates({
    platform: grantsNeverExpire,
    caughtBy: 'denied-with-reason',
    seenIn: 'counters beside what they count, which are raised and never lowered',
    atMostSteps: 6,
  }),
  ofUpdates({
    platform: orderOfAll,
    caughtBy: 'order-kept',
    seenIn: 'elastic/cloud-on-k8s #2393: a master was upgraded before the data nodes that come first',
    atMostSteps: 3,
  }),
  ofUpdates({
    platform: releasesOverwritten,
    caughtBy: 'releases-kept',
    seenIn: 'apache/openwhisk #1815: of two updates at the same time both succeed, and one is not there afterwards',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: promotionRefused,
    caughtBy: 'releases-accepted',
    seenIn: 'npm/npm #4273: a new version was refused, as if it had been published before',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: installsUnrecorded,
    caughtBy: 'events-recorded',
    seenIn: 'a sound update engine on its first trial, whose reboots seemed to have no reason',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: checksOnce,
    caughtBy: 'checks-regularly',
    seenIn: 'flatcar/Flatcar #388: an engine that did not reach its server any more until the machine rebooted',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: begunForgotten,
    caughtBy: 'broken-off-resumed',
    seenIn: 'FactbirdHQ/rustot #5: restarted in the middle of an update, which its server takes to be in progress',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: onlyWriter,
    caughtBy: 'granted-once',
    seenIn: 'nebraska counts and grants in two steps, as if nobody else wrote meanwhile (backend/pkg/api/updates.go)',
    withinRuns: 5_000,
    atMostSteps: 3,
  }),
  ofUpdates({
    platform: answersUnstored,
    caughtBy: 'offers-counted',
    seenIn:
      'a time-out that is taken for success; nebraska answers and counts in steps of their own (backend/pkg/api/updates.go)',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: finishedAtFirst,
    caughtBy: 'finished-means-all',
    seenIn: 'eclipse-hawkbit/hawkbit #735: a rollout was done as soon as it was made, while its one device was off',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: successesUnlogged,
    caughtBy: 'rollout-logged',
    seenIn: 'ansible/awx #10897: what was done did not stand in the activity stream',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: failuresUncounted,
    caughtBy: 'failed-rollout-stopped',
    seenIn: 'banzaicloud/koperator #695: the count of failures was never stored, and its limit never reached',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: lostRaceUnanswered,
    caughtBy: 'checks-answered',
    seenIn: 'flatcar/nebraska #466: a sound request was answered with an internal error',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: onTopFirst,
    caughtBy: 'whole-slots-boot',
    seenIn: 'rauc/rauc #362: slots that are made bootable while they are being written',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: unansweredWriteFailed,
    caughtBy: 'failed-not-booted',
    seenIn: 'a time-out that is taken for a failure, the twin of one that is taken for success',
    withinRuns: 3_000,
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: bootOfFirstOffer,
    caughtBy: 'failures-honest',
    seenIn: 'flatcar/nebraska #371: machines that waited for their reboot were updated well, and counted as failed',
    withinRuns: 5_000,
    atMostSteps: 6,
  }),
  ofUpdates({
    platform: firstOfferPassedOver,
    caughtBy: 'offers-taken',
    seenIn: 'ubports/system-settings #193: with one release downloaded, the next one could not be had',
    withinRuns: 500,
    atMostSteps: 2,
  }),
  ofUpdates({
    platform: grantBlocks,
    caughtBy: 'grant-heard',
    seenIn: 'flatcar/nebraska #76: whoever asked again after a grant was told that its update was in progress',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: waitingTimedOut,
    caughtBy: 'granted-once',
    seenIn: 'flatcar/nebraska #371, #853: machines that waited for their reboot over a weekend counted as failed',
    atMostSteps: 6,
  }),
  ofUpdates({
    platform: unlisted,
    caughtBy: 'machines-known',
    seenIn: 'flatcar/nebraska #340: machines that were up to date did not show',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: checksStoredAnew,
    caughtBy: 'written-once',
    withinRuns: 100,
    seenIn: 'coreos/fleet, agent/unit_state.go: what had not changed was written anew all the time',
    atMostSteps: 1,
  }),
  ofUpdates({
    platform: settingsOfImage,
    caughtBy: 'configured-as-asked',
    withinRuns: 4_000,
    seenIn: 'flatcar/Flatcar #114: machines went by the update.conf of the image, and rebooted though theirs said off',
    atMostSteps: 5,
  }),
  ofUpdates({
    platform: untriedCountsAsFailed,
    caughtBy: 'fallbacks-honest',
    seenIn: 'GRUB gptprio: a slot that was never tried and one that has failed differ in their priority alone',
    atMostSteps: 3,
  }),
]
