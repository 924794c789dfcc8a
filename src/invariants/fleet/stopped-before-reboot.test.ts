import { describe, expect, test } from '@jest/globals'
import { FleetStory, PLAIN, withService } from './fleet-story-fixture.ts'
import { about, breaks } from '../updates/update-story-fixture.ts'

const DB = 'db.service'
const rebooting = () => new FleetStory().create(DB).run(DB, 'm0').acquire('m0').begin('m0')

describe('stopped-before-reboot', () => {
  test('is violated by a machine that goes down under a unit that runs', () =>
    breaks(
      rebooting().off('m0'),
      'stopped-before-reboot',
      /^m0 rebooted at 00:00\.\d while db\.service ran, which it had not stopped\.$/,
    ))

  test.each<[string, FleetStory]>([
    ['stopped', rebooting().stop(DB, 'm0').off('m0')],
    ['was stopping, as the machine showed last', rebooting().shows(DB, 'm0', 'deactivating', 'stop-sigterm').off('m0')],
    ['did not stop in its time', rebooting().wait(2_000).off('m0')],
    ['ran when the power failed', rebooting().off('m0', 'power-cut')],
  ])('holds for a unit that %s, and counts it', (_, story) =>
    expect(about(story.judged(), 'stopped-before-reboot')).toEqual({ kind: 'holds', judged: 1 }),
  )
})

describe('a unit that is killed for a reboot', () => {
  /** It has ten seconds to stop. Nothing has happened for a minute. */
  function goingDown(text = PLAIN): FleetStory {
    const story = new FleetStory()
    const { tuning } = story.setting
    const fleet = { ...tuning.fleet!, drainMs: 10_000, stopTimeoutMs: 90_000 }
    story.setting = { ...story.setting, tuning: { ...tuning, fleet } }
    story.say('conductor', { kind: 'phase', phase: 'storm' })
    for (const machine of ['m0', 'm1', 'm2']) story.tell(machine, { kind: 'boot.good', machine, boot: 1 })
    return story.create(DB, text).run(DB, 'm0').wait(60_000).acquire('m0').begin('m0')
  }
  const asked = (story: FleetStory) => story.shows(DB, 'm0', 'deactivating', 'stop-sigterm')
  const killed = (story: FleetStory, ms: number) =>
    story.wait(ms).down(DB, 'm0', 'killed by SIGKILL').yields().expire('m0', DB).off('m0')

  test.each<[string, FleetStory, RegExp]>([
    ['before its time', killed(asked(goingDown()), 2_000), /for its reboot, though it had until 01:10\.\d to stop\.$/],
    [
      'unasked',
      killed(goingDown(), 10_000),
      /^m0 killed db\.service at 01:10\.\d for its reboot, and had not asked it to stop\.$/,
    ],
  ])('breaks the promise if that is %s', (_, story, sentence) => breaks(story, 'stopped-before-reboot', sentence))

  test.each<[string, FleetStory]>([
    ['has had its time', killed(asked(goingDown()), 10_000)],
    ['has a shorter time of its own', killed(asked(goingDown(withService('TimeoutStopSec=2'))), 2_000)],
    [
      'may have waited for another',
      killed(goingDown().create('web.service', `[Unit]\nAfter=${DB}\n\n${PLAIN}`), 10_000),
    ],
    ['may have been fenced', killed(goingDown().off('m1', 'power-cut'), 2_000)],
  ])('breaks none if it %s', (_, story) => expect(about(story.judged(), 'stopped-before-reboot').kind).toBe('holds'))
})
