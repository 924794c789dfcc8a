// Every invariant can fail: each is shown a history that was tampered with in one place.

import { describe, expect, test } from '@jest/globals'
import type { Event, EventOf } from '../history/event.ts'
import { judge, violatedBy } from './judge.ts'
import { drop, events, first, renumber, schedule, type Tamper, unmoved, verdicts } from './tampered-fixture.ts'

/** A machine that asked so many times at once, and was answered at last. */
const asksInVain = (times: number, granted: EventOf<'lock.granted'>): readonly Event[] => {
  const { id, at, source, group, holder: by } = granted
  const unread: Event = { id, at, source, seq: 0, kind: 'lock.unread', group, by, reason: 'unreachable' }
  return [...Array<Event>(times).fill(unread), granted]
}

describe('judge', () => {
  test('finds nothing wrong with a sound history', () => {
    const { verdict, assumptions } = judge(schedule, events)
    expect(assumptions.filter((assumption) => assumption.broken)).toEqual([])
    expect(verdict).toBe('holds')
  })

  test.each<[string, string, Tamper]>([
    [
      'no-crash',
      'a program that threw',
      (event) =>
        event.kind === 'reboot.started'
          ? [event, { ...event, kind: 'program.crashed', program: 'agent', stack: 'TypeError: no\n    at agent.ts:1' }]
          : [event],
    ],
    [
      'etcd-quorum',
      'two machines in a reboot',
      (event) => (event.kind === 'boot.good' && event.boot === 2 ? [] : [event]),
    ],
    [
      'reboot-limit',
      'two machines in a reboot, limit 1',
      (event) => (event.kind === 'boot.good' && event.boot === 2 ? [] : [event]),
    ],
    [
      'reboot-holds-lock',
      'a reboot on the word of a revision in which the machine holds nothing',
      (event) => (event.kind === 'reboot.started' ? [{ ...event, revision: 1 }] : [event]),
    ],
    [
      'reboot-holds-lock',
      "a reboot on nobody's word",
      (event) => (event.kind === 'reboot.started' ? [{ ...event, revision: null }] : [event]),
    ],
    [
      'lock-held-through-boot',
      'a release in a boot that was never good',
      drop((event) => event.kind === 'boot.good' && event.boot === 2),
    ],
    [
      'lock-held-through-boot',
      'a release by another machine',
      (event) => (event.kind === 'lock.attempt' && event.operation === 'release' ? [{ ...event, by: 'm2' }] : [event]),
    ],
    [
      'lock-held-through-boot',
      'a release once the next reboot has begun',
      (event) =>
        event.kind === 'lock.attempt' && event.operation === 'release'
          ? [{ ...event, kind: 'reboot.started', machine: event.holder, strategy: 'reboot', revision: null }, event]
          : [event],
    ],
    [
      'off-means-off',
      'a reboot after the strategy was turned off',
      (event) =>
        event.kind === 'reboot.started'
          ? [{ ...event, kind: 'machine.configured', channel: null, strategy: 'off', window: null }, event]
          : [event],
    ],
    [
      'semaphore-consistent',
      'a document that does not add up',
      (event) =>
        event.kind === 'store.put' ? [{ ...event, value: event.value.replace('"max":1', '"max":2') }] : [event],
    ],
    [
      'semaphore-consistent',
      'a change that nobody asked for',
      drop((event) => event.kind === 'lock.attempt' && event.operation === 'acquire'),
    ],
    [
      'semaphore-consistent',
      'an acknowledged change that the store never had',
      drop((event) => event.kind === 'store.put' && event.revision === 2),
    ],
    [
      'never-all-rebooting',
      'a third machine that reboots while two do',
      (event) =>
        event.kind === 'boot.good' && event.boot === 2
          ? []
          : event.id === first('quiet').id
            ? [{ ...event, kind: 'reboot.started', machine: 'm2', group: '', strategy: 'reboot', revision: null }]
            : [event],
    ],
    [
      'backs-off',
      'a machine that is not answered, and asks again at once',
      (event) => (event.kind === 'lock.granted' && event.holder === 'm0' ? asksInVain(22, event) : [event]),
    ],
  ])('%s is violated by %s', (invariant, _, tamper) => {
    const judgement = verdicts(tamper)
    expect(violatedBy(judgement)).toContain(invariant)
    const { verdict } = judgement.invariants.find(({ id }) => id === invariant)!
    if (verdict.kind !== 'violated') throw new Error(verdict.kind)
    const known = new Set(events.map(({ id }) => id))
    expect(verdict.violation.events.filter((id) => !known.has(id))).toEqual([])
    expect(verdict.violation.says).toMatch(/^[A-Z0-9m].*\.$/)
  })

  test('locks-drain is violated by a healthy machine that holds a slot for as long as settling may take', () => {
    const held = drop((event) => event.kind === 'quiet' || (event.kind === 'store.put' && event.revision > 2))
    const long = (event: Event): readonly Event[] =>
      event.kind === 'phase' && event.phase === 'judge'
        ? [{ ...event, at: event.at + schedule.tuning.settleMs }]
        : [event]
    const drained = renumber(events.flatMap(held).flatMap(long))
    expect(violatedBy(judge(schedule, drained))).toContain('locks-drain')
    // but not by one that is still to soak
    const soakMs = 2 * schedule.tuning.settleMs
    const machines = schedule.topology.machines.map((machine) => ({ ...machine, soakMs }))
    expect(violatedBy(judge({ ...schedule, topology: { machines } }, drained))).not.toContain('locks-drain')
  })

  test('reboot-in-window and taken-in-window are violated while the window is closed', () => {
    const window = { start: '12:00', length: '1h' }
    const machines = schedule.topology.machines.map((machine) => ({ ...machine, window }))
    const closed = judge({ ...schedule, topology: { machines } }, events)
    expect(violatedBy(closed)).toEqual(['reboot-in-window', 'taken-in-window'])
    const dates = schedule.topology.machines.map((machine) => ({ ...machine, blackout: ['2026-01-05'] }))
    expect(violatedBy(judge({ ...schedule, topology: { machines: dates } }, events))).toEqual(violatedBy(closed))
    const noon = { ...schedule, topology: { machines }, startsAt: '2026-03-29T14:30:00+02:00' }
    expect(judge(noon, events).verdict).toBe('holds')
  })

  test('soak-kept is violated by a machine that gives its slot back as soon as it has booted well', () => {
    const machines = schedule.topology.machines.map((machine) => ({ ...machine, soakMs: 60_000 }))
    expect(violatedBy(judge({ ...schedule, topology: { machines } }, events))).toEqual(['soak-kept'])
    const briefly = machines.map((machine) => ({ ...machine, soakMs: 1 }))
    expect(judge({ ...schedule, topology: { machines: briefly } }, events).verdict).toBe('holds')
  })

  test('reboots-happen is violated by a healthy machine that was asked and never did', () =>
    expect(violatedBy(verdicts(unmoved))).toEqual(['reboots-happen']))

  test('reboots-happen promises nothing while the window is closed', () => {
    const window = { start: '12:00', length: '1h' }
    const machines = schedule.topology.machines.map((machine) => ({ ...machine, window }))
    const judgement = judge({ ...schedule, topology: { machines } }, renumber(events.flatMap(unmoved)))
    expect(violatedBy(judgement)).toEqual(['reboot-in-window', 'taken-in-window'])
  })

  test('comes-up is violated by a machine that had not booted well before the storm', () => {
    const { id } = first('boot.good')
    const without = renumber(events.filter((event) => event.id !== id))
    expect(violatedBy(judge(schedule, without))).toEqual(['comes-up'])
  })

  test('locks-drain is undecided when the run ends before the cluster has had its time', () => {
    const cut = verdicts(drop((event) => event.kind === 'phase' && event.phase === 'judge'))
    expect(cut.invariants.find(({ id }) => id === 'locks-drain')?.verdict.kind).toBe('undecided')
    expect(cut.verdict).toBe('undecided')
  })
})
