import { describe, expect, test } from '@jest/globals'
import type { Step } from '../../schedule/schedule.ts'
import { violatedBy } from '../../harness/judge.ts'
import { Desk } from './desk-fixture.ts'
import { about, says, type Story } from './update-story-fixture.ts'

const ID = 'configured-as-asked'

/** It goes by this from here on; what is not named is as it was delivered. */
const goesBy =
  ({ channel = 'alpha' as string | null, strategy = 'reboot' } = {}) =>
  (story: Story) =>
    void story.tell('m0', { kind: 'machine.configured', machine: 'm0', channel, strategy, window: null })

const onBeta = (more: object) => (story: Story) =>
  void story.tell('m0', {
    kind: 'machine.configured',
    machine: 'm0',
    channel: 'beta',
    strategy: 'reboot',
    window: null,
    ...more,
  })

const checks = (track: string, afterMs: number) => (story: Story) =>
  void story.wait(afterMs).tell('m0', { kind: 'update.checked', machine: 'm0', track, result: 'no-update' })

const losesPower = (story: Story) => void story.say('world', { kind: 'machine.off', machine: 'm0', why: 'power-cut' })

const given = (text: string): Step => ({ when: { at: 0 }, do: 'configure', machine: 'm0', text })
const OFF = given('# for now\nREBOOT_STRATEGY=off\n')
const NO_SERVER = given('GROUP=stable\nSERVER=disabled\n')
const BETA: Step = { when: { at: 0 }, do: 'configure', machine: 'm0', channel: 'beta' }

const NIGHTS = { start: 'Thu 4:00', length: '1h', zone: 'Asia/Tokyo' }
const NIGHTLY = given('GROUP=beta\nREBOOT_WINDOW_START=04:00\nREBOOT_WINDOW_LENGTH=1h\nLOCKSMITHD_GROUP=db\n')

describe('a machine goes by the file that it was given last', () => {
  test('and by what it was delivered with where that says nothing', () => {
    const desk = new Desk().then(goesBy()).ask(OFF, 'ok', goesBy({ strategy: 'off' }))
    desk.ask(NO_SERVER, 'ok', goesBy({ channel: null })).ask(BETA, 'ok', goesBy({ channel: 'beta' }))
    expect(about(desk.then(goesBy({ channel: 'beta' })).judged(), ID)).toEqual({ kind: 'holds', judged: 5 })
  })

  test('however it writes the window, and though a check that was under way ends on the old channel', () => {
    const window = { start: '4:00', length: '1h', zone: 'UTC' }
    const desk = new Desk().ask(NIGHTLY, 'ok', (story) => {
      onBeta({ window, group: 'db' })(story)
      checks('alpha', 1)(story)
    })
    expect(about(desk.then(checks('beta', 60_000)).judged(), ID)).toEqual({ kind: 'holds', judged: 1 })
  })

  test.each([
    ['START=4:00', 'has no length'],
    ['LENGTH=1h', 'has no start'],
    ['START=25:00\nREBOOT_WINDOW_LENGTH=1h', 'starts at 25:00'],
  ])('a window of %j is to be refused', (lines, flaw) => {
    const step = given(`REBOOT_WINDOW_${lines}\n`)
    expect(says(new Desk().ask(step, 'ok', goesBy()).judged(), ID)).toContain(`${flaw}, and has not refused it.`)
    expect(violatedBy(new Desk().ask(step, 'fail', goesBy({ strategy: 'off' })).judged())).toEqual([])
  })

  test.each([{ start: 'Fri 4:00' }, { start: '4:00' }, { start: 'Thu 4:01' }, { zone: undefined }, { zone: 'UTC' }])(
    'a window with %j is another one',
    (wrong) => {
      const desk = new Desk().ask({ ...BETA, window: NIGHTS }, 'ok', onBeta({ window: { ...NIGHTS, ...wrong } }))
      expect(says(desk.judged(), ID)).toMatch(/by another reboot window than it was given\.$/)
    },
  )

  test.each<[string, Desk, RegExp]>([
    [
      'it stays in the group that it had',
      new Desk().ask(NIGHTLY, 'ok', onBeta({ window: { start: '04:00', length: '1h' } })),
      /by the lock of the group "\w*", and it belongs to "db"\.$/,
    ],
    [
      'it names the right channel and asks for another',
      new Desk().ask(BETA, 'ok', onBeta({})).then(checks('alpha', 60_000)),
      /^m0 asked for updates of alpha at 01:0\d\.\d, and it was to follow beta\.$/,
    ],
    [
      'what an earlier file said stays in force',
      new Desk()
        .ask(OFF, 'ok', goesBy({ strategy: 'off' }))
        .ask(BETA, 'ok', goesBy({ channel: 'beta', strategy: 'off' })),
      /^m0 has gone since 00:01\.\d by the strategy off, and it was given reboot\.$/,
    ],
    [
      'it asks for updates that were switched off',
      new Desk().ask(NO_SERVER, 'ok', goesBy({ channel: 'stable' })),
      /by the channel stable, and it was to follow none\.$/,
    ],
    [
      'it keeps the window that it had',
      new Desk().ask({ ...BETA, window: { start: '0:00', length: '23h' } }, 'ok', (story) => {
        const window = { start: '4:00', length: '1h' }
        story.tell('m0', { kind: 'machine.configured', machine: 'm0', channel: 'beta', strategy: 'reboot', window })
      }),
      /by another reboot window than it was given\.$/,
    ],
    [
      'it refuses what is sound',
      new Desk().ask(BETA, 'fail', goesBy({ strategy: 'off' })),
      /failed at .*, though it was sound/,
    ],
    ['it says yes and reads nothing', new Desk().then(goesBy()).ask(BETA, 'ok'), /^m0 acknowledged a configuration at/],
    [
      'the file is gone after a boot',
      new Desk().ask(OFF, 'ok', goesBy({ strategy: 'off' })).then(goesBy()),
      /by the strategy reboot, and it was given off\.$/,
    ],
  ])('it is violated where %s', (_, desk, sentence) => {
    const judgement = desk.judged()
    expect(violatedBy(judgement)).toEqual([ID])
    expect(says(judgement, ID)).toMatch(sentence)
  })

  test.each<[string, Desk]>([
    ['a file that the machine refused', new Desk().ask(OFF, 'fail', goesBy()).then(goesBy())],
    ['files of which one may arrive late', new Desk().ask(OFF, 'unknown').ask(BETA, 'ok', goesBy({ strategy: 'off' }))],
    ['a machine that was off', new Desk().then(losesPower).ask(BETA, 'fail')],
    ['Windows line ends', new Desk().ask(given('GROUP=beta\r\n'), 'ok', goesBy({ channel: null }))],
    ['more than plain lines', new Desk().ask(given('REBOOT_STRATEGY="off"\n'), 'ok', goesBy({ strategy: 'off' }))],
  ])('nothing is said of %s', (_, desk) => expect(about(desk.judged(), ID)).toEqual({ kind: 'holds', judged: 0 }))
})
