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

// in containers the machines' last words arrive while the run is being ended
test('a boot that is good only after the end has had no time to give its slot back', () => {
  const story = new LockStory(2).acquire('m0').begin('m0').off('m0').phase('heal').phase('settle').phase('judge')
  expect(about(story.back('m0').judged(), 'locks-drain')).toMatchObject({
    why: expect.stringMatching(/, but had only 0 ms to give it back$/),
  })
})
