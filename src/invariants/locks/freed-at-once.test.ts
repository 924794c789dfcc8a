import { expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

const rebooted = () => new LockStory(3).acquire('m0').begin('m0').off('m0').back('m0')
const verdictOn = (story: LockStory) => about(story.judged(), 'freed-at-once')

test('a slot is judged though the run ends as soon as it is given back', () => {
  expect(verdictOn(rebooted().release('m0'))).toEqual({ kind: 'holds', judged: 1 })
  expect(verdictOn(rebooted().wait(5_000).release('m0')).kind).toBe('violated')
})

test('the reboot of the machine that was kept waiting is no excuse', () => {
  const story = rebooted().wait(5_000).release('m0').acquire('m1').begin('m1').wait(60_000).off('m1')
  expect(verdictOn(story).kind).toBe('violated')
})

test('a disturbance before the slot was due is one', () => {
  const story = rebooted().wait(2_000).freeze('m0').wait(3_000).thaw('m0').release('m0')
  expect(verdictOn(story)).toEqual({ kind: 'holds', judged: 0 })
})

test('the write that freed it is cited, which need not be that of its machine', () => {
  const story = rebooted().wait(60_000).unlock('m0')
  const freed = story.events.findLast(({ kind }) => kind === 'store.put')
  expect(verdictOn(story)).toMatchObject({
    violation: {
      says: expect.stringContaining('kept its slot until 01:00.0'),
      events: expect.arrayContaining([freed?.id]),
    },
  })
})
