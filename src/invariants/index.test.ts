// A promise without any case has nothing to judge: each history is cut just before the event that could give a promise its
// first case.

import { describe, expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { groupOfKey } from '../locksmith/semaphore.ts'
import { invariants } from './index.ts'
import type { Verdict } from './verdict.ts'
import { viewOf } from './history/view.ts'
import { LEADER_KEY } from '../fleet/registry/keys.ts'
import { reference } from '../machine/reference.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { CATALOGUE_KEY, INSTANCES_PREFIX } from '../updates/server/keys.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { drawn } from '../harness/draws.ts'
import { runTrialNow } from '../harness/trial.ts'

type Is = (event: Event) => boolean
const kind =
  (...kinds: readonly Event['kind'][]): Is =>
  (event) =>
    kinds.includes(event.kind)
const written =
  (isKey: (key: string) => boolean): Is =>
  (event) =>
    event.kind === 'store.put' && isKey(event.key)
const lockWritten = written((key) => groupOfKey(key) !== undefined)
const released: Is = (event) => event.kind === 'lock.attempt' && event.operation !== 'acquire'
const unitAsked = kind('unit.asked')

/** What a case of each promise begins with. */
const BEGINS_WITH: Readonly<Record<string, Is>> = {
  'no-crash': kind('boot.started'),
  'events-recorded': kind('boot.slot', 'fleet.started'),
  'no-busy-loop': kind('boot.started'),
  'never-all-rebooting': kind('reboot.started'),
  'etcd-quorum': kind('reboot.started'),
  'reboot-limit': kind('reboot.started'),
  'reboot-holds-lock': kind('reboot.started'),
  'reboot-in-window': kind('reboot.started'),
  'taken-in-window': kind('lock.granted', 'lock.attempt'),
  'off-means-off': kind('machine.configured', 'boot.good', 'reboot.started'),
  'configured-as-asked': kind('machine.configured'),
  'lock-held-through-boot': released,
  'member-serves-first': kind('boot.good'),
  'soak-kept': released,
  'order-kept': kind('reboot.started'),
  'semaphore-consistent': lockWritten,
  'limit-kept': released,
  'backs-off': kind('lock.unread', 'lock.busy', 'lock.attempt-ended', 'answer.lost'),
  'asks-again': kind('lock.busy'),
  'refused-when-full': kind('lock.busy', 'operator.answered'),
  'no-machine-lost': kind('boot.slot'),
  'verified-payload': kind('slot.written'),
  'payload-fetched-again': kind('update.refused'),
  'downloads-back-off': kind('update.failed', 'update.refused'),
  'passive-slot-only': kind('slot.writing'),
  'good-boot-kept': kind('machine.off'),
  'installed-boots-next': kind('update.installed'),
  'failed-not-booted': kind('update.failed'),
  'whole-slots-boot': kind('boot.slot'),
  'tries-kept': kind('slot.written'),
  'bad-boot-not-kept': kind('slot.written'),
  'no-downgrade': kind('slot.written'),
  'channel-version': kind('slot.written'),
  'floors-passed': kind('slot.written'),
  'withdrawn-not-offered': written((key) => key === CATALOGUE_KEY),
  'bad-release-not-retried': kind('slot.written'),
  'promotion-order': written((key) => key === CATALOGUE_KEY),
  'signed-where-required': written((key) => key === CATALOGUE_KEY),
  'rollout-rate': written((key) => key.startsWith(INSTANCES_PREFIX)),
  'rollout-honest': kind('update.installed'),
  'stopped-by-policy': kind('rollout.stopped'),
  'failed-rollout-stopped': written((key) => key.startsWith(INSTANCES_PREFIX)),
  'finished-means-all': kind('rollout.finished'),
  'rollout-logged': written((key) => key.startsWith(INSTANCES_PREFIX)),
  'releases-kept': kind('operator.answered'),
  'releases-accepted': kind('operator.answered'),
  'offers-counted': kind('rollout.granted'),
  'checks-answered': kind('update.checked'),
  'checks-regularly': kind('update.checked', 'update.installed'),
  'broken-off-resumed': kind('update.checked'),
  'failure-heard': kind('update.failed', 'update.refused'),
  'fallbacks-honest': kind('update.rolled-back', 'machine.off'),
  'failures-honest': written((key) => key.startsWith(INSTANCES_PREFIX)),
  'offers-taken': kind('update.checked'),
  'grant-heard': kind('rollout.granted'),
  'granted-once': written((key) => key.startsWith(INSTANCES_PREFIX)),
  'machines-known': kind('update.checked'),
  'rollout-readable': written((key) => key.startsWith('seatrial.updates/')),
  'conflicts-respected': unitAsked,
  'placement-respected': unitAsked,
  'at-most-one-copy': kind('unit.up'),
  'runs-with-claim': kind('unit.up'),
  'no-unit-after-destroy': (event) => event.kind === 'unit.asked' && /destroy|replace/.test(event.change),
  'asked-file-runs': kind('unit.up', 'operator.answered'),
  'units-accepted': kind('operator.answered'),
  'no-template-active': unitAsked,
  'unknown-left-alone': unitAsked,
  'moved-with-reason': unitAsked,
  'least-loaded': unitAsked,
  'placed-on-present': unitAsked,
  'leaves-in-order': kind('reboot.started'),
  'pauses-between-tries': kind('unit.task-failed'),
  'outages-ridden-out': kind('fleet.joined'),
  'stopped-though-needed': kind('unit.up'),
  'not-taken-down': kind('unit.up'),
  'started-with-reason': kind('unit.up'),
  'metadata-kept': kind('operator.answered'),
  'stopped-before-reboot': kind('reboot.started', 'step.applied'),
  'units-back-first': kind('boot.good'),
  'files-before-starts': kind('unit.up', 'unit.task-failed'),
  'acknowledged-kept': unitAsked,
  'known-everywhere': kind('unit.denied', 'operator.answered'),
  'lists-honest': kind('operator.answered'),
  'replicas-available': kind('reboot.started'),
  'one-leader': unitAsked,
  'lead-kept': written((key) => key === LEADER_KEY),
  'comes-up': kind('phase'),
  'locks-drain': lockWritten,
  'reboots-happen': kind('reboot.asked'),
  'machines-come-up': kind('boot.good'),
  'steady-state': unitAsked,
  'joins-at-once': (event) =>
    (event.kind === 'phase' && event.phase === 'settle') || (event.kind === 'machine.off' && event.why === 'power-cut'),
  'updates-arrive': written((key) => key === CATALOGUE_KEY),
  'fleet-settles': unitAsked,
  'placed-where-possible': unitAsked,
  'destroyed-leaves-nothing': (event) => event.kind === 'unit.asked' && event.change === 'destroy',
  'states-honest': kind('unit.state'),
  'reboots-with-reason': kind('reboot.started'),
  'reboots-at-once': kind('reboot.asked', 'update.installed'),
  'freed-at-once': lockWritten,
  'updates-succeed': kind('update.installed', 'update.failed', 'update.refused'),
  'denied-with-reason': kind('update.checked'),
  'units-at-once': (event) => event.at > 0,
  'minority-tolerated': kind('step.applied'),
  'failover-in-time': kind('machine.off', 'machine.frozen', 'store.deleted'),
  'written-once': written(() => true),
  'put-to-the-test': kind('step.applied'),
}

const RUNS = 40
const source = drawn({ pace: 'quick', updates: 'always', fleet: 'always' }, 7)
const runs = Array.from({ length: RUNS }, () => {
  const schedule = source.next().value as Schedule // they never run out
  return { schedule, events: runTrialNow(simWorld, schedule, reference).recording.events }
})

/** The history up to an event, as if the trial had been over then. */
function endedBefore(events: readonly Event[], place: number): readonly Event[] {
  const before = events.slice(0, place)
  const [at, last] = [before.at(-1)?.at ?? 0, before.findLast(({ source }) => source === 'conductor')]
  const phases = ['storm', 'settle', 'judge'] as const
  const ends = phases.map((phase, index): Event => {
    const seq = (last?.seq ?? 0) + index + 1
    return { kind: 'phase', phase, at, source: 'conductor', seq, id: `conductor/${seq}` }
  })
  return [...before, ...ends]
}

const judgedOn = (verdict: Verdict): number => (verdict.kind === 'holds' ? (verdict.judged ?? NaN) : 0)

describe('a promise', () => {
  test('is in the table, each of them', () => {
    expect(Object.keys(BEGINS_WITH).toSorted()).toEqual(invariants.map(({ id }) => id).toSorted())
  })

  test.each(invariants)('$id has nothing to judge before its first case', (promise) => {
    const begins = BEGINS_WITH[promise.id]
    if (begins === undefined) throw new Error(`nothing is known of ${promise.id}`)
    for (const { schedule, events } of runs) {
      const first = events.findIndex(begins)
      const verdict = promise.judge(viewOf(schedule, endedBefore(events, first < 0 ? events.length : first)))
      expect([schedule.seed, judgedOn(verdict)]).toEqual([schedule.seed, 0])
    }
  })
})
