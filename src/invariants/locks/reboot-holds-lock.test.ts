import { expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

const verdictOn = (story: LockStory) => about(story.begin('m0').judged(), 'reboot-holds-lock')
const holding = () => new LockStory(3).acquire('m0')

test('a machine cannot know that an operator has just freed its slot', () => {
  expect(verdictOn(holding().unlock('m0')).kind).toBe('holds')
  expect(verdictOn(holding().unlock('m0').wait(60_000)).kind).toBe('violated')
})

test('a release of its own that was refused has not taken its slot', () => {
  expect(verdictOn(holding().releaseInVain('m0').unlock('m0')).kind).toBe('holds')
})

test('it knows what it has done itself, however short ago', () => {
  expect(verdictOn(holding().release('m0'))).toMatchObject({
    violation: { says: expect.stringContaining('it had given it back itself') },
  })
  expect(verdictOn(holding().release('m0').acquire('m0')).kind).toBe('holds')
})
