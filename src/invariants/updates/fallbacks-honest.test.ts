import { expect, test } from '@jest/globals'
import { about, says, Story } from './update-story-fixture.ts'

const ID = 'fallbacks-honest'

/** The release is written, this happens, and the machine runs the old one and says that it fell back. */
function judgedAfter(happens: (story: Story) => unknown) {
  const story = new Story().publish('1.1.0').writing('m0', 'b', '1.1.0').written('m0', 'b', '1.1.0')
  happens(story)
  story.boot('m0', 'a', '1.0.0').tell('m0', { kind: 'update.rolled-back', machine: 'm0', version: '1.1.0' })
  return story.judged()
}

test('it is violated by a fallback from a release that was never started', () => {
  expect(
    says(
      judgedAfter(() => {}),
      ID,
    ),
  ).toMatch(/^m0 said at .* fallen back from 1\.1\.0, which it had written at .* and never booted\.$/)
})

test.each<[string, (story: Story) => unknown]>([
  ['was started', (story) => story.start('m0', 'b', '1.1.0')],
  [
    'may have lost its try to a power cut',
    (story) => story.tell('m0', { kind: 'boot.started', machine: 'm0', boot: 2 }),
  ],
])('it holds for one that %s', (_, happens) => {
  expect(about(judgedAfter(happens), ID)).toEqual({ kind: 'holds', judged: 1 })
})

test.each([
  [1, expect.stringMatching(/ and given 1 of its 3 tries\.$/)],
  [2, expect.stringMatching(/ and given 2 of its 3 tries\.$/)],
  [3, ''],
])('of three tries a release is given %d', (times, sentence) => {
  const judgement = judgedAfter((story) => {
    story.tries(3)
    for (let boot = 0; boot < times; boot++) story.start('m0', 'b', '1.1.0')
  })
  expect(says(judgement, ID)).toEqual(sentence)
})
