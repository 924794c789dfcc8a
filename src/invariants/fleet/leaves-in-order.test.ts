import { expect, test } from '@jest/globals'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

const DB = 'db.service'
const goingDown = (): FleetStory =>
  new FleetStory().create(DB).run(DB, 'm0').wait(5_000).acquire('m0').begin('m0').down(DB, 'm0').load(DB, 'm0')

test('leaves-in-order is violated by a machine that is off and has not left', () =>
  breaks(goingDown().off('m0'), 'leaves-in-order', /^m0 was off at 00:05\.\d, and it was in the registry still\.$/))

test('and by one that has left with a claim', () =>
  breaks(goingDown().expire('m0').off('m0'), 'leaves-in-order', /, and it held the claim of db\.service still\.$/))

test('or with the lead', () =>
  breaks(goingDown().unclaim(DB, 'm0').expire('m0').off('m0'), 'leaves-in-order', /its engine had the lead still\.$/))

test.each<[string, FleetStory, number]>([
  ['holds where it has left', goingDown().unclaim(DB, 'm0').yields().expire('m0').off('m0'), 1],
  ['says nothing where another machine was lost meanwhile', goingDown().off('m1', 'power-cut').off('m0'), 0],
  ['says nothing where its power was cut', goingDown().off('m0', 'power-cut'), 0],
])('%s', (_, story, judged) => expect(about(story.judged(), 'leaves-in-order')).toEqual({ kind: 'holds', judged }))
