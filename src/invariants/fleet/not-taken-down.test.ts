// A machine goes on with what it has until it is told otherwise: histories in which it stops a unit, and what it had been
// told by then.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { FleetStory, GLOBAL, PLAIN, service, withService } from './fleet-story-fixture.ts'
import { breaks } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const running = () => new FleetStory().create(DB).run(DB, 'm0')
const global = () => new FleetStory().create(DB, GLOBAL).runGlobal(DB, 'm0')
const stopping = (story: FleetStory) => story.shows(DB, 'm0', 'deactivating', 'stop-sigterm')
const fenced = (story: FleetStory) => (story.tell('m0', { kind: 'fleet.fenced', machine: 'm0', units: [] }), story)

describe('not-taken-down', () => {
  const says = /^m0 stopped db\.service at 00:00\.\d, though it was to run there\.$/

  test.each<[string, FleetStory]>([
    ['a unit that is to run there', stopping(running())],
    ['a global unit', stopping(global())],
    ['a global unit, as the machine has lost its lease', stopping(fenced(global().expire('m0')))],
    [
      'a unit that was to go, and is there again since',
      stopping(running().destroy(DB).stop(DB, 'm0').wait(50).join('m0').create(DB).run(DB, 'm0')),
    ],
  ])('is violated by a machine that stops %s', (_, story) => breaks(story, 'not-taken-down', says))

  test.each<[string, FleetStory]>([
    ['was to be loaded only', running().set(DB, 'loaded')],
    ['was to be loaded only, and is to run again', global().set(DB, 'loaded').set(DB, 'launched')],
    ['was to be loaded only before it was started, of which it may have heard since', early()],
    ['was destroyed', running().destroy(DB)],
    ['was destroyed, and is global', global().destroy(DB)],
    ['was replaced', global().replace(DB, service('Global=true', 'MachineMetadata=zone=z'))],
    ['was moved', running().displace(DB, 'm0').place(DB, 'm1')],
    ['has lost its claim', running().expire('m0', DB)],
    ['may have lost its claim', fenced(running())],
    ['runs without its claim', new FleetStory().create(DB).place(DB, 'm0').load(DB, 'm0').starts(DB, 'm0')],
    ['does not run', running().down(DB, 'm0', 'exited with 1').wait(50)],
    ['has been killed, by a fence that is yet to say so', running().down(DB, 'm0', 'killed by SIGKILL')],
    ['has ended by itself', running().down(DB, 'm0', 'exited with 0')],
  ])('says nothing where the unit %s', (_, story) =>
    expect(violatedBy(stopping(story).judged())).not.toContain('not-taken-down'),
  )

  test.each(['stop', 'stop-sigterm'])(
    'is violated by a %s that is noted only after the end that it asked for',
    (sub) => {
      const story = new FleetStory()
        .create(DB, '[Service]\nExecStart=/usr/bin/app\nExecStop=/usr/bin/app stop\n')
        .run(DB, 'm0')
      story.endsAsAsked(DB, 'm0').shows(DB, 'm0', 'deactivating', sub)
      breaks(story, 'not-taken-down', says)
    },
  )

  test('judges a stop by its beginning, and not again when systemd goes on after the end', () => {
    const story = running().set(DB, 'loaded').shows(DB, 'm0', 'deactivating', 'stop').wait(5_000)
    const { invariants } = stopping(story.endsAsAsked(DB, 'm0')).judged()
    expect(invariants.find(({ id }) => id === 'not-taken-down')).toMatchObject({
      verdict: { kind: 'holds', judged: 1 },
    })
  })

  test('says nothing of one that systemd had started, and that is asked to run only a moment after its stop', () => {
    const story = stopping(new FleetStory().create(DB, service(), 'loaded').run(DB, 'm0'))
    expect(violatedBy(story.wait(200).set(DB, 'launched').judged())).not.toContain('not-taken-down')
  })

  describe('where the machine tells of no stop', () => {
    const started = (text: string) => new FleetStory().create(DB, text).run(DB, 'm0')

    test('is violated by the SIGTERM that the world saw', () =>
      breaks(running().down(DB, 'm0'), 'not-taken-down', says))

    test('and by the end of a process that was asked for it, and took it well', () =>
      breaks(running().endsAsAsked(DB, 'm0'), 'not-taken-down', says))

    test.each<[string, FleetStory]>([
      ['the unit was not to run', running().set(DB, 'loaded')],
      ['systemd may have a reason', started('[Service]\nExecStart=/usr/bin/app\nWatchdogSec=1\n')],
      ['another unit shuts it out', running().create('b.service', `[Unit]\nConflicts=${DB}\n${service()}`)],
    ])('says nothing of a SIGTERM if %s', (_, story) =>
      expect(violatedBy(story.down(DB, 'm0').judged())).not.toContain('not-taken-down'),
    )

    test('nor if the machine is off later, however long after', () => {
      const story = running().down(DB, 'm0').wait(600_000)
      story.say('world', { kind: 'machine.off', machine: 'm0', why: 'power-cut' })
      expect(violatedBy(story.judged())).not.toContain('not-taken-down')
    })
  })

  /** The machine starts it by what it knew, and has yet to hear that it was stopped and started in between. */
  function early(): FleetStory {
    return new FleetStory().create(DB, GLOBAL).set(DB, 'loaded').set(DB, 'launched').runGlobal(DB, 'm0')
  }

  test('says nothing where the machine is on its way down, however long it stands still then', () => {
    const story = running().acquire('m0').begin('m0')
    expect(violatedBy(stopping(story).wait(60_000).off('m0').judged())).not.toContain('not-taken-down')
    expect(violatedBy(stopping(running()).wait(500).off('m0').judged())).not.toContain('not-taken-down')
  })

  test('but where it was down long ago, or goes down long after', () => {
    const back = running().acquire('m0').begin('m0').down(DB, 'm0').off('m0').back('m0').join('m0').starts(DB, 'm0')
    expect(violatedBy(stopping(back).judged())).toContain('not-taken-down')
    expect(violatedBy(stopping(running()).wait(60_000).off('m0').judged())).toContain('not-taken-down')
  })

  describe.each([
    ['names it to systemctl', withService('ExecStop=/usr/bin/systemctl stop db')],
    ['names some unit to systemctl', withService('ExecStop=/usr/bin/systemctl stop $UNIT')],
    ['propagates its stop to it', `[Unit]\nPropagatesStopTo=${DB}\n${PLAIN}`],
  ])('where another unit %s', (_, text) => {
    const JOB = 'job.service'
    const both = () => running().create(JOB, text).run(JOB, 'm0').wait(600_000)
    const ended = () => both().down(JOB, 'm0', 'exited with 0').load(JOB, 'm0')

    test('holds for a stop as that one ends', () =>
      expect(violatedBy(stopping(ended()).judged())).not.toContain('not-taken-down'))

    test('is violated by one long after', () =>
      breaks(stopping(ended().wait(600_000)), 'not-taken-down', /^m0 stopped db\.service at 20:00/))
  })

  describe('where an app requires the unit, or the unit another one', () => {
    const APP = 'app.service'
    const NEEDS_DB = `[Unit]\nRequires=${DB}\n\n[Service]\nExecStart=/usr/bin/app\n`
    /** The database is only to be loaded, and was started for the app. */
    const started = (says = NEEDS_DB) =>
      new FleetStory()
        .create(DB, PLAIN, 'loaded')
        .place(DB, 'm0')
        .claim(DB, 'm0')
        .load(DB, 'm0')
        .create(APP, says)
        .run(APP, 'm0')
        .wait(2_000)
        .starts(DB, 'm0')
        .wait(2_000)

    /** As above, but the database was to run until just before it came up. */
    const beganBehind = () =>
      new FleetStory()
        .create(DB, PLAIN)
        .place(DB, 'm0')
        .claim(DB, 'm0')
        .create(APP, NEEDS_DB)
        .run(APP, 'm0')
        .wait(2_000)
        .set(DB, 'loaded')
        .wait(1_000)
        .starts(DB, 'm0')
        .wait(2_000)

    test('is violated by a machine that stops what was started for another unit', () =>
      breaks(
        stopping(started()),
        'not-taken-down',
        /^m0 stopped db\.service at 00:04\.\d, though it was to run there\.$/,
      ))

    test.each<[string, FleetStory]>([
      ['nothing requires it', started(PLAIN)],
      ['what required it is not to run any more', started().set(APP, 'loaded')],
      ['the machine may have started it for itself, before it heard that', beganBehind()],
    ])('says nothing of a unit that is only to be loaded where %s', (_, story) =>
      expect(violatedBy(stopping(story).judged())).not.toContain('not-taken-down'),
    )

    const stopsApp = (story: FleetStory) => story.shows(APP, 'm0', 'deactivating', 'stop-sigterm')

    test('says nothing of an app that systemd stops with what it requires', () => {
      const story = started().set(DB, 'launched').set(DB, 'loaded')
      expect(violatedBy(stopsApp(stopping(story)).judged())).not.toContain('not-taken-down')
      expect(violatedBy(stopsApp(started()).judged())).toContain('not-taken-down')
    })

    test('nor of one that it restarts with what it requires', () => {
      const restarts = started().down(DB, 'm0', 'exited with 0').shows(DB, 'm0', 'activating', 'auto-restart')
      expect(violatedBy(stopsApp(restarts).judged())).not.toContain('not-taken-down')
    })
  })
})
