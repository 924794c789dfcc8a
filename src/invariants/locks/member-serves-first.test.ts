import { expect, test } from '@jest/globals'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

/** Nobody has seen the member of m0 serve when its boot is good. The machine goes off after so long. */
function verdictOn(why: 'reboot' | 'power-cut', ms: number): string {
  const story = new LockStory(2).off('m0')
  story.say('store', { kind: 'store.member', machine: 'm0', health: 'down' })
  return about(story.back('m0').wait(ms).off('m0', why).wait(5_000).judged(), 'member-serves-first').kind
}

test('a member that a fault takes away before anybody could have seen it serve is held against nobody', () =>
  expect(verdictOn('power-cut', 100)).toBe('holds'))

test.each([
  ['power-cut', 2_000],
  ['reboot', 100],
] as const)('that is no excuse for a %s after %i ms', (why, ms) => expect(verdictOn(why, ms)).toBe('violated'))
