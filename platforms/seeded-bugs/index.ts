// The seeded bugs: a new one is a file and a line here. If a hunt does not find one, that is a finding about the hunt.

import approvalReread from './approval-reread.ts'
import datesInUtc from './dates-in-utc.ts'
import dayOfNow from './day-of-now.ts'
import freedLate from './freed-late.ts'
import casLeftOut from './cas-left-out.ts'
import asksOutsideWindow from './asks-outside-window.ts'
import fullAtEqual from './full-at-equal.ts'
import heldOutsideWindow from './held-outside-window.ts'
import goodBeforeMemberServes from './good-before-member-serves.ts'
import heldSlotTrusted from './held-slot-trusted.ts'
import lastSlotUnused from './last-slot-unused.ts'
import lockOfItsOwn from './lock-of-its-own.ts'
import lockWithTtl from './lock-with-ttl.ts'
import noBackOff from './no-back-off.ts'
import midnightWindow from './midnight-window.ts'
import oldGroupForgotten from './old-group-forgotten.ts'
import offForgets from './off-forgets.ts'
import rebootsWhenOff from './reboots-when-off.ts'
import relockFails from './relock-fails.ts'
import windowCheckedOnce from './window-checked-once.ts'
import { seededFleet } from './index-fleet.ts'
import { seededUpdates } from './index-updates.ts'
import { type SeededBug, usually } from './seeded-bug.ts'
import pollsWithoutPause from './polls-without-pause.ts'
import readUnchecked from './read-unchecked.ts'
import rebootsWithoutStore from './reboots-without-store.ts'
import releasedAtStart from './released-at-start.ts'
import setsLimitAtBoot from './sets-limit-at-boot.ts'
import soakInMemory from './soak-in-memory.ts'
import staleRead from './stale-read.ts'
import staleWord from './stale-word.ts'
import uncoordinated from './uncoordinated.ts'
import unlockByStranger from './unlock-by-stranger.ts'
import waitsAlike from './waits-alike.ts'
import waitsEverLonger from './waits-ever-longer.ts'
import waitsForEachOther from './waits-for-each-other.ts'
import { goodLate } from './written.ts'

const ofLocks = usually({ pace: 'quick', updates: 'never', withinRuns: 2_000, inDocker: false })

export const seededBugs: readonly SeededBug[] = [
  ofLocks({
    platform: waitsForEachOther,
    caughtBy: 'comes-up',
    seenIn: 'ordering cycles between units that systemd starts at boot',
    withinRuns: 1,
    atMostSteps: 0,
    inDocker: false, // it would, after a minute of waiting
  }),
  ofLocks({
    platform: casLeftOut,
    caughtBy: 'semaphore-consistent',
    seenIn: 'the etcd v2 client takes index 0 for "no condition" and writes unconditionally',
    atMostSteps: 3,
  }),
  ofLocks({
    platform: readUnchecked,
    caughtBy: 'no-crash',
    seenIn: 'coreos/bugs #64, #1987: locksmithd dereferences nil, and is gone',
    atMostSteps: 3,
  }),
  ofLocks({
    platform: staleRead,
    caughtBy: 'refused-when-full',
    seenIn: 'coreos/locksmith #64, #34: the lock was read without a quorum',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: releasedAtStart,
    caughtBy: 'lock-held-through-boot',
    seenIn: 'coreos/bugs #1782, #257, #861',
    atMostSteps: 1,
    inDocker: goodLate,
  }),
  ofLocks({
    platform: goodBeforeMemberServes,
    caughtBy: 'member-serves-first',
    seenIn:
      'cybozu-go/neco #1365: the next machine reboots, and nobody has looked whether the last one has its etcd back',
    atMostSteps: 2,
  }),
  ofLocks({
    platform: noBackOff,
    caughtBy: 'backs-off',
    seenIn: 'coreos/bugs #836, coreos/locksmith #13',
    atMostSteps: 3,
  }),
  ofLocks({
    platform: pollsWithoutPause,
    caughtBy: 'no-busy-loop',
    seenIn: 'coreos/bugs #836: a loop without a pause while etcd is away, here in another program',
    atMostSteps: 3,
  }),
  ofLocks({
    platform: waitsAlike,
    caughtBy: 'backs-off',
    seenIn: 'hashicorp/consul #9469: who waits for a lock asks every 5 s, and so do all others',
    atMostSteps: 4,
  }),
  ofLocks({
    platform: waitsEverLonger,
    caughtBy: 'asks-again',
    seenIn: 'GameAnalytics/current #6: waits that double without a limit, so that the next try is an hour away',
    withinRuns: 5_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: unlockByStranger,
    caughtBy: 'lock-held-through-boot',
    seenIn: 'poseidon/fleetlock #11, #71',
    atMostSteps: 4,
  }),
  ofLocks({
    platform: uncoordinated,
    caughtBy: 'never-all-rebooting',
    seenIn: "locksmith's default strategy, `reboot`",
    atMostSteps: 2,
    inDocker: true,
  }),
  ofLocks({
    platform: rebootsWithoutStore,
    caughtBy: 'etcd-quorum',
    seenIn: 'poseidon/matchbox #373, coreos/locksmith #73: `best-effort` reboots without the lock while etcd is down',
    atMostSteps: 4,
  }),
  ofLocks({
    platform: staleWord,
    caughtBy: 'reboot-holds-lock',
    seenIn: 'etcd-io/etcd #11456, #11457: a paused owner goes on after it has lost its lock',
    pace: 'realistic',
    withinRuns: 25_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: heldOutsideWindow,
    caughtBy: 'locks-drain',
    seenIn: 'SUSE/rebootmgr #4, kured #792: the lock taken outside of the window, and kept while the reboot is held up',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: asksOutsideWindow,
    caughtBy: 'taken-in-window',
    seenIn: 'SUSE/rebootmgr #4: the lock taken outside of the window, and everybody else kept waiting',
    atMostSteps: 1,
  }),
  ofLocks({
    platform: rebootsWhenOff,
    caughtBy: 'off-means-off',
    seenIn: 'coreos/bugs #161: rebooted after an update, with `reboot-strategy: off`',
    updates: 'always',
    atMostSteps: 2,
  }),
  ofLocks({
    platform: lockOfItsOwn,
    caughtBy: 'reboot-limit',
    seenIn: 'kops #5407: each machine on an etcd of its own',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: lockWithTtl,
    caughtBy: 'lock-held-through-boot',
    seenIn: 'kured with a --lock-ttl shorter than a reboot',
    pace: 'realistic',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: midnightWindow,
    caughtBy: 'reboots-happen',
    seenIn: 'kured #204, #206',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: dayOfNow,
    caughtBy: 'reboot-in-window',
    seenIn: 'kured, pkg/timewindow: the day of now is asked for, and not that on which the window opened',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: datesInUtc,
    caughtBy: 'reboot-in-window',
    seenIn: 'keephq/keep #5184: what people meant as local time was taken for UTC',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: offForgets,
    caughtBy: 'locks-drain',
    seenIn: 'coreos/bugs #1219',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: relockFails,
    caughtBy: 'locks-drain',
    seenIn: 'coreos/locksmith #58',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: heldSlotTrusted,
    caughtBy: 'lock-held-through-boot',
    seenIn: 'a lock that is taken again by only reading it, though a release without an answer may still be made',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: windowCheckedOnce,
    caughtBy: 'reboot-in-window',
    seenIn: 'coreos/bugs #1886, flatcar #407',
    withinRuns: 20_000,
    atMostSteps: 5,
  }),
  ofLocks({
    platform: approvalReread,
    caughtBy: 'reboots-with-reason',
    seenIn: 'coreos/container-linux-update-operator PR #55: after a reboot the agent finds its old leave to reboot',
    withinRuns: 500,
    atMostSteps: 1,
  }),
  ofLocks({
    platform: freedLate,
    caughtBy: 'freed-at-once',
    seenIn: 'flatcar/Flatcar #408: a machine keeps its old slot long after it has booted',
    withinRuns: 500,
    atMostSteps: 4,
  }),
  ofLocks({
    platform: soakInMemory,
    caughtBy: 'soak-kept',
    seenIn: 'keikoproj/upgrade-manager #37: restarted while it waited after one node, it went on with the next',
    withinRuns: 500,
    atMostSteps: 3,
  }),
  ofLocks({
    platform: setsLimitAtBoot,
    caughtBy: 'limit-kept',
    seenIn: 'coreos/bugs #1914: `locksmithctl set-max` in a drop-in of locksmithd, so that each boot sets it anew',
    atMostSteps: 3,
  }),
  ofLocks({
    platform: oldGroupForgotten,
    caughtBy: 'locks-drain',
    seenIn:
      'coreos/locksmith #77: locksmithd knows the group that it is configured with, and none that it was in before',
    updates: 'always',
    atMostSteps: 3,
  }),
  ofLocks({
    platform: fullAtEqual,
    caughtBy: 'reboot-limit',
    seenIn: 'discord/semaphore #6: with more holders than a lowered limit allows, there seemed to be room',
    atMostSteps: 5,
  }),
  ofLocks({
    platform: lastSlotUnused,
    caughtBy: 'refused-when-full',
    seenIn: 'phdeniel/nfs-ganesha #65: a semaphore let in one less than it had room for',
    atMostSteps: 5,
  }),
  ...seededUpdates,
  ...seededFleet,
]
