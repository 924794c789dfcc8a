import { describe, expect, test } from '@jest/globals'
import { encodeLeader } from '../../fleet/registry/codecs.ts'
import { jobKey, LEADER_KEY } from '../../fleet/registry/keys.ts'
import { about, says } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

function placedSilently(story: FleetStory, unit: string, machine: string): FleetStory {
  story.create(unit).txn([jobKey(unit, 'target'), machine])
  return story.wait(10_000)
}

describe('an engine that tells of nothing is judged by its writes', () => {
  test('where it gives a unit to a lost machine', () => {
    const story = placedSilently(new FleetStory().lose('m1'), 'a.service', 'm1')
    expect(says(story.judged(), 'placed-on-present')).toMatch(/a.service was given to m1/)
  })

  test('where it gives all units to one machine', () => {
    const story = placedSilently(placedSilently(new FleetStory(), 'a.service', 'm1'), 'b.service', 'm1')
    expect(says(story.judged(), 'least-loaded')).toMatch(/b.service went to m1/)
  })

  test('where it leads though it is disabled', () => {
    const story = new FleetStory(3, { m1: { engine: false } })
    story.txn([LEADER_KEY, encodeLeader({ machine: 'm1', version: 1 })])
    expect(says(story.judged(), 'one-leader')).toMatch(/m1 took the lead .* disabled/)
  })

  test('and a target that it writes again is no new placement', () => {
    const story = placedSilently(new FleetStory(), 'a.service', 'm1')
    story.txn([jobKey('a.service', 'target'), 'm1'])
    expect(about(story.judged(), 'placed-on-present')).toEqual({ kind: 'holds', judged: 1 })
  })
})
