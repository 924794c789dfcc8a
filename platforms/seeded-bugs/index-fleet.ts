// The seeded bugs of fleet: unit files and placement; what an agent does with its unit manager; sessions, the registry as it
// is known, the lead and the fence; and what systemd, an operator or a broken client says.

import fencedAtOnce from './fenced-at-once.ts'
import fencedWithoutLease from './fenced-without-lease.ts'
import sleepsThroughChanges from './sleeps-through-changes.ts'
import absentMachineIgnored from './absent-machine-ignored.ts'
import balancesUnits from './balances-units.ts'
import claimsFreedEarly from './claims-freed-early.ts'
import claimsOverwritten from './claims-overwritten.ts'
import compactionSkipped from './compaction-skipped.ts'
import conflictOneWay from './conflict-one-way.ts'
import conflictsAsOneGlob from './conflicts-as-one-glob.ts'
import endedStartedAgain from './ended-started-again.ts'
import fileOfKnownUnitIgnored from './file-of-known-unit-ignored.ts'
import firstMachineTakesAll from './first-machine-takes-all.ts'
import garbledUnitVanishes from './garbled-unit-vanishes.ts'
import givenUpAtOnce from './given-up-at-once.ts'
import globalOnce from './global-once.ts'
import goneBeforeStopped from './gone-before-stopped.ts'
import goodBeforeItAnswers from './good-before-it-answers.ts'
import goodBeforeUnits from './good-before-units.ts'
import inactiveGlobalCounts from './inactive-global-counts.ts'
import instancesRefused from './instances-refused.ts'
import deposesEquals from './deposes-equals.ts'
import leadForEver from './lead-for-ever.ts'
import leadsThoughDisabled from './leads-though-disabled.ts'
import leadStolenUnfenced from './lead-stolen-unfenced.ts'
import leaderNotFenced from './leader-not-fenced.ts'
import leavesWithoutAWord from './leaves-without-a-word.ts'
import noFence from './no-fence.ts'
import metadataReplaced from './metadata-replaced.ts'
import notReloaded from './not-reloaded.ts'
import placedOnLost from './placed-on-lost.ts'
import purgesWhenCutOff from './purges-when-cut-off.ts'
import renewsWhileDeaf from './renews-while-deaf.ts'
import replacesMovesReplacer from './replaces-moves-replacer.ts'
import rebootsWithoutStopping from './reboots-without-stopping.ts'
import requirementStopped from './requirement-stopped.ts'
import neededNeverStopped from './needed-never-stopped.ts'
import runAgainAfterCrash from './run-again-after-crash.ts'
import runningSetForgotten from './running-set-forgotten.ts'
import scheduleLeftBehind from './schedule-left-behind.ts'
import sessionWaitedOutTwice from './session-waited-out-twice.ts'
import silentWatchTrusted from './silent-watch-trusted.ts'
import specifierShared from './specifier-shared.ts'
import staleList from './stale-list.ts'
import startChecksOwnConflicts from './start-checks-own-conflicts.ts'
import startErrorSwallowed from './start-error-swallowed.ts'
import startsUnitByUnit from './starts-unit-by-unit.ts'
import startsWhatItKnew from './starts-what-it-knew.ts'
import statesInOneSlot from './states-in-one-slot.ts'
import statesWithoutLease from './states-without-lease.ts'
import submittedOver from './submitted-over.ts'
import templateActivated from './template-activated.ts'
import triesWithoutPause from './tries-without-pause.ts'
import unitHashIgnored from './unit-hash-ignored.ts'
import waitsForOldSession from './waits-for-old-session.ts'
import unreadIsEmpty from './unread-is-empty.ts'
import watchFromNow from './watch-from-now.ts'
import { type SeededBug, usually } from './seeded-bug.ts'
import { garbledOnceUp } from './written.ts'

const ofFleet = usually({ pace: 'quick', updates: 'never', fleet: 'always', withinRuns: 1_000, inDocker: false })

export const seededFleet: readonly SeededBug[] = [
  ofFleet({
    platform: notReloaded,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #1158, #1175, #1206, #1152',
    atMostSteps: 2,
  }),
  ofFleet({
    platform: startsUnitByUnit,
    caughtBy: 'files-before-starts',
    seenIn: 'coreos/fleet #974, #997, #1003',
    atMostSteps: 1,
  }),
  ofFleet({
    platform: requirementStopped,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #1342 (fleet and systemd differ on what was started)',
    withinRuns: 5_000,
    atMostSteps: 2,
  }),
  ofFleet({
    platform: neededNeverStopped,
    caughtBy: 'stopped-though-needed',
    seenIn: 'the opposite of requirement-stopped: what another unit needs is spared, whoever stops it',
    withinRuns: 5_000,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: goodBeforeUnits,
    caughtBy: 'units-back-first',
    seenIn:
      'kured has --lock-release-delay for it: the next node is drained while pods of the last one have yet to start',
    atMostSteps: 4,
  }),
  ofFleet({
    platform: placedOnLost,
    caughtBy: 'placed-on-present',
    seenIn: 'a list of machines that keeps those that are gone until they are given up',
    atMostSteps: 3,
  }),
  ofFleet({
    platform: firstMachineTakesAll,
    caughtBy: 'least-loaded',
    seenIn: 'coreos/fleet #863 (units were counted where they did not run)',
    atMostSteps: 2,
  }),
  ofFleet({
    platform: leavesWithoutAWord,
    caughtBy: 'leaves-in-order',
    seenIn: 'coreos/fleet #149',
    atMostSteps: 1,
  }),
  ofFleet({
    platform: triesWithoutPause,
    caughtBy: 'pauses-between-tries',
    seenIn: 'coreos/fleet #1210',
    atMostSteps: 4,
  }),
  ofFleet({
    platform: specifierShared,
    caughtBy: 'placement-respected',
    seenIn: 'coreos/fleet #1446, #1514',
    withinRuns: 5_000,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: endedStartedAgain,
    caughtBy: 'started-with-reason',
    seenIn: 'coreos/fleet #1135: units that have failed are started again, and load their machines',
    atMostSteps: 1,
  }),
  ofFleet({
    platform: runAgainAfterCrash,
    caughtBy: 'started-with-reason',
    seenIn: 'this reference: a job that outlived a crash of the daemon ran a second time',
    withinRuns: 5_000,
    atMostSteps: 2,
  }),
  ofFleet({
    platform: metadataReplaced,
    caughtBy: 'metadata-kept',
    seenIn: 'atsign-foundation/at_server #1295: an update of metadata dropped the keys that it did not name',
    atMostSteps: 2,
  }),
  ofFleet({
    platform: unitHashIgnored,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #720, #866',
    withinRuns: 5_000,
    atMostSteps: 4,
  }),
  ofFleet({
    platform: conflictsAsOneGlob,
    caughtBy: 'conflicts-respected',
    seenIn: 'coreos/fleet #1245',
    withinRuns: 5_000,
    atMostSteps: 6,
  }),
  ofFleet({
    platform: conflictOneWay,
    caughtBy: 'conflicts-respected',
    seenIn: 'coreos/fleet #202',
    withinRuns: 2_000,
    atMostSteps: 5,
  }),
  ofFleet({
    platform: startChecksOwnConflicts,
    caughtBy: 'conflicts-respected',
    seenIn: 'coreos/fleet #707',
    withinRuns: 5_000,
    atMostSteps: 6,
  }),
  ofFleet({
    platform: inactiveGlobalCounts,
    caughtBy: 'placed-where-possible',
    seenIn: 'coreos/fleet #863',
    withinRuns: 5_000,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: replacesMovesReplacer,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #1572, #1698',
    withinRuns: 5_000,
    atMostSteps: 4,
  }),
  ofFleet({
    platform: absentMachineIgnored,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #500',
    withinRuns: 5_000,
    atMostSteps: 4,
  }),
  ofFleet({
    platform: goneBeforeStopped,
    caughtBy: 'at-most-one-copy',
    seenIn: 'coreos/fleet #1216, #1000',
    withinRuns: 5_000,
    atMostSteps: 8,
  }),
  ofFleet({
    platform: goodBeforeItAnswers,
    caughtBy: 'replicas-available',
    seenIn: 'flatcar/flatcar-linux-update-operator #167: nodes went on while databases were still starting',
    withinRuns: 500,
    atMostSteps: 6,
  }),
  ofFleet({
    platform: runningSetForgotten,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #993',
    withinRuns: 5_000,
    atMostSteps: 6,
  }),
  ofFleet({
    platform: statesInOneSlot,
    caughtBy: 'states-honest',
    seenIn: 'coreos/fleet #722, #638',
    atMostSteps: 3,
  }),
  ofFleet({
    platform: watchFromNow,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #1362, #1363, #408',
    atMostSteps: 8,
  }),
  ofFleet({
    platform: staleList,
    caughtBy: 'known-everywhere',
    seenIn: 'coreos/fleet #1316, #1321',
    withinRuns: 4_000,
    atMostSteps: 4,
  }),
  ofFleet({
    platform: unreadIsEmpty,
    caughtBy: 'lists-honest',
    seenIn: 'coreos/bugs #195',
    atMostSteps: 3,
  }),
  ofFleet({
    platform: noFence,
    caughtBy: 'at-most-one-copy',
    seenIn: 'coreos/fleet #1289, #1361, #1690',
    withinRuns: 4_000,
    atMostSteps: 5,
  }),
  ofFleet({
    platform: givenUpAtOnce,
    caughtBy: 'at-most-one-copy',
    seenIn: 'etcd-io/etcd #15247: a leader that stood still ends leases that others kept alive',
    withinRuns: 10_000,
    atMostSteps: 8,
  }),
  ofFleet({
    platform: claimsFreedEarly,
    caughtBy: 'runs-with-claim',
    seenIn: 'kubernetes/kubernetes #88613, #106884: pods counted as ended while their containers still ran',
    withinRuns: 2_000,
    atMostSteps: 4,
  }),
  ofFleet({
    platform: claimsOverwritten,
    caughtBy: 'at-most-one-copy',
    seenIn: 'coreos/fleet #1690, #722: job-state was a heartbeat that anybody overwrote',
    withinRuns: 4_000,
    atMostSteps: 8,
  }),
  ofFleet({
    platform: leadStolenUnfenced,
    caughtBy: 'one-leader',
    seenIn: 'coreos/fleet #639, #924, #933',
    atMostSteps: 2,
  }),
  ofFleet({
    platform: leaderNotFenced,
    caughtBy: 'one-leader',
    seenIn: 'engine/reconciler.go: no write of a leader says that it still leads (coreos/fleet #639)',
    withinRuns: 5_000,
    atMostSteps: 10,
  }),
  ofFleet({
    platform: leadForEver,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #1692, #1713: over gRPC the lease lasted for eleven days',
    atMostSteps: 3,
  }),
  ofFleet({
    platform: waitsForOldSession,
    caughtBy: 'joins-at-once',
    seenIn: 'coreos/fleet #1561, #1622',
    withinRuns: 4_000,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: statesWithoutLease,
    caughtBy: 'states-honest',
    seenIn: 'coreos/fleet #783, #108',
    atMostSteps: 4,
  }),
  ofFleet({
    platform: purgesWhenCutOff,
    caughtBy: 'not-taken-down',
    seenIn: 'coreos/fleet #708, #711',
    atMostSteps: 4,
  }),
  ofFleet({
    platform: startErrorSwallowed,
    caughtBy: 'fleet-settles',
    seenIn: 'coreos/fleet #998, #1647',
    atMostSteps: 6,
  }),
  ofFleet({
    platform: templateActivated,
    caughtBy: 'no-template-active',
    seenIn: 'coreos/fleet #793, #1236, #1273',
    atMostSteps: 1,
    inDocker: true,
  }),
  ofFleet({
    platform: instancesRefused,
    caughtBy: 'units-accepted',
    seenIn: 'coreos/fleet #1118, #1136',
    atMostSteps: 1,
  }),
  ofFleet({
    platform: garbledUnitVanishes,
    caughtBy: 'unknown-left-alone',
    seenIn: 'coreos/fleet #1169: what could not be read was passed over, and unloaded',
    withinRuns: 4_000,
    atMostSteps: 3,
    inDocker: garbledOnceUp,
  }),
  ofFleet({
    platform: submittedOver,
    caughtBy: 'acknowledged-kept',
    seenIn: 'coreos/fleet #907',
    withinRuns: 5_000,
    atMostSteps: 5,
  }),
  ofFleet({
    platform: rebootsWithoutStopping,
    caughtBy: 'stopped-before-reboot',
    seenIn: 'coreos/bugs #2597: containers were killed by the reboot after an update',
    atMostSteps: 4,
  }),
  ofFleet({
    platform: fileOfKnownUnitIgnored,
    caughtBy: 'asked-file-runs',
    seenIn: 'fleetctl start FILE: a unit of that name is started as it is, with a warning that its file differs',
    atMostSteps: 3,
  }),
  ofFleet({
    platform: scheduleLeftBehind,
    caughtBy: 'destroyed-leaves-nothing',
    seenIn: 'coreos/fleet #1290: files of destroyed units stayed in the registry',
    atMostSteps: 3,
  }),
  ofFleet({
    platform: balancesUnits,
    caughtBy: 'moved-with-reason',
    seenIn:
      'kubernetes-sigs/descheduler evicts what runs well to balance machines; fleet does not (coreos/fleet #943, #1023)',
    withinRuns: 4_000,
    atMostSteps: 8,
  }),
  ofFleet({
    platform: startsWhatItKnew,
    caughtBy: 'no-unit-after-destroy',
    seenIn:
      'hashicorp/nomad #1795: after a reboot a client first starts what it had, and only then hears that it was stopped',
    withinRuns: 5_000,
    atMostSteps: 5,
  }),
  ofFleet({
    platform: sleepsThroughChanges,
    caughtBy: 'units-at-once',
    seenIn: 'coreos/fleet #1090: units stayed dead on a machine that was to run them',
    withinRuns: 500,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: globalOnce,
    caughtBy: 'fleet-settles',
    seenIn: 'hashicorp/nomad #5579, #6960: what is to run on every machine did not start on one that joined later',
    withinRuns: 4_000,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: compactionSkipped,
    caughtBy: 'fleet-settles',
    seenIn: 'cilium/cilium PR #3011: a watch went on after a compaction, and what had happened before that was missed',
    withinRuns: 4_000,
    atMostSteps: 6,
  }),
  ofFleet({
    platform: fencedAtOnce,
    caughtBy: 'outages-ridden-out',
    seenIn: 'coreos/fleet #708: units were stopped as soon as etcd did not answer',
    pace: 'realistic',
    atMostSteps: 2,
  }),
  ofFleet({
    platform: fencedWithoutLease,
    caughtBy: 'outages-ridden-out',
    seenIn:
      'etcd-io/etcd #15247: leases ended that were kept alive, which a holder may take for the end of all its work',
    atMostSteps: 2,
  }),
  ofFleet({
    platform: leadsThoughDisabled,
    caughtBy: 'one-leader',
    seenIn: 'coreos/fleet PR #1263: until then any worker could come to lead',
    atMostSteps: 0,
  }),
  ofFleet({
    platform: deposesEquals,
    caughtBy: 'lead-kept',
    seenIn: 'coreos/fleet #1181: the lead was stolen again and again',
    atMostSteps: 0,
  }),
  ofFleet({
    platform: silentWatchTrusted,
    caughtBy: 'minority-tolerated',
    seenIn: 'etcd-io/etcd #16276: a member with a stalled disk kept its watches, and caches on them grew old',
    withinRuns: 4_000,
    atMostSteps: 3,
  }),
  ofFleet({
    platform: renewsWhileDeaf,
    caughtBy: 'minority-tolerated',
    seenIn: 'cockroachdb/cockroach #92089: behind a one-way partition a node kept its lease, and could not use it',
    withinRuns: 4_000,
    atMostSteps: 2,
  }),
  ofFleet({
    platform: sessionWaitedOutTwice,
    caughtBy: 'failover-in-time',
    seenIn: 'a grace period that is counted from the last sign of life, but begins when the lease has ended',
    atMostSteps: 2,
  }),
]
