import { expect, test } from '@jest/globals'
import { about, says } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

test('a slot that was taken wrongly is laid to its attempt, whether or not that was answered', () => {
  const story = new LockStory(2).acquire('m0').acquireOverMax('m1')
  const answered = about(story.judged(), 'semaphore-consistent')
  expect(answered.kind).toBe('violated')
  story.events.pop()
  expect(about(story.judged(), 'semaphore-consistent')).toEqual(answered)
})

test('it says once what was written, and what should have been', () => {
  expect(says(new LockStory(2).acquire('m0').acquireOverMax('m1').judged(), 'semaphore-consistent')).toMatch(
    /to "max 1, held by m0, m1" at [\d:.]+, but the acquire by m1 should have written nothing\.$/,
  )
})
