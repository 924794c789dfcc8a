// Each promise about how machines ask for updates, and what they are answered, is shown a history that keeps it and some that
// break it in one place.

import { describe, expect, test } from '@jest/globals'
import type { Event } from '../../history/event.ts'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import { about, breaks, says, Story } from './update-story-fixture.ts'
import { violatedBy } from '../../harness/judge.ts'

const offered = () => new Story().publish('2.0.0')

describe('checks-regularly', () => {
  /** One machine asks so many times, with so many milliseconds in between. */
  function asking(times: number, everyMs: number): Story {
    const story = new Story(1)
    for (let asked = 0; asked < times; asked++) story.checked('m0', 'no-update').wait(everyMs)
    return story
  }

  test('holds for a machine that asks about once in each period', () =>
    expect(violatedBy(asking(30, 700).judged())).toEqual([]))

  test('is violated by a machine that asks no more', () => {
    const story = asking(3, 700).wait(10_000)
    story.say('store', { kind: 'store.quorum', has: true })
    breaks(story, 'checks-regularly', /^m0 had not asked for updates again at 00:05\.\d, though it was at rest since /)
  })

  test('is violated by a machine that asks at every moment', () =>
    breaks(asking(60, 50), 'checks-regularly', /^m0 asked for updates 41 times from .* and is to ask every 700 ms\.$/))

  test('says nothing of a machine that is at an update, had no answer, or was disturbed', () => {
    const later = (story: Story): readonly string[] => {
      story.wait(10_000).say('store', { kind: 'store.quorum', has: true })
      return violatedBy(story.judged())
    }
    expect(later(offered().grant('m0', '2.0.0').checked('m0', 'update', '2.0.0'))).toEqual([])
    const unanswered = new Story(1)
    unanswered.tell('m0', { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'no-answer' })
    expect(later(unanswered)).toEqual([])
    const disturbed = asking(1, 700)
    disturbed.say('store', { kind: 'store.quorum', has: false })
    expect(later(disturbed)).toEqual([])
  })

  test('says nothing of a machine that has no server any more', () => {
    const story = asking(1, 700)
    story.tell('m0', { kind: 'machine.configured', machine: 'm0', channel: null, strategy: 'off', window: null })
    story.tell('m0', { kind: 'update.installed', machine: 'm0', slot: 'b', version: '2.0.0' })
    story.wait(10_000).say('store', { kind: 'store.quorum', has: true })
    expect(violatedBy(story.judged())).not.toContain('checks-regularly')
  })
})

describe('checks-answered', () => {
  const unanswered = (story: Story): Story => {
    story.wait(5_000).tell('m0', { kind: 'update.checked', machine: 'm0', track: 'alpha', result: 'no-answer' })
    return story
  }

  test('is violated by a check that comes to nothing, and by an internal error', () => {
    breaks(unanswered(new Story()), 'checks-answered', /^m0 asked for updates and had no answer at .*: no-answer\.$/)
    const failing = new Story().wait(5_000).denied('m0', APP_STATUS.internal)
    breaks(failing, 'checks-answered', /: error-internal\.$/)
  })

  test('says nothing of a denial, of a time that was disturbed, and of another server', () => {
    expect(violatedBy(new Story().wait(5_000).denied('m0', 'error-updatesDisabled').judged())).not.toContain(
      'checks-answered',
    )
    const disturbed = new Story()
    disturbed.say('store', { kind: 'store.quorum', has: false })
    expect(violatedBy(unanswered(disturbed).judged())).toEqual([])
    const elsewhere = new Story()
    elsewhere.tell('m0', {
      kind: 'machine.configured',
      machine: 'm0',
      channel: null,
      strategy: 'reboot',
      window: null,
    })
    expect(violatedBy(unanswered(elsewhere).judged())).toEqual([])
  })
})

describe('broken-off-resumed', () => {
  const begun = () => offered().grant('m0', '2.0.0').checked('m0', 'update', '2.0.0').wait(100)

  test('holds for an update that is offered again', () =>
    expect(violatedBy(begun().checked('m0', 'update', '2.0.0').judged())).toEqual([]))

  test('is violated by a machine that is to wait for an update that it is not at', () =>
    breaks(
      begun().denied('m0', APP_STATUS.updateInProgress),
      'broken-off-resumed',
      /^m0 was told at .* to wait for its update to 2\.0\.0, which it had begun at /,
    ))

  test('is violated by a machine that comes back from another channel, and is to wait there', () => {
    const story = begun()
    story.tell('m0', { kind: 'update.checked', machine: 'm0', track: 'beta', result: 'no-update' })
    const judgement = story.denied('m0', APP_STATUS.updateInProgress).judged()
    expect(violatedBy(judgement)).toContain('broken-off-resumed')
  })

  test('says nothing of one that it has installed from the other channel meanwhile', () => {
    const story = begun()
    story.tell('m0', { kind: 'update.checked', machine: 'm0', track: 'beta', result: 'update', version: '2.0.0' })
    story.writing('m0', 'b', '2.0.0').written('m0', 'b', '2.0.0').installed('m0', 'b', '2.0.0')
    expect(violatedBy(story.denied('m0', APP_STATUS.updateInProgress).judged())).not.toContain('broken-off-resumed')
  })

  test('says nothing of one that is installed and waits for its reboot', () => {
    const story = offered().grant('m0', '2.0.0').install('m0', '2.0.0')
    expect(violatedBy(story.denied('m0', APP_STATUS.updateInProgress).judged())).toEqual([])
  })
})

describe('offers-counted', () => {
  test('is violated by a grant that the store knows nothing of', () => {
    const story = offered().grant('m0', '2.0.0')
    const { revision } = story
    story.say('updates.1', { kind: 'rollout.granted', machine: 'm1', track: 'alpha', version: '2.0.0', revision })
    breaks(story, 'offers-counted', /^m1 of alpha was granted 2\.0\.0 at .*, and the store has no such grant in /)
  })
})

describe('finished-means-all', () => {
  const finished = (story: Story): Story => {
    story.say('updates.1', { kind: 'rollout.finished', track: 'alpha', version: '2.0.0' })
    return story
  }
  const known = () => new Story(2).instance('m0', {}).instance('m1', {}).wait(2_000).publish('2.0.0')

  test('holds once every machine runs the release', () =>
    expect(violatedBy(finished(known().update('m0', '2.0.0').update('m1', '2.0.0')).judged())).toEqual([]))

  test('holds where the store shows that a moment later', () =>
    expect(violatedBy(finished(known().update('m0', '2.0.0')).wait(100).update('m1', '2.0.0').judged())).toEqual([]))

  test('is violated by a machine that runs another one', () =>
    breaks(
      finished(known().update('m0', '2.0.0')),
      'finished-means-all',
      /^The rollout of 2\.0\.0 to alpha was called finished at .*, and m1 ran 1\.0\.0\.$/,
    ))

  test('says nothing of a machine that has just come', () => {
    const story = known().instance('m1', { version: '2.0.0' }).update('m0', '2.0.0').instance('m2', {})
    expect(violatedBy(finished(story).judged())).toEqual([])
  })
})

describe('rollout-logged', () => {
  const unlogged = (story: Story, kind: string): Story => {
    const isEntry = (event: Event): boolean => event.kind === 'store.put' && event.value.includes(kind)
    story.events.splice(story.events.findLastIndex(isEntry), 1)
    return story
  }

  test('is violated by a grant, a success and a failure that the log does not tell of', () => {
    const granted = () => offered().grant('m0', '2.0.0')
    breaks(
      unlogged(granted(), 'update-granted'),
      'rollout-logged',
      /^The log of alpha has no 'update-granted' of 2\.0\.0 for m0 at .* \(revision \d+\)\.$/,
    )
    breaks(unlogged(offered().update('m0', '2.0.0'), 'succeeded'), 'rollout-logged', /has no 'update-succeeded' for m0/)
    breaks(unlogged(granted().failed('m0'), 'failed'), 'rollout-logged', /has no 'update-failed' for m0/)
  })
})

describe('failed-rollout-stopped', () => {
  const tried = () => offered().policy({ disableUpdatesOnFailedRollout: true }).grant('m0', '2.0.0')
  const later = (story: Story): Story => {
    story.wait(2_000).say('store', { kind: 'store.quorum', has: true })
    return story
  }

  test('holds for a group that is stopped, or whose policy lets the rollout go on', () => {
    expect(violatedBy(later(tried().failed('m0').policy({ updatesEnabled: false })).judged())).toEqual([])
    expect(violatedBy(later(offered().grant('m0', '2.0.0').failed('m0')).judged())).toEqual([])
  })

  test('is violated by a group that goes on', () =>
    breaks(
      later(tried().failed('m0')),
      'failed-rollout-stopped',
      /^m0 was the first of alpha to try 2\.0\.0, and failed at .*; the policy stops the rollout for that, and it went on\.$/,
    ))

  test('in safe mode it is violated by a group that goes on when too many have run out of time', () => {
    const denied = (story: Story): Story => {
      const track = '5b810680-e36a-4879-b98a-4f989e80b899' // alpha, as a machine may name it
      const why = 'error-maxTimedOutUpdatesLimitReached'
      story.tell('m1', { kind: 'update.checked', machine: 'm1', track, result: 'denied', why })
      return later(story)
    }
    const safe = () => offered().policy({ safeMode: true }).grant('m0', '2.0.0')
    expect(says(denied(safe()).judged(), 'failed-rollout-stopped')).toMatch(
      /^m1 was told at .* and it was not stopped\.$/,
    )
    expect(about(denied(safe().policy({ updatesEnabled: false })).judged(), 'failed-rollout-stopped').kind).toBe(
      'holds',
    )
  })

  test('says nothing of a machine that was not the first', () => {
    const first = tried().install('m0', '2.0.0').reboot('m0').boot('m0', 'b', '2.0.0').complete('m0', '2.0.0')
    expect(violatedBy(later(first.grant('m1', '2.0.0').failed('m1')).judged())).toEqual([])
  })
})
