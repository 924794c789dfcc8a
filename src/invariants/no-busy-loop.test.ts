import { expect, test } from '@jest/globals'
import type { Fact } from '../history/event.ts'
import { about, breaks, Story } from './updates/update-story-fixture.ts'

const repeated = (withinMs: number): Fact => ({
  ...{ kind: 'call.repeated', machine: 'm0', call: 'range of health' },
  ...{ times: 128, withinMs },
})

function told(story: Story, fact: Fact): Story {
  story.tell('m0', fact)
  return story
}

test('no-busy-loop is violated by a machine that asks the same far more often than any of its times says', () =>
  breaks(
    told(new Story().wait(5_000), repeated(400)),
    'no-busy-loop',
    /^m0 made the same call 128 times within 400 ms until 00:05\.\d: range of health\.$/,
  ))

test('writes that change nothing are no reason', () => {
  const looping = new Story().wait(5_000)
  for (let write = 0; write < 128; write++) looping.put('key', '')
  expect(about(told(looping, repeated(400)).judged(), 'no-busy-loop')).toMatchObject({ kind: 'violated' })
})

test('it holds where as much has happened meanwhile, or the machine waits as it is told to', () => {
  const busy = new Story().wait(5_000)
  for (let write = 0; write < 40; write++) busy.put(`key-${write}`, '')
  for (const story of [told(busy, repeated(400)), told(new Story().wait(10_000), repeated(128 * 40))]) {
    expect(about(story.judged(), 'no-busy-loop')).toMatchObject({ kind: 'holds' })
  }
})
