import { expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

/** m1 is refused once. The lock stays held for so long, and is then free for so long before m1 takes it. */
function verdictOn(heldMs: number, freeMs: number) {
  const story = new LockStory(2).acquire('m0')
  story.tell('m1', { kind: 'lock.busy', group: '', by: 'm1', holders: ['m0'] })
  return about(story.wait(heldMs).release('m0').wait(freeMs).acquire('m1').judged(), 'asks-again')
}

test.each([100, 10_000])('a machine must not sleep on when the lock is freed %i ms after its refusal', (heldMs) => {
  expect(verdictOn(heldMs, 2_500).kind).toBe('holds')
  expect(verdictOn(heldMs, 3_000)).toMatchObject({ violation: { events: [expect.stringMatching(/^m1/), 'store/3'] } })
})

test.each([
  [10_000, 1_900, 'holds'],
  [10_000, 2_500, 'violated'],
  [100, 2_500, 'holds'],
])('one that polls has no new wait when the lock is freed: held for %i ms, free for %i, %s', (heldMs, freeMs, kind) => {
  const story = new LockStory(2).acquire('m0')
  for (const ms of [100, 200]) story.wait(ms).tell('m1', { kind: 'lock.busy', group: '', by: 'm1', holders: ['m0'] })
  expect(about(story.wait(heldMs).release('m0').wait(freeMs).acquire('m1').judged(), 'asks-again').kind).toBe(kind)
})

test.each([
  ['1s', 'holds'],
  ['1h', 'violated'],
])('a daemon need not say that its window has closed: one of %s, %s', (length, kind) => {
  const story = new LockStory(2).acquire('m0')
  const machines = story.setting.topology.machines.map((spec) => ({ ...spec, window: { start: '0:00', length } }))
  story.setting = { ...story.setting, topology: { machines }, startsAt: '2026-01-05T00:00:00Z' }
  story.wait(500).tell('m1', { kind: 'lock.busy', group: '', by: 'm1', holders: ['m0'] })
  expect(about(story.release('m0').wait(60_000).setMax(2).judged(), 'asks-again').kind).toBe(kind)
})
