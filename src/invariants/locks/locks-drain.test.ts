import { expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

test('a slot that stays is shown with who asked for it and with the good boot, and no fault is made up', () => {
  const story = new LockStory(2).acquire('m0').begin('m0').off('m0').back('m0')
  const events = ['lock.attempt', 'store.put', 'boot.good'].map(
    (kind) => story.events.findLast((event) => event.kind === kind)?.id,
  )
  expect(about(story.settle(), 'locks-drain')).toMatchObject({
    violation: { says: expect.stringMatching(/, after the cluster has had 00:20\.0 to settle\.$/), events },
  })
})
