import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { breaks } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

describe('refused-when-full', () => {
  const refused = (story: LockStory): LockStory => {
    story.tell('m2', { kind: 'lock.busy', group: '', by: 'm2', holders: ['m0'] })
    return story
  }
  const ofTwo = () => new LockStory(3).setMax(2).acquire('m0')

  test('holds while all slots are taken, and for who has read that a moment ago', () => {
    expect(violatedBy(refused(new LockStory(3).acquire('m0')).judged())).toEqual([])
    expect(violatedBy(refused(ofTwo().acquire('m1')).judged())).toEqual([])
    expect(violatedBy(refused(ofTwo().acquire('m1').release('m1')).judged())).toEqual([])
    const late = ofTwo().acquire('m1').freeze('m2').release('m1').wait(10_000).thaw('m2')
    expect(violatedBy(refused(late).judged())).toEqual([])
  })

  test('is violated by a slot that nobody gets', () => {
    const says =
      /^m2 was told at .* that the lock is taken, and there was a free slot all the time: the semaphore was "max (2, held by m0|1, held by nobody)"\.$/
    breaks(refused(ofTwo().wait(10_000)), 'refused-when-full', says)
    breaks(refused(new LockStory(3).wait(10_000)), 'refused-when-full', says)
  })

  test('a lock that was full a moment ago excuses one refusal, and not the next', () => {
    const once = () => refused(refused(new LockStory(3).acquire('m0')).setMax(2).wait(100))
    expect(violatedBy(once().judged())).toEqual([])
    expect(violatedBy(refused(once().wait(200)).judged())).toEqual(['refused-when-full'])
  })
})
