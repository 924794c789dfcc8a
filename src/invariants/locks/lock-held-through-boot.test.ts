// A slot is held until the boot that it was for is good; what a boot takes itself it may give back before.

import { expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

/** m0 has rebooted with a slot, which an operator has freed meanwhile; its boot is not good yet. */
const starting = () => new LockStory(3).acquire('m0').begin('m0').off('m0').unlock('m0').start('m0', 'a', '1.0.0')

test('a boot that is not good yet gives back what it has taken itself', () => {
  const story = starting().acquire('m0').release('m0').good('m0')
  expect(about(story.judged(), 'lock-held-through-boot')).toEqual({ kind: 'holds', judged: 2 })
})

test('but not once it has begun to reboot with it', () => {
  const story = starting().acquire('m0').begin('m0').release('m0')
  expect(violatedBy(story.judged())).toContain('lock-held-through-boot')
})

/** It has given up on a release, and reboots with the slot that it still has. */
const overtaking = () => new LockStory(3).acquire('m0').releaseInVain('m0', 'unknown').begin('m0').off('m0')

test('a release that was asked for before the reboot may not be made in its middle', () =>
  expect(about(overtaking().releaseArrives('m0').back('m0').judged(), 'lock-held-through-boot')).toMatchObject({
    kind: 'violated',
    violation: { says: expect.stringContaining('while the write was on its way') },
  }))

test('but once the next boot is good', () =>
  expect(about(overtaking().back('m0').releaseArrives('m0').judged(), 'lock-held-through-boot')).toEqual({
    kind: 'holds',
    judged: 1,
  }))

/** A FleetLock server takes and gives back the slots of all boots. */
const ofClient = () => new LockStory(3, 'fleetlock').start('m0', 'a', '1.0.0')
const kindOf = (story: LockStory) => about(story.judged(), 'lock-held-through-boot')?.kind

test('a client of FleetLock may not give its slot back before the next boot is good', () => {
  const rebooted = () => ofClient().good('m0').acquire('m0').begin('m0').off('m0').start('m0', 'a', '1.0.0')
  expect(kindOf(rebooted().release('m0').good('m0'))).toBe('violated')
  expect(kindOf(rebooted().good('m0').release('m0'))).toBe('holds')
})

test('but one that it has not rebooted with', () => {
  const story = ofClient().acquire('m0').begin('m0').off('m0').unlock('m0').start('m0', 'a', '1.0.0')
  expect(kindOf(story.acquire('m0').release('m0').good('m0'))).toBe('holds')
})
