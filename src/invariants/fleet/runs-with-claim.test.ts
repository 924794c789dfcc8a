import { describe, expect, test } from '@jest/globals'
import { FleetStory, GLOBAL } from './fleet-story-fixture.ts'
import { about, breaks, says } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const running = () => new FleetStory().create(DB).run(DB, 'm0')
const holdsOn = (judged: number, story: FleetStory): void =>
  expect(about(story.judged(), 'runs-with-claim')).toEqual({ kind: 'holds', judged })

describe('runs-with-claim', () => {
  test('is violated by a machine that gives its claim back before the unit has stopped', () => {
    const story = running().set(DB, 'loaded').unclaim(DB, 'm0').wait(100).down(DB, 'm0').load(DB, 'm0')
    breaks(story, 'runs-with-claim', /^m0 ran db\.service at 00:00\.0, when nobody had the claim to it\.$/)
  })

  test('is violated by one that starts what another has the claim to', () => {
    const story = new FleetStory().create(DB).place(DB, 'm1').claim(DB, 'm1').up(DB, 'm0').wait(100)
    breaks(story.down(DB, 'm0'), 'runs-with-claim', /^m0 ran db\.service at 00:00\.0, when m1 had the claim to it\.$/)
  })

  test('holds where the unit has stopped by then, and counts each start', () => {
    holdsOn(2, running().wait(100).set(DB, 'loaded').stop(DB, 'm0').wait(100).run(DB, 'm1').wait(100))
  })

  test('holds for a claim that is written again', () => holdsOn(1, running().wait(100).claim(DB, 'm0').wait(100)))

  test('holds for a machine that stands still, and for the time of the fence after that', () => {
    const lost = running().freeze('m0').wait(5_000).expire('m0', DB).wait(1_000).thaw('m0')
    holdsOn(1, lost.wait(400).down(DB, 'm0'))
  })

  describe('when a session ends', () => {
    const started = (story: FleetStory) => (story.tell('m1', { kind: 'fleet.started', machine: 'm1' }), story)
    const onM1 = () => started(new FleetStory()).join('m1').create(DB).run(DB, 'm1').wait(10_000)
    const after = (story: FleetStory) => story.lose('m1').wait(500).down(DB, 'm1', 'killed by SIGKILL')
    const woken = (story: FleetStory) => (
      story.say('store', { kind: 'store.member', machine: 'm0', health: 'up' }),
      story
    )

    test('it is violated by a unit that outlasts it', () =>
      expect(says(after(onM1()).judged(), 'runs-with-claim')).toBe(
        'm1 still ran db.service at 00:10.0, when its session had run out.',
      ))

    test.each([
      ['was killed before', onM1().down(DB, 'm1', 'killed by SIGKILL').wait(500).lose('m1')],
      ['lost it early to a leader that woke up', after(woken(onM1()))],
      ['has a new daemon, which ends the old session', after(started(onM1()))],
      ['is on a machine that stands still', onM1().freeze('m1').lose('m1').wait(500)],
    ])('it holds for one that %s', (_, story) => holdsOn(1, story))
  })

  test('says nothing of global units', () => {
    holdsOn(0, new FleetStory().create('a.service', GLOBAL).runGlobal('a.service', 'm0').wait(100))
  })
})
