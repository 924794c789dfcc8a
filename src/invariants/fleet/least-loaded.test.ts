import { describe, expect, test } from '@jest/globals'
import { about, breaks } from '../updates/update-story-fixture.ts'
import { FleetStory, PLAIN, service } from './fleet-story-fixture.ts'

const DB = 'db.service'
const APART_MS = 10_000

/** One machine has a unit, and long after that another unit comes. */
const oneHasMore = (text = PLAIN): FleetStory =>
  new FleetStory().create('a.service').run('a.service', 'm0').wait(APART_MS).create(DB, text)

describe('least-loaded', () => {
  test('is violated by a unit that goes where more units are', () =>
    breaks(
      oneHasMore().run(DB, 'm0'),
      'least-loaded',
      /^db\.service went to m0 at 00:\d\d\.\d, though m1 could take it and had fewer units \(0, not 1\)\.$/,
    ))

  test.each<[string, FleetStory]>([
    ['fewer are', oneHasMore().run(DB, 'm1')],
    ['it has to be', oneHasMore(service('MachineID=m0')).run(DB, 'm0')],
    ['no more are, as the other is not to run', oneHasMore().set('a.service', 'inactive').wait(APART_MS).run(DB, 'm0')],
    ['more are, which the engine cannot have known', new FleetStory().create('a.service').run('a.service', 'm0').create(DB).run(DB, 'm0')], // oxfmt-ignore
    ['more are, as others are gone', oneHasMore().lose('m1').lose('m2').wait(APART_MS).run(DB, 'm0')],
  ])('holds where a unit goes where %s', (_, story) =>
    expect(about(story.judged(), 'least-loaded')).toEqual({ kind: 'holds', judged: 2 }),
  )

  test('says nothing of a unit that follows another one', () => {
    const follower = oneHasMore(service('MachineOf=a.service')).run(DB, 'm0')
    expect(about(follower.judged(), 'least-loaded')).toEqual({ kind: 'holds', judged: 1 })
  })
})
