import { expect, test } from '@jest/globals'
import { LEADER_KEY } from '../../fleet/registry/keys.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

/** m0 has led since the cluster came up, and m1 has just taken over. */
const handedOver = (): FleetStory => new FleetStory().wait(5_000).lead('m1').wait(1_000)

test('lead-kept is violated by engines that take the lead from each other', () =>
  breaks(
    handedOver().lead('m0').lead('m1'),
    'lead-kept',
    /^An engine took the lead 3 times from .* to 00:06\.\d, though/,
  ))

test('and by one that loses it and takes it again', () => {
  const story = handedOver()
  for (let times = 0; times < 2; times++) {
    story.txn([LEADER_KEY, undefined])
    story.lead('m1')
  }
  breaks(story, 'lead-kept', /^An engine took the lead 3 times/)
})

test.each([
  [2_000, 'holds'],
  [6_000, 'violated'],
])('where the lead goes round %d ms after an outage of the store: %s', (afterMs, kind) => {
  const story = handedOver()
  for (const leader of [null, 'm0']) story.say('store', { kind: 'store.leader', leader, term: 2 })
  expect(about(story.wait(afterMs).lead('m0').lead('m1').lead('m2').judged(), 'lead-kept').kind).toBe(kind)
})

test.each<[string, FleetStory, number]>([
  ['where the lead is handed over once', handedOver(), 2],
  ['where a leader writes its name again', handedOver().lead('m1').lead('m1'), 2],
  ['where a machine was lost meanwhile', handedOver().off('m1', 'power-cut').lead('m0').lead('m2'), 4],
])('it holds %s', (_, story, judged) => expect(about(story.judged(), 'lead-kept')).toEqual({ kind: 'holds', judged }))
