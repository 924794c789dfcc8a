import { describe, expect, test } from '@jest/globals'
import { breaks, payloadOf, says, Story } from './update-story-fixture.ts'

const offered = () => new Story().publish('2.0.0')

describe('installed-boots-next', () => {
  test('is violated by a reboot that leads back, though the machine said otherwise', () =>
    breaks(
      offered().grant('m0', '2.0.0').install('m0', '2.0.0').reboot('m0').boot('m0', 'a', '1.0.0'),
      'installed-boots-next',
      /^m0 said at .* that it would boot 2\.0\.0 from slot b next, and booted 1\.0\.0 from slot a at .*\.$/,
    ))

  const IDLE = { kind: 'update.status', machine: 'm0', status: 'UPDATE_STATUS_IDLE', version: null } as const
  const OTHER = { ...IDLE, status: 'UPDATE_STATUS_UPDATED_NEED_REBOOT', version: '1.5.0' } as const
  const BACK = { kind: 'update.rolled-back', machine: 'm0', version: '2.0.0' } as const

  test.each([
    ['another one waits', OTHER, /slot b next, and at .* that 1\.5\.0 waits for the reboot\.$/],
    ['none waits', IDLE, /slot b next, and at .* that no update waits for the reboot\.$/],
    ['it fell back from it', BACK, /slot b next, and at .* that it had fallen back from that, without a boot\.$/],
  ])('is violated by a machine that says that %s', (_, fact, sentence) => {
    const story = offered().grant('m0', '2.0.0').install('m0', '2.0.0')
    story.tell('m0', fact)
    expect(says(story.judged(), 'installed-boots-next')).toMatch(sentence)
  })

  test('is violated by one that says after the reboot that the update still waits', () => {
    const story = offered().grant('m0', '2.0.0').install('m0', '2.0.0').reboot('m0').boot('m0', 'b', '2.0.0')
    story.tell('m0', { ...OTHER, version: '2.0.0' })
    expect(says(story.judged(), 'installed-boots-next')).toMatch(
      /that 2\.0\.0 waits for the reboot, which it has run since /,
    )
  })

  test('is violated by one that names a release whose slot it has written anew, unless the payload is the same', () => {
    const overwritten = (payload: string) =>
      offered()
        .grant('m0', '2.0.0')
        .install('m0', '2.0.0')
        .writing('m0', 'b', '3.0.0')
        .written('m0', 'b', '3.0.0', payload)
        .installed('m0', 'b', '2.0.0')
        .judged()
    expect(says(overwritten(payloadOf('3.0.0')), 'installed-boots-next')).toMatch(
      /that it would boot 2\.0\.0 from slot b next, where it had written 3\.0\.0 at /,
    )
    expect(says(overwritten(payloadOf('2.0.0')), 'installed-boots-next')).toBe('')
  })

  test('holds where the power failed before the boot loader could say what it starts', () => {
    const story = offered().grant('m0', '2.0.0').install('m0', '2.0.0').reboot('m0')
    story.tell('m0', { kind: 'boot.started', machine: 'm0', boot: 2 })
    story.say('world', { kind: 'machine.off', machine: 'm0', why: 'power-cut' })
    expect(says(story.boot('m0', 'a', '1.0.0').judged(), 'installed-boots-next')).toBe('')
  })

  test('holds where a newer update was about to take its place', () => {
    const story = offered().grant('m0', '2.0.0').install('m0', '2.0.0')
    story.tell('m0', { kind: 'update.status', machine: 'm0', status: 'UPDATE_STATUS_FINALIZING', version: '3.0.0' })
    expect(says(story.boot('m0', 'a', '1.0.0').judged(), 'installed-boots-next')).toBe('')
  })
})
