// What the update server knows and grants, and what boots: each promise is shown a history that keeps it, and the nearest one that
// breaks it.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { FACTORY_VERSION } from '../../machine/topology.ts'
import { about, breaks, Story } from './update-story-fixture.ts'

const IN_PROGRESS = 'error-updateInProgressOnInstance'
const offered = () => new Story().publish('2.0.0')

describe('grant-heard', () => {
  const unheard = () => {
    const story = offered().grant('m0', '2.0.0')
    story.tell('m0', { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'no-answer', why: 'reset' })
    return story
  }

  test('is violated by a server that takes whoever it granted an update to be at it', () =>
    breaks(
      unheard().denied('m0', IN_PROGRESS),
      'grant-heard',
      /^m0 was told at 00:00\.0 that its update is in progress, though it had never heard that it was granted 2\.0\.0 at 00:00\.0\.$/,
    ))

  test('holds where it is offered the update again, and for one that is at it', () => {
    const again = unheard().checked('m0', 'update', '2.0.0').denied('m0', IN_PROGRESS)
    expect(about(again.judged(), 'grant-heard')).toEqual({ kind: 'holds', judged: 1 })
  })
})

describe('granted-once', () => {
  const waiting = () => offered().grant('m0', '2.0.0').install('m0', '2.0.0').instance('m0', { status: 'Installed' })

  test('is violated by a server that grants it anew while the machine waits for its reboot', () =>
    breaks(
      waiting().wait(5).grant('m0', '2.0.0'),
      'granted-once',
      /^m0 of alpha was granted 2\.0\.0 anew at 00:00\.0, though it had installed that and waited for its reboot\.$/,
    ))

  test('is violated by a server that grants it anew to a machine that is at it', () =>
    breaks(
      offered().grant('m0', '2.0.0').wait(5).grant('m0', '2.0.0'),
      'granted-once',
      /^m0 of alpha was granted 2\.0\.0 anew at 00:00\.0, though it was at that update\.$/,
    ))

  describe('of a release that the machine fell back from', () => {
    const inVain = (story: Story) => story.instance('m0', { status: 'Error' }).wait(5).grant('m0', '2.0.0')
    const grantedAgain = () => {
      const story = waiting().reboot('m0').boot('m0', 'b', '2.0.0').boot('m0', 'a', FACTORY_VERSION)
      story.tell('m0', { kind: 'update.rolled-back', machine: 'm0', version: '2.0.0' })
      return inVain(story)
    }

    test('is violated by the second grant, since the first may have been on its way', () => {
      expect(about(grantedAgain().judged(), 'granted-once')).toEqual({ kind: 'holds', judged: 2 })
      expect(about(inVain(grantedAgain()).judged(), 'granted-once')).toMatchObject({
        violation: {
          says: 'm0 was granted 2.0.0 for the second time at 00:00.0 since it fell back from that at 00:00.0.',
        },
      })
    })

    test('holds for a new machine of its name', () => {
      const story = grantedAgain()
      story.say('world', { kind: 'machine.on', machine: 'm0', disk: 'new' })
      expect(about(inVain(story).judged(), 'granted-once')).toEqual({ kind: 'holds', judged: 3 })
    })
  })

  test('holds for a newer release, and for one that is given again under the old grant', () => {
    const newer = waiting().publish('3.0.0').grant('m0', '3.0.0')
    expect(about(newer.judged(), 'granted-once')).toEqual({ kind: 'holds', judged: 2 })
    const again = waiting().instance('m0', { status: 'UpdateGranted' })
    expect(about(again.judged(), 'granted-once')).toEqual({ kind: 'holds', judged: 1 })
  })
})

describe('failures-honest', () => {
  const waiting = () => offered().grant('m0', '2.0.0').install('m0', '2.0.0')
  const counted = (story: Story) => story.instance('m0', { status: 'Error', updateInProgress: false })

  test('is violated by a server that calls an update failed while it waits for the reboot', () =>
    breaks(
      counted(waiting()),
      'failures-honest',
      /^The update of m0 to 2\.0\.0 counted as failed at 00:00\.0, and nothing had failed there: it had recorded no update\.failed, update\.refused or update\.rolled-back\.$/,
    ))

  const invalid = (why: string) => {
    const story = waiting()
    story.tell('m0', { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'invalid', why })
    return counted(story)
  }

  test('and by a machine that takes a denial for an answer that it cannot use', () => {
    const ofDenial = violatedBy(invalid(`The app's status is ${IN_PROGRESS}.`).judged())
    expect(ofDenial).toEqual(['failures-honest'])
    expect(violatedBy(invalid('The answer is ok, but names no package.').judged())).toEqual([])
  })

  test('holds where the machine said so, and where it has booted something else since', () => {
    const said = offered().grant('m0', '2.0.0').failed('m0')
    const back = counted(waiting().reboot('m0').boot('m0', 'a', FACTORY_VERSION))
    for (const story of [said, back])
      expect(about(story.judged(), 'failures-honest')).toEqual({ kind: 'holds', judged: 1 })
  })

  test('a request that comes late excuses the server only if it has outlived its boot, and only as it arrives', () => {
    const lateMs = 60_000
    const judged = (between: (story: Story) => Story, waitMs: number) => {
      const story = offered()
      story.tell('m0', { kind: 'answer.lost', machine: 'm0', call: 'a message', applied: true, lateMs })
      const installed = between(story.wait(1)).grant('m0', '2.0.0').install('m0', '2.0.0')
      return about(counted(installed.wait(waitMs)).judged(), 'failures-honest').kind
    }
    const rebooted = (story: Story) => story.reboot('m0').boot('m0', 'a', FACTORY_VERSION)
    expect([lateMs / 2, lateMs, 2 * lateMs].map((ms) => judged(rebooted, ms))).toEqual([
      'violated',
      'holds',
      'violated',
    ])
    expect(judged((story) => story, lateMs)).toBe('violated')
  })
})

describe('offers-taken', () => {
  const putOff = (story: Story, version: string) => {
    const why = 'the payload may not be downloaded again yet'
    story.tell('m0', { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'update', version, why })
    return story
  }

  test('is violated by a machine that puts off a release that it has never tried', () =>
    breaks(
      putOff(offered().checked('m0', 'update', '2.0.0'), '3.0.0'),
      'offers-taken',
      /^m0 was offered 3\.0\.0 for the first time at 00:00\.0, and did not begin it: the payload may not be downloaded again yet\.$/,
    ))

  test('is violated by a machine that says nothing against an offer, and asks again', () => {
    const twice = offered()
      .phase('storm')
      .wait(5_000)
      .checked('m0', 'update', '2.0.0')
      .wait(700)
      .checked('m0', 'update', '2.0.0')
    twice.writing('m0', 'b', '2.0.0')
    expect(about(twice.judged(), 'offers-taken')).toMatchObject({
      violation: { says: expect.stringMatching(/it merely asked again\.$/) },
    })
  })

  test('holds for one that it knows, and while a newer one waits for its reboot', () => {
    const known = putOff(offered().checked('m0', 'update', '2.0.0'), '2.0.0')
    expect(about(known.judged(), 'offers-taken')).toEqual({ kind: 'holds', judged: 1 })
    const pending = putOff(offered().grant('m0', '2.0.0').install('m0', '2.0.0'), '1.9.0')
    expect(about(pending.judged(), 'offers-taken')).toEqual({ kind: 'holds', judged: 2 })
  })
})

describe('machines-known', () => {
  test.each([
    ['is up to date', offered().update('m0', '2.0.0').checked('m1', 'no-update')],
    ['finds no release', offered().update('m0', '2.0.0').denied('m1', 'error-noPackageFound')],
  ])('is violated by a server that does not know who %s', (_, story) =>
    breaks(
      story,
      'machines-known',
      /^m1 asked for an update of alpha at 00:00\.0 and was answered, and the update server never knew it\.$/,
    ),
  )

  test.each([
    ['to run something else', { version: '2.0.0' }, /took it to run 2\.0\.0, and it ran 1\.0\.0 from slot a\.$/],
    [
      'to be at an update',
      { status: 'Downloading', updateInProgress: true, lastUpdateVersion: '2.0.0' },
      /took it to be at its update to 2\.0\.0, and it was not\.$/,
    ],
  ] as const)('is violated by a server that takes a machine %s', (_, fields, sentence) =>
    breaks(offered().instance('m1', fields).wait(5_000).checked('m1', 'no-update'), 'machines-known', sentence),
  )

  test('is violated by a server for which a machine that asks has long been silent', () => {
    const known = () =>
      offered()
        .instance('m1', { lastCheckAt: 0 })
        .wait(11 * 60_000)
    breaks(
      known().checked('m1', 'no-update'),
      'machines-known',
      /had not noted a check of it for more than 10 minutes\.$/,
    )
    const noted = known()
      .instance('m1', { lastCheckAt: 6 * 60_000 })
      .wait(5_000)
      .checked('m1', 'no-update')
    expect(about(noted.judged(), 'machines-known').kind).toBe('holds')
  })

  test('asks nothing of it for a group that there is not', () => {
    const stranger = offered().update('m0', '2.0.0').denied('m1', 'error-unknownApplicationOrGroup')
    expect(about(stranger.judged(), 'machines-known')).toEqual({ kind: 'holds', judged: 1 })
  })

  test('holds once it is known, and asks nothing of a server that keeps what it knows elsewhere', () => {
    const known = offered().instance('m1', {}).checked('m1', 'no-update')
    expect(about(known.judged(), 'machines-known')).toEqual({ kind: 'holds', judged: 1 })
    expect(about(offered().checked('m1', 'no-update').judged(), 'machines-known')).toEqual({ kind: 'holds', judged: 0 })
  })
})

describe('whole-slots-boot', () => {
  const restarted = (why: 'reset' | 'power-cut') => {
    const story = offered().reboot('m0')
    story.tell('m0', { kind: 'boot.started', machine: 'm0', boot: 2 })
    story.say('world', { kind: 'machine.off', machine: 'm0', why })
    return story.boot('m0', 'a', FACTORY_VERSION)
  }

  test('is violated by a loader that finds nothing in the slot that it is to start', () =>
    expect(about(restarted('reset').judged(), 'whole-slots-boot')).toMatchObject({
      kind: 'violated',
      violation: { says: 'm0 was to boot a slot that held nothing whole at 00:00.0.' },
    }))

  test('holds where the power fails in the loader', () =>
    expect(about(restarted('power-cut').judged(), 'whole-slots-boot')).toEqual({ kind: 'holds', judged: 4 }))
})
