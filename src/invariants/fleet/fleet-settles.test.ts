// That units come to rest is shown histories in which they do, and some in which they do not.

import { describe, expect, test } from '@jest/globals'
import type { Judgement } from '../verdict.ts'
import { FleetStory, PLAIN, service } from './fleet-story-fixture.ts'
import { about } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const running = () => new FleetStory().create(DB).run(DB, 'm0')
const MOST_MS = new FleetStory().setting.tuning.settleMs

/** What is said of the units, once settling has lasted for so long. */
function settled(story: FleetStory, ms = MOST_MS): string {
  const verdict = about(story.settle(ms), 'fleet-settles')
  return verdict.kind === 'violated' ? verdict.violation.says : verdict.kind
}

const settling = (story: FleetStory): FleetStory => {
  story.phase('heal').phase('settle')
  return story
}

function judged(story: FleetStory): ReturnType<typeof about> {
  const judgement: Judgement = story.phase('judge').judged()
  return about(judgement, 'fleet-settles')
}

describe('fleet-settles', () => {
  test('holds for a fleet at rest', () => expect(settled(running())).toBe('holds'))

  test('is violated by a unit that has not started', () =>
    expect(settled(new FleetStory().create(DB).place(DB, 'm0').load(DB, 'm0'))).toBe(
      'db.service has not started on m0, and that has been so since 00:00.0.',
    ))

  test.each([
    ['requires one that is not there', ['Requires=a.service'], 'holds'],
    ['only wants it', ['Wants=a.service'], 'db.service was never started on m0, and that has been so since 00:00.0.'],
  ])('a unit that cannot start without another is not waited for: one that %s', (_, says, verdict) => {
    const text = `[Unit]\n${says.join('\n')}\n\n[Service]\nExecStart=/usr/bin/app\n`
    expect(settled(new FleetStory().create(DB, text).place(DB, 'm0').claim(DB, 'm0').load(DB, 'm0'))).toBe(verdict)
  })

  test('a unit that is only loaded comes and goes whenever its timer says', () => {
    const timer = '[Timer]\nOnUnitActiveSec=10\nUnit=db.service\n'
    const story = new FleetStory().create(DB, PLAIN, 'loaded').place(DB, 'm0').load(DB, 'm0')
    story.create('db.timer', timer).place('db.timer', 'm0').claim('db.timer', 'm0').load('db.timer', 'm0')
    expect(settled(story.shows('db.timer', 'm0', 'active', 'waiting').shows(DB, 'm0', 'activating', 'start'))).toBe(
      'holds',
    )
  })

  test('points at the event since which it has been so, not at the end of the run', () => {
    const story = running().wait(100).displace(DB, 'm0')
    const since = story.events.findLast(({ kind }) => kind === 'store.deleted')
    const verdict = about(story.wait(100).settle(MOST_MS), 'fleet-settles')
    expect(verdict).toMatchObject({
      violation: { says: expect.stringMatching(/ since 00:00\.1\.$/), events: [since?.id] },
    })
  })

  test('is undecided where there was no time yet', () => {
    const story = new FleetStory().create(DB).place(DB, 'm0').load(DB, 'm0')
    expect(settled(story, MOST_MS / 2 - 10)).toBe('undecided')
  })

  test('says why it is undecided, and names settleMs where that can never be enough', () => {
    const story = () => new FleetStory().create(DB).place(DB, 'm0').load(DB, 'm0')
    const so =
      'db.service has not started on m0, and that has been so since 00:00.0, but the fleet had only 1001 ms for it'
    expect(about(story().settle(1_000), 'fleet-settles')).toMatchObject({
      why: `${so}, of the ${MOST_MS / 2} ms that it may take`,
    })
    const hurried = story()
    hurried.setting = { ...hurried.setting, tuning: { ...hurried.setting.tuning, settleMs: 1_000 } }
    expect(about(hurried.settle(1_000), 'fleet-settles')).toMatchObject({
      why: expect.stringMatching(
        / 1001 ms for it, of the \d+ ms that it may take: settleMs of the tuning is only 1000$/,
      ),
    })
  })

  // in containers the store's last words arrive while the run is being ended
  test('has had no time for what happens after the end', () => {
    const story = settling(running()).phase('judge').wait(4).create('b.service')
    expect(about(story.judged(), 'fleet-settles')).toMatchObject({
      why: expect.stringContaining('but the fleet had only 0 ms for it'),
    })
  })

  test('is violated all the same where another service goes on and on', () => {
    const story = settling(running().create('b.service').place('b.service', 'm1').load('b.service', 'm1'))
    for (let i = 0; i < 10; i++)
      story
        .wait(MOST_MS / 20)
        .down(DB, 'm0')
        .shows(DB, 'm0', 'activating', 'auto-restart')
        .starts(DB, 'm0')
    story.down(DB, 'm0')
    expect(judged(story)).toMatchObject({
      kind: 'violated',
      violation: { says: expect.stringMatching(/^b\.service has not started on m1, and that has been so since/) },
    })
  })

  test('is violated by a fleet that never comes to rest', () => {
    const story = settling(running().displace(DB, 'm0').stop(DB, 'm0'))
    for (let i = 0; i < 10; i++)
      story
        .wait(MOST_MS / 20)
        .place(DB, 'm1')
        .wait(MOST_MS / 20)
        .displace(DB, 'm1')
    expect(judged(story)).toMatchObject({
      kind: 'violated',
      violation: {
        says: expect.stringMatching(/; units had not come to rest once since the last fault was mended at 00:00\.0\.$/),
      },
    })
  })

  test.each([
    ['is undecided where they start each other', 'OnSuccess=a.service', 'undecided'],
    ['is violated where only one starts the other', 'Description=no circle', 'violated'],
  ])('with two jobs that take turns for ever it %s', (_, back, kind) => {
    const job = (line: string) => `[Unit]\n${line}\n\n[Service]\nType=oneshot\nExecStart=/usr/bin/app\n`
    const story = new FleetStory().create('a.service', job('OnSuccess=b.service')).create('b.service', job(back))
    for (const name of ['a.service', 'b.service']) story.place(name, 'm0').claim(name, 'm0').load(name, 'm0')
    settling(story.shows('a.service', 'm0', 'activating', 'start'))
    for (let i = 0; i < 10; i++) {
      const [ends, begins] = i % 2 === 0 ? ['a.service', 'b.service'] : ['b.service', 'a.service']
      story
        .wait(MOST_MS / 10)
        .shows(begins, 'm0', 'activating', 'start')
        .shows(ends, 'm0', 'inactive', 'dead')
    }
    const why = 'a.service is started on m0 again and again: a.service, b.service start each other in a circle'
    expect(judged(story)).toMatchObject(kind === 'undecided' ? { kind, why } : { kind })
  })

  test('is undecided where it was at rest, and a moment ago something happened', () => {
    const story = settling(running())
    expect(judged(story.wait(MOST_MS).displace(DB, 'm0'))).toMatchObject({ kind: 'undecided' })
  })

  test('is undecided where the run ended early, and where the store has no majority', () => {
    expect(about(running().judged(), 'fleet-settles').kind).toBe('undecided')
    const story = running()
    story.say('store', { kind: 'store.quorum', has: false })
    expect(settled(story)).toBe('undecided')
  })

  test('waits for no machine that was taken for good, and for one that came back', () => {
    const gone = running().off('m1', 'power-cut').expire('m1')
    expect(settled(gone)).toBe('holds')
    const back = running().off('m1', 'power-cut').expire('m1').back('m1')
    expect(settled(back)).toMatch(/^m1 is not in the registry/)
  })

  describe('once the last machine whose engine may lead is gone', () => {
    const oneEngine = () => new FleetStory(2, { m1: { engine: false } })
    const lost = (story: FleetStory) => story.off('m0', 'power-cut').expire('m0').lose('m0')

    test('nobody is there to give it up, and what runs elsewhere runs on', () =>
      expect(settled(lost(oneEngine().create(DB).run(DB, 'm1')))).toBe('holds'))

    test('a unit that needs another machine gets none, and the verdict says why', () =>
      expect(settled(lost(oneEngine().create(DB).run(DB, 'm0')))).toBe(
        'db.service could run on m1, and no engine is left to put it there: m0 is gone, and every other machine has its engine disabled.',
      ))

    test('one that reboots as the run ends is not gone', () =>
      expect(settled(oneEngine().create(DB).off('m0', 'reboot').expire('m0'), 1)).not.toMatch(/no engine is left/))

    test('nor does a unit get a machine where there never was an engine', () =>
      expect(settled(new FleetStory(2, { m0: { engine: false }, m1: { engine: false } }).create(DB))).toMatch(
        /^db.service could run on m0, and no engine is left to put it there: every machine has its engine disabled\.$/,
      ))
  })

  test('says nothing of a cluster without fleet', () => {
    const story = new FleetStory()
    const machines = story.setting.topology.machines.map(({ fleet: _, ...spec }) => spec)
    story.setting = { ...story.setting, topology: { machines } }
    expect(settled(story.create(DB))).toBe('holds')
  })
})

describe('replaced files', () => {
  test('a process of the old one is something to be done', () => {
    const story = running()
      .replace(DB, service('Conflicts=x.service'))
      .place(DB, 'm0')
      .claim(DB, 'm0')
      .shows(DB, 'm0', 'active', 'running')
    expect(settled(story)).toMatch(/^a process of db\.service, from another file, still runs on m0, and that/)
  })
})
