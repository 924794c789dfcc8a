import { describe, expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

/** The window of m0 closes a second after the run began. */
function closing(strategy?: 'fleetlock'): LockStory {
  const story = new LockStory(3, strategy)
  const machines = story.setting.topology.machines.map((spec) => ({ ...spec, window: { start: '0:00', length: '1s' } }))
  story.setting = { ...story.setting, topology: { machines }, startsAt: '2026-01-05T00:00:00Z' }
  return story
}

const granted = (story: LockStory) => {
  story.acquire('m0')
  story.tell('m0', { kind: 'lock.granted', group: '', holder: 'm0', revision: story.revision })
  return about(story.judged(), 'taken-in-window')
}

test('it reads and then writes: what took two calls may have begun in time, and no more', () => {
  const { callTimeoutMs } = closing().setting.tuning
  expect(granted(closing().wait(1_000 + 2 * callTimeoutMs - 100)).kind).toBe('holds')
  expect(granted(closing().wait(1_000 + 2 * callTimeoutMs + 100)).kind).toBe('violated')
})

test('what a FleetLock server takes for it was asked for a few calls earlier at the most', () => {
  const taken = (story: LockStory) => about(story.acquire('m0').judged(), 'taken-in-window')
  const { callTimeoutMs } = closing().setting.tuning
  expect(taken(closing('fleetlock').wait(1_000 + 7 * callTimeoutMs - 100)).kind).toBe('holds')
  expect(taken(closing('fleetlock').wait(1_000 + 7 * callTimeoutMs + 100)).kind).toBe('violated')
})

test('a machine that stood still since it asked cannot know better', () => {
  const late = closing().freeze('m0').wait(60_000).thaw('m0')
  expect(granted(late).kind).toBe('holds')
  expect(granted(closing().freeze('m1').wait(60_000).thaw('m1')).kind).toBe('violated')
})

test('its own clock counts, also one that was wrong only for a moment since it began', () => {
  const set = (story: LockStory, skewMs: number) => {
    story.say('world', { kind: 'machine.clock', machine: 'm0', skewMs })
    return story.wait(100)
  }
  expect(granted(set(set(closing().wait(60_000), -60_000), 0)).kind).toBe('holds')
  expect(granted(set(set(closing().wait(60_000), 60_000), 0)).kind).toBe('violated')
})

test('so does a window that it was given since it began, even if that has closed too or was taken back', () => {
  const given = (story: LockStory, start: string) => {
    const window = { start, length: '1s' }
    story.tell('m0', { kind: 'machine.configured', machine: 'm0', channel: null, strategy: 'etcd-lock', window })
    return story.wait(200)
  }
  expect(granted(given(closing().wait(60_900), '0:01')).kind).toBe('holds')
  expect(granted(given(given(closing().wait(60_000), '0:01'), '0:02')).kind).toBe('holds')
  expect(granted(given(closing().wait(61_100), '0:01')).kind).toBe('violated')
})

describe('a request that a fault has kept from the FleetLock server', () => {
  const LATE_MS = 60_000
  const lost = (how: object, machine = 'm0') => {
    const story = closing('fleetlock')
    story.tell(machine, { kind: 'answer.lost', machine, call: 'POST /v1/pre-reboot', applied: true, ...how })
    return story
  }
  const taken = (story: LockStory) => about(story.acquire('m0').judged(), 'taken-in-window').kind

  test.each([{ lateMs: LATE_MS }, { applied: false, heldMs: LATE_MS }])('counts from when it was sent: %j', (how) => {
    expect(taken(lost(how).wait(LATE_MS))).toBe('holds')
  })

  test('explains no slot that was taken before it arrived, or long after', () => {
    expect(taken(lost({ lateMs: LATE_MS }).wait(LATE_MS / 2))).toBe('violated')
    expect(taken(lost({ lateMs: LATE_MS / 2 }).wait(LATE_MS))).toBe('violated')
  })

  test('is not that of another machine, nor one whose answer alone was late', () => {
    expect(taken(lost({ lateMs: LATE_MS }, 'm1').wait(LATE_MS))).toBe('violated')
    expect(taken(lost({ heldMs: LATE_MS }).wait(LATE_MS))).toBe('violated')
  })
})
