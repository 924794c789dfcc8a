// Each promise about what the update server hands out, and what it knows of machines, is shown a history that keeps it, and
// some that break it in one place.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import type { Behaviour } from '../../worlds/world.ts'
import { GOES_ON } from '../../updates/omaha/codes.ts'
import { done } from '../../updates/rollout/decision-fixture.ts'
import { blacklist } from '../../updates/rollout/release.ts'
import { CATALOGUE_KEY, instanceKey, rolloutKey } from '../../updates/server/keys.ts'
import { about, breaks, says, Story } from './update-story-fixture.ts'

const offered = () => new Story().publish('2.0.0')
const IN_PROGRESS = 'error-updateInProgressOnInstance'

const refuse = (story: Story, times = 1): Story => {
  const refused = {
    kind: 'update.refused',
    machine: 'm0',
    version: '2.0.0',
    code: 10,
    why: 'The hash is wrong.',
  } as const
  for (let time = 0; time < times; time++) story.tell('m0', refused)
  return story
}

const RELEASE = { do: 'publish', version: '2.0.0', channel: 'alpha', when: { at: 0 } } as const

const published = (behaviour?: Behaviour) => {
  const story = offered()
  story.setting = { ...story.setting, steps: [{ ...RELEASE, behaviour }] } as typeof story.setting
  return story
}

describe('payload-fetched-again', () => {
  test('is violated by a machine that refuses again what nothing alters any more', () => {
    const story = refuse(published()).phase('heal').phase('settle')
    breaks(
      refuse(story, 2),
      'payload-fetched-again',
      /^m0 refused the payload of 2\.0\.0 at 00:00\.0, and again at 00:00\.0, though nothing had .*: The hash is wrong\.$/,
    )
  })

  test('holds where it is refused once more after the last fault, and counts it', () => {
    const story = refuse(refuse(published(), 3).phase('heal').phase('settle'))
    expect(about(story.judged(), 'payload-fetched-again')).toEqual({ kind: 'holds', judged: 4 })
  })

  test.each(['corrupt', 'truncated', 'wrong-size', 'wrong-hash', 'bad-signature'] as const)(
    'asks nothing of a release that is %s',
    (how) => {
      const story = refuse(published(how).phase('heal').phase('settle'), 3)
      expect(about(story.judged(), 'payload-fetched-again')).toEqual({ kind: 'holds', judged: 0 })
    },
  )

  test('a machine that gives up a payload that was altered breaks updates-arrive', () => {
    const judgement = refuse(published()).settle()
    expect(says(judgement, 'updates-arrive')).toMatch(/^m0 runs 1\.0\.0 .* and has not come to run 2\.0\.0 of alpha/)
  })
})

describe('downloads-back-off', () => {
  const stepped = (story: Story): Story => {
    story.say('conductor', { kind: 'step.applied', step: 1, does: 'publish' })
    return story
  }

  test('is violated by a machine that downloads a payload in vain again and again, whatever else happens', () =>
    breaks(
      refuse(stepped(refuse(offered(), 4)), 5),
      'downloads-back-off',
      /^m0 tried the payload of 2\.0\.0 in vain 9 times from 00:00\.0 to 00:00\.0\.$/,
    ))

  const evenly = (story: Story, times: number): Story => {
    for (let time = 0; time < times; time++) refuse(story.wait(300 * 5))
    return story
  }

  test('is violated by one that checks seldom, and never waits longer than that', () => {
    expect(about(evenly(offered(), 5).judged(), 'downloads-back-off')).toEqual({ kind: 'holds', judged: 5 })
    breaks(
      evenly(offered(), 6),
      'downloads-back-off',
      /5 times in a row by 00:07\.5, and did so again at 00:09\.0 already\.$/,
    )
  })

  test('a step in between may have made it another payload', () => {
    const story = stepped(evenly(offered(), 3))
    expect(about(evenly(story, 3).judged(), 'downloads-back-off')).toEqual({ kind: 'holds', judged: 6 })
  })

  test('holds for one that waits longer each time, and says nothing of a full disk', () => {
    const patient = offered()
    for (const waits of [1, 2, 4, 8, 16, 16, 16, 16, 16, 16]) refuse(patient.wait(300 * waits))
    expect(about(patient.judged(), 'downloads-back-off')).toEqual({ kind: 'holds', judged: 10 })
    const full = offered()
    const failed = {
      kind: 'update.failed',
      machine: 'm0',
      version: '2.0.0',
      code: 14,
      why: 'The disk is full.',
    } as const
    for (let time = 0; time < 20; time++) full.tell('m0', failed)
    expect(about(full.judged(), 'downloads-back-off')).toEqual({ kind: 'holds', judged: 0 })
  })

  describe('of a machine whose clock is set back after its first try', () => {
    const WAIT_MS = 300
    /** It declines the offer at once, and again after each of so many waits. */
    const declining = (backMs: number, waits: number): Story => {
      const story = published()
      const checked = { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'update' } as const
      const decline = () => story.tell('m0', { ...checked, version: '2.0.0', why: 'it backs off' })
      story.tell('m0', { kind: 'machine.clock', machine: 'm0', skewMs: backMs })
      refuse(story.checked('m0', 'update', '2.0.0'))
      story.tell('m0', { kind: 'machine.clock', machine: 'm0', skewMs: 0 })
      decline()
      for (let waited = 0; waited < waits; waited++) {
        story.wait(WAIT_MS)
        decline()
      }
      return story
    }

    test.each([
      ['by so much longer', 5 * WAIT_MS, 11, 12],
      ['no longer than the longest wait', 86_400_000, 20, 21],
    ])('the wait may be %s', (_how, backMs, allowed, tooLong) => {
      expect(about(declining(backMs, allowed).judged(), 'downloads-back-off')).toEqual({ kind: 'holds', judged: 1 })
      expect(says(declining(backMs, tooLong).judged(), 'downloads-back-off')).toMatch(
        /declined it still at .*: it backs off\.$/,
      )
    })
  })

  describe.each(['reboot', 'crash'])('of an engine that is started anew by a %s, and begins its wait again', (how) => {
    const declinedAfter = (ms: number, restarted = 'm0') => {
      const story = refuse(published().checked('m0', 'update', '2.0.0')).wait(10_000)
      if (how === 'reboot') story.reboot(restarted).start(restarted, 'a', '1.0.0')
      else {
        const crash = { do: 'crash-daemon', machine: restarted, daemon: 'update engine', forMs: 1 } as const
        const steps = [RELEASE, { when: { at: 0 }, ...crash }]
        story.setting = { ...story.setting, steps } as typeof story.setting
        story.say('conductor', { kind: 'step.mended', step: 2, does: 'the engine runs' })
      }
      const checked = { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'update' } as const
      story.wait(ms).tell('m0', { ...checked, version: '2.0.0', why: 'it backs off' })
      return about(story.judged(), 'downloads-back-off')?.kind
    }

    test('holds for as long as that wait may be', () => {
      expect([declinedAfter(1_800), declinedAfter(2_000)]).toEqual(['holds', 'violated'])
    })

    test('says nothing of another machine', () => expect(declinedAfter(0, 'm1')).toBe('violated'))
  })
})

describe('withdrawn-not-offered', () => {
  const withdrawn = () => offered().grant('m0', '2.0.0').checked('m0', 'update', '2.0.0').withdraw('2.0.0').wait(2_000)

  test('is violated by a machine that is offered what it was granted before', () =>
    breaks(
      withdrawn().checked('m0', 'update', '2.0.0'),
      'withdrawn-not-offered',
      /^m0 was offered 2\.0\.0 at 00:02\.0, though that had been withdrawn at 00:00\.0\.$/,
    ))

  test('so it is where the release is barred from its channel, for as long as it is', () => {
    const barred = (story: Story, ...channels: readonly string[]) =>
      story.offer(done(blacklist(story.catalogue, '2.0.0', channels))).wait(2_000)
    const overtaken = () => barred(offered().grant('m0', '2.0.0').publish('2.1.0'), 'alpha')
    breaks(
      overtaken().checked('m0', 'update', '2.0.0'),
      'withdrawn-not-offered',
      /though that was barred from its channel\.$/,
    )
    const goesOn = overtaken()
    goesOn.tell('m0', {
      kind: 'update.checked',
      machine: 'm0',
      track: 'alpha',
      result: 'update',
      version: '2.0.0',
      why: GOES_ON,
    })
    expect(says(goesOn.judged(), 'withdrawn-not-offered')).toBe('')
    expect(violatedBy(barred(overtaken(), 'beta').checked('m0', 'update', '2.0.0').judged())).toEqual([])
  })

  test('holds for a machine that is offered nothing, and for an answer that was on its way', () => {
    const none = withdrawn().checked('m0', 'no-update')
    expect(about(none.judged(), 'withdrawn-not-offered')).toEqual({ kind: 'holds', judged: 1 })
    const late = offered().grant('m0', '2.0.0').withdraw('2.0.0').checked('m0', 'update', '2.0.0')
    expect(violatedBy(late.judged())).toEqual([])
  })

  test('holds for a machine that goes on with what it has begun, and for one that stood still', () => {
    const goesOn = withdrawn()
    const checked = {
      kind: 'update.checked',
      machine: 'm0',
      track: 'alpha',
      result: 'update',
      version: '2.0.0',
    } as const
    goesOn.tell('m0', { ...checked, why: GOES_ON })
    expect(violatedBy(goesOn.judged())).toEqual([])
    const frozen = offered().grant('m0', '2.0.0')
    frozen.say('world', { kind: 'machine.frozen', machine: 'm0' })
    frozen.withdraw('2.0.0').wait(5_000).say('world', { kind: 'machine.thawed', machine: 'm0' })
    expect(violatedBy(frozen.checked('m0', 'update', '2.0.0').judged())).toEqual([])
  })
})

describe('failure-heard', () => {
  const failed = () => {
    const story = offered().grant('m0', '2.0.0').checked('m0', 'update', '2.0.0')
    story.tell('m0', { kind: 'update.failed', machine: 'm0', version: '2.0.0', code: 9, why: 'Half of it came.' })
    return story
  }

  test('is violated by a server that takes the machine to be still at it', () =>
    breaks(
      failed().denied('m0', IN_PROGRESS),
      'failure-heard',
      /^m0 was told at 00:00\.0 that its update is in progress, though that to 2\.0\.0 had failed at 00:00\.0\.$/,
    ))

  test('holds where it is offered the update again, and for one that is at it again', () => {
    const again = failed().checked('m0', 'update', '2.0.0').denied('m0', IN_PROGRESS)
    expect(about(again.judged(), 'failure-heard')).toEqual({ kind: 'holds', judged: 1 })
  })

  const declined = () =>
    offered()
      .fallBack('m0', '2.0.0', '1.0.0')
      .wait(60_000)
      .grant('m0', '2.0.0')
      .checked('m0', 'update', '2.0.0')
      .wait(1_000)

  test('is violated by a machine that declines what it fell back from, and leaves the grant open', () =>
    expect(says(declined().checked('m0', 'update', '2.0.0').judged(), 'failure-heard')).toMatch(
      /^m0 did not take 2\.0\.0 at .*, since it had fallen back from it, and its grant was still open at /,
    ))

  test('holds where it is offered that no more, or under a new grant', () => {
    for (const story of [
      declined().checked('m0', 'no-update'),
      declined().grant('m0', '2.0.0').checked('m0', 'update', '2.0.0'),
    ]) {
      expect(about(story.judged(), 'failure-heard').kind).toBe('holds')
    }
  })
})

describe('rollout-readable', () => {
  test.each([
    ['a catalogue', CATALOGUE_KEY, '{"packages":[]}', /the update catalogue has a document with a wrong or missing/],
    ['a machine', instanceKey('alpha', 'm0'), '{"machine":"m0"}', /the instance at .* has a wrong or missing 'track'/],
    ['a count', rolloutKey('alpha'), '{"changes":0.5}', /the document at .* is no count of changes/],
  ])('is violated by %s that nobody can read', (_, key, document, why) => {
    const story = offered()
    story.put(key, document)
    breaks(story, 'rollout-readable', why)
    expect(says(story.judged(), 'rollout-readable')).toMatch(
      /^What was stored at .* \(revision 2\) cannot be read again: .*\.$/,
    )
  })
})
