import { expect, test } from '@jest/globals'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

const UNLOCK = { do: 'unlock', machine: 'm1' }
const SET_MAX = { do: 'set-max', group: '', max: 2 }

/** m1 is down with its slot. An operator asks, and is answered once this was done. */
function asked(step: object, done: (story: LockStory) => unknown, outcome: 'ok' | 'unknown' = 'ok') {
  const story = new LockStory(3).acquire('m1').begin('m1').off('m1').wait(1_000)
  story.setting = { ...story.setting, steps: [{ when: { at: 0 }, ...step }] } as typeof story.setting
  story.say('conductor', { kind: 'step.applied', step: 1, does: 'the order' })
  done(story)
  story.say('conductor', { kind: 'operator.answered', step: 1, does: 'the order', outcome, detail: '' })
  return story.wait(5_000)
}

const nothing = () => undefined

test.each<[string, LockStory]>([
  ['an unlock that frees nothing', asked(UNLOCK, nothing)],
  ['a limit that is not set', asked(SET_MAX, nothing)],
  ['another limit than was asked for', asked(SET_MAX, (story) => story.setMax(3))],
])('semaphore-consistent is violated by %s', (_, story) =>
  breaks(
    story,
    'semaphore-consistent',
    /^"the order" was answered as done at 00:01\.\d, and the semaphore was ".*m1.*"\.$/,
  ),
)

test.each<[string, LockStory]>([
  ['an unlock that is done', asked(UNLOCK, (story) => story.unlock('m1'))],
  ['one of a machine without a slot', asked({ ...UNLOCK, machine: 'm0' }, nothing)],
  ['a limit that is set, and set again', asked(SET_MAX, (story) => story.setMax(2).setMax(1))],
  ['what may not have been done, as the operator was told', asked(UNLOCK, nothing, 'unknown')],
])('it holds for %s', (_, story) => expect(about(story.judged(), 'semaphore-consistent').kind).toBe('holds'))
