import { expect, test } from '@jest/globals'
import { viewOf } from '../history/view.ts'
import { lockGoals } from './goals-locks.ts'
import { LockStory } from './lock-story-fixture.ts'

const isMet = (id: string, { setting, events }: LockStory): boolean =>
  lockGoals.find((goal) => goal.id === id)?.met(viewOf(setting, events)) !== undefined

/** m0 has a slot, and has never heard of it. */
function unanswered(): LockStory {
  const story = new LockStory(2).acquire('m0')
  story.events.pop()
  return story
}

test('nobody is writing the lock who has had the answer, or was cut short long ago', () => {
  const losesLeader = (story: LockStory): boolean => {
    story.at-- // at the same time
    story.say('store', { kind: 'store.leader', leader: null, term: 1 })
    return isMet('leader-lost-while-locking', story)
  }
  const stories = [unanswered(), new LockStory(2).acquire('m0'), unanswered().wait(60_000)]
  expect(stories.map(losesLeader)).toEqual([true, false, false])
})

test('what an operator has freed its machine has not given back', () => {
  expect(isMet('late-write-drained', unanswered().release('m0'))).toBe(true)
  expect(isMet('late-write-drained', unanswered().unlock('m0').acquire('m0').release('m0'))).toBe(false)
})
