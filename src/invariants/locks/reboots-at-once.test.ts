import { expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

const asked = (story: LockStory) => {
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  return violatedBy(story.wait(60_000).setMax(2).judged())
}
const rebooted = () => new LockStory(2).acquire('m0').begin('m0').off('m0').back('m0').wait(60_000)

test('a machine is to begin at once, but not while it is still at giving back the slot of its last reboot', () => {
  expect(asked(rebooted().release('m0'))).toContain('reboots-at-once')
  expect(asked(rebooted())).not.toContain('reboots-at-once')
})

/** m0 is asked at once, and its window opens a minute after the run began. */
function waiting(length = '1h'): LockStory {
  const story = new LockStory(2)
  const machines = story.setting.topology.machines.map((spec) => ({ ...spec, window: { start: '0:01', length } }))
  story.setting = { ...story.setting, topology: { machines }, startsAt: '2026-01-05T00:00:00Z' }
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  return story
}
const verdictOn = (story: LockStory) => about(story.wait(60_000).setMax(2).judged(), 'reboots-at-once')

test('with a window the time counts from when that opens', () => {
  expect(verdictOn(waiting().wait(60_000).acquire('m0').begin('m0'))).toEqual({ kind: 'holds', judged: 1 })
  expect(verdictOn(waiting().wait(90_000).acquire('m0').begin('m0')).kind).toBe('violated')
})

test('a window that closes before an attempt is over asks for nothing', () => {
  expect(verdictOn(waiting('1s').wait(90_000)).kind).toBe('holds')
})

test('nor does one by a clock that is wrong, until the machine has had time to notice that it is right again', () => {
  const wrongFor = (ms: number): LockStory => {
    const story = waiting()
    story.say('world', { kind: 'machine.clock', machine: 'm0', skewMs: -30_000 })
    story.wait(ms).say('world', { kind: 'machine.clock', machine: 'm0', skewMs: 0 })
    return story
  }
  const rebootingAfter = (ms: number, story: LockStory) => verdictOn(story.wait(ms).acquire('m0').begin('m0')).kind
  expect(rebootingAfter(5_000, wrongFor(80_000))).toBe('holds')
  expect(rebootingAfter(10_000, wrongFor(80_000))).toBe('violated')
  expect(rebootingAfter(90_000, wrongFor(1_000))).toBe('violated')
})

test('nor does a machine have to begin at once that had a window for a moment', () => {
  const story = new LockStory(2)
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  for (const window of [{ start: '12:34', length: '1s' }, null]) {
    story
      .wait(1)
      .tell('m0', { kind: 'machine.configured', machine: 'm0', channel: null, strategy: 'etcd-lock', window })
  }
  expect(verdictOn(story).kind).toBe('holds')
})

test('a machine soaks with the slot that it booted with, and not without one', () => {
  const soaking = (story: LockStory) => {
    const machines = story.setting.topology.machines.map((spec) => ({ ...spec, soakMs: 600_000 }))
    story.setting = { ...story.setting, topology: { machines } }
    return story
  }
  const afterPowerCut = soaking(new LockStory(2)).off('m0', 'power-cut').back('m0').wait(60_000)
  expect(asked(afterPowerCut)).toContain('reboots-at-once')
  expect(asked(soaking(rebooted().release('m0')))).not.toContain('reboots-at-once')
})

test('a need that was met counts, however soon the run ends', () => {
  const story = new LockStory(2)
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  expect(about(story.judged(), 'reboots-at-once')).toEqual({ kind: 'holds', judged: 0 })
  expect(about(story.acquire('m0').begin('m0').judged(), 'reboots-at-once')).toEqual({ kind: 'holds', judged: 1 })
})

test('it does not call a lock free whose slot the machine has taken', () => {
  const story = new LockStory(2)
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  expect(verdictOn(story.acquire('m0'))).toMatchObject({
    violation: { says: expect.stringContaining('though it held a slot and nothing') },
  })
})

/** m0 is asked while a machine reboots, and two slots of three are free. */
function beside(story = new LockStory(2)): LockStory {
  story.wait(10_000).setMax(3).acquire('m1').begin('m1').off('m1')
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  return story
}

test('the reboot of a worker is no reason to leave a slot unused', () =>
  expect(verdictOn(beside()).kind).toBe('violated'))

test('that of an etcd member is one', () => {
  const story = beside()
  const machines = story.setting.topology.machines.map((spec) => ({ ...spec, roles: ['etcd' as const] }))
  story.setting = { ...story.setting, topology: { machines } }
  expect(verdictOn(story).kind).toBe('holds')
})

test('who loses a race against those that reboot may back off', () => {
  const story = beside()
  story.tell('m0', {
    kind: 'lock.attempt',
    attempt: 9,
    group: '',
    by: 'm0',
    base: 1,
    operation: 'acquire',
    holder: 'm0',
  })
  story.tell('m0', { kind: 'lock.attempt-ended', attempt: 9, outcome: 'conflict' })
  expect(verdictOn(story).kind).toBe('holds')
})

test("only somebody else's FleetLock server may have reasons of its own while a machine reboots", () => {
  const story = beside(new LockStory(2, 'fleetlock'))
  const machines = story.setting.topology.machines.map((spec) => ({ ...spec, group: 'default' }))
  story.setting = { ...story.setting, topology: { machines } }
  expect(verdictOn(story).kind).toBe('violated')
  story.setMax(3).say(`${FLEETLOCK_HOST}.1`, { kind: 'fleetlock.on-trial', program: './server.py', slots: 3 })
  expect(verdictOn(story).kind).toBe('holds')
})
