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

  /** `m1` has one unit, which replaces this one. The others have two. */
  const besideReplacerOf = (name: string): FleetStory => {
    const story = new FleetStory().create('new.service', service(`Replaces=${name}`)).run('new.service', 'm1')
    for (const [unit, machine] of Object.entries({ a: 'm0', b: 'm2', c: 'm0', d: 'm2' }))
      story.create(`${unit}.service`).run(`${unit}.service`, machine)
    return story.wait(APART_MS).create(DB).wait(1_000).run(DB, 'm0')
  }

  test.each(['a.service', 'gone.service'])('is violated all the same where a unit has long replaced %s', (name) =>
    breaks(besideReplacerOf(name), 'least-loaded', /^db\.service went to m0 .* though m1 could take it/),
  )

  test('holds where the machine with fewer units has its replacer', () =>
    expect(about(besideReplacerOf(DB).judged(), 'least-loaded')).toMatchObject({ kind: 'holds' }))

  test('holds where a replacer that waits may be about to make room', () => {
    const story = oneHasMore().create('new.service', service('Replaces=a.service')).wait(APART_MS).run(DB, 'm0')
    expect(about(story.judged(), 'least-loaded')).toMatchObject({ kind: 'holds' })
  })

  test('says nothing of a unit that follows another one', () => {
    const follower = oneHasMore(service('MachineOf=a.service')).run(DB, 'm0')
    expect(about(follower.judged(), 'least-loaded')).toEqual({ kind: 'holds', judged: 1 })
  })
})
