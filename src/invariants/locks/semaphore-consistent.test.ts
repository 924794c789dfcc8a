import { expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

test('a slot that was taken wrongly is laid to its attempt, whether or not that was answered', () => {
  const story = new LockStory(2).acquire('m0').acquireOverMax('m1')
  const answered = about(story.judged(), 'semaphore-consistent')
  expect(answered.kind).toBe('violated')
  story.events.pop()
  expect(about(story.judged(), 'semaphore-consistent')).toEqual(answered)
})
