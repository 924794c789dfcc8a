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
