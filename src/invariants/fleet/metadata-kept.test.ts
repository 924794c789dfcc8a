import { expect, test } from '@jest/globals'
import { metadataKey } from '../../fleet/registry/keys.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

/** m1 is in zone a. An operator asks for another value, and is answered once the platform has done this. */
function asked(value: string | null, done: (story: FleetStory) => unknown, outcome: 'ok' | 'unknown' = 'ok') {
  const story = new FleetStory(3, { m1: { metadata: { zone: 'a' } } }).wait(1_000)
  const step = { when: { at: 0 }, do: 'set-metadata', machine: 'm1', key: 'zone', value }
  story.setting = { ...story.setting, steps: [step] } as typeof story.setting
  story.say('conductor', { kind: 'step.applied', step: 1, does: 'set' })
  done(story)
  story.say('conductor', { kind: 'operator.answered', step: 1, does: 'set', outcome, detail: '204' })
  return story.wait(5_000)
}

const nothing = () => undefined
const moved = () => asked('b', (story) => story.metadata('m1', 'zone', 'b'))

function changedTwo(story: FleetStory): FleetStory {
  story.txn([metadataKey('m1', 'zone'), 'c'], [metadataKey('m1', 'rack'), '1'])
  return story
}

function dropped(story: FleetStory): FleetStory {
  story.txn([metadataKey('m1', 'zone'), undefined])
  return story
}

test.each<[string, FleetStory, string]>([
  ['is never made', asked('b', nothing), '"b"'],
  ['takes nothing away', asked(null, nothing), 'none'],
  ['is lost later', dropped(moved()), '"b"'],
])('metadata-kept is violated by a change that %s', (_, story, value) =>
  breaks(
    story,
    'metadata-kept',
    new RegExp(
      `^The metadata zone of m1 was to be ${value} from 00:01\\.\\d on, and the registry had "a" afterwards\\.$`,
    ),
  ),
)

test('and by one that nobody has asked for', () =>
  breaks(moved().metadata('m1', 'zone', 'c'), 'metadata-kept', /set to "c" at .*an operator had set it to "b"/))

test.each<[string, FleetStory, number]>([
  ['is made', moved(), 1],
  ['takes the key away', asked(null, (story) => story.metadata('m1', 'zone', '')), 1],
  ['is undone by a request for several keys, which is no step', changedTwo(moved()), 1],
  ['is written once more', moved().metadata('m1', 'zone', 'b'), 1],
  ['comes late, as the operator was told it may', asked('b', nothing, 'unknown').metadata('m1', 'zone', 'b'), 0],
  ['outlasts its machine', moved().expire('m1').wait(5_000).join('m1'), 1],
  ['may not have been made, as the operator was told', asked('b', nothing, 'unknown'), 0],
])('it holds for one that %s', (_, story, judged) =>
  expect(about(story.judged(), 'metadata-kept')).toEqual({ kind: 'holds', judged }),
)
