// What operators ask of the catalogue: that it is done, that it stays so, and that it is not refused without a reason.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import type { Step } from '../../schedule/schedule.ts'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import { Desk } from './desk-fixture.ts'
import { breaks, says, Story } from './update-story-fixture.ts'

const PUBLISH: Step = { when: { at: 0 }, do: 'publish', version: '2.0.0', channel: 'alpha' }
const PROMOTE: Step = { when: { at: 0 }, do: 'promote', version: '2.0.0', channel: 'beta' }
const LIMIT: Step = { when: { at: 0 }, do: 'set-policy', track: 'alpha', policy: { maxUpdatesPerPeriod: 1 } }
const STOP: Step = { when: { at: 0 }, do: 'set-policy', track: 'alpha', policy: { updatesEnabled: false } }

const published = () => new Desk().ask(PUBLISH, 'ok', (story) => story.publish('2.0.0'))

describe('requests that are done, and stay so', () => {
  test('keep both promises', () => {
    const desk = published().ask(PROMOTE, 'ok', (story) => story.promote('2.0.0', 'beta'))
    desk.ask(LIMIT, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1 }))
    desk.ask(STOP, 'ok', (story) => story.policy({ updatesEnabled: false }))
    const judgement = desk.judged()
    expect(violatedBy(judgement)).toEqual([])
    const counted = judgement.invariants.filter(({ id }) => id.startsWith('releases-')).map(({ verdict }) => verdict)
    expect(counted).toEqual([
      { kind: 'holds', judged: 4 },
      { kind: 'holds', judged: 4 },
    ])
  })
})

test('a policy is that of its group also where the request names that by its id', () => {
  const byId: Step = { ...LIMIT, track: '5b810680-e36a-4879-b98a-4f989e80b899' }
  const desk = published().ask(byId, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1 }))
  expect(violatedBy(desk.judged())).toEqual([])
})

test('and what was set by its name may be set otherwise by its id', () => {
  const byId: Step = { ...LIMIT, track: '{5B810680-e36a-4879-b98a-4f989e80b899}', policy: { maxUpdatesPerPeriod: 9 } }
  const desk = published().ask(LIMIT, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1 }))
  desk.ask(byId, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 9 }))
  expect(violatedBy(desk.judged())).toEqual([])
})

describe('releases-kept', () => {
  const publishing = (story: Story) => void story.publish('2.0.0')

  test.each<[string, Desk]>([
    ['before the answer', new Desk().ask(PUBLISH, 'fail', publishing)],
    ['after it', new Desk().ask(PUBLISH, 'fail').then(publishing)],
  ])('is violated by a request that was refused, and done %s', (_, desk) =>
    expect(says(desk.judged(), 'releases-kept')).toMatch(
      /^Whoever was to publish it was told .* not done, and it was at/,
    ),
  )

  test.each<[string, Desk]>([
    ['was left open', new Desk().ask(PUBLISH, 'unknown', publishing)],
    ['was refused, and done when it was made again', new Desk().ask(PUBLISH, 'fail').ask(PUBLISH, 'ok', publishing)],
    ['was refused after one that was left open', new Desk().ask(PUBLISH, 'unknown').ask(PUBLISH, 'fail', publishing)],
    [
      'was refused, and asked for what the server then did by itself',
      published()
        .ask(STOP, 'fail')
        .then((story) => story.policy({ updatesEnabled: false })),
    ],
  ])('holds for a request that %s', (_, desk) => expect(violatedBy(desk.judged())).not.toContain('releases-kept'))

  test('is violated by a release that was never stored', () => {
    const judgement = new Desk().ask(PUBLISH, 'ok').judged()
    expect(violatedBy(judgement)).toEqual(['releases-kept'])
    expect(says(judgement, 'releases-kept')).toMatch(/^Whoever was to publish it was told .* done, and it was not\.$/)
  })

  test.each([null, '2.0.0'])(
    'is violated by a withdrawal that leads back to %s, past a release that stands',
    (version) => {
      const three = () => new Story().publish('2.0.0').publish('2.1.0').publish('2.2.0')
      const { catalogue } = three().withdraw('2.2.0')
      expect(violatedBy(three().offer(catalogue).judged())).toEqual([])
      const channels = catalogue.channels.map((each) => (each.name === 'alpha' ? { ...each, version } : each))
      breaks(
        three().offer({ ...catalogue, channels }),
        'releases-kept',
        /though 2\.1\.0 was published there and still is\.$/,
      )
    },
  )

  test('is violated by a withdrawal that leads back to a release that is barred', () => {
    const two = () => new Story().publish('2.0.0').publish('2.1.0')
    const { catalogue } = two().withdraw('2.1.0')
    const packages = catalogue.packages.map((each) => ({ ...each, blacklistedChannels: ['alpha'] }))
    const judgement = two()
      .offer({ ...catalogue, packages })
      .judged()
    expect(says(judgement, 'releases-kept')).toMatch(
      /^alpha offers 2\.0\.0 since 00:00\.0, which was barred from it or withdrawn\.$/,
    )
  })

  test.each<[Step, object]>([
    [{ when: { at: 0 }, do: 'blacklist', version: '2.0.0', channels: ['beta'] }, { blacklistedChannels: ['beta'] }],
    [{ when: { at: 0 }, do: 'mark-floor', version: '2.0.0', reason: 'why' }, { floor: 'why' }],
  ])('is violated where %j is answered as done, and the release shows nothing of it', (step, fields) => {
    const done = (story: Story) => {
      const packages = story.catalogue.packages.map((each) => ({ ...each, ...fields }))
      story.offer({ ...story.catalogue, packages })
    }
    expect(violatedBy(published().ask(step, 'ok').judged())).toEqual(['releases-kept'])
    expect(violatedBy(published().ask(step, 'ok', done).judged())).toEqual([])
  })

  test.each<[string, (all: Catalogue) => Partial<Catalogue>]>([
    ['2.0.0 on stable', ({ channels }) => ({ channels: channels.map(({ name }) => ({ ...channels[0]!, name })) })],
    ['2.0.0 as a floor', ({ packages }) => ({ packages: [{ ...packages[0]!, floor: 'why' }] })],
    [
      'the blacklist of 2.0.0',
      ({ packages }) => ({ packages: [{ ...packages[0]!, blacklistedChannels: ['stable'] }] }),
    ],
    [
      'the machines of beta follow alpha',
      ({ groups }) => ({ groups: groups.map((one) => ({ ...one, channel: 'alpha' })) }),
    ],
    [
      'periodMs of alpha',
      ({ groups }) => ({ groups: groups.map((one) => ({ ...one, policy: { ...one.policy, periodMs: 7 } })) }),
    ],
  ])('is violated by a promotion to beta that brings with it: %s', (subject, more) => {
    const { catalogue } = new Story().publish('2.0.0').promote('2.0.0', 'beta')
    const changed = { ...catalogue, ...more(catalogue) }
    const together = published().ask(PROMOTE, 'ok', (story) => story.offer(changed))
    expect(says(together.judged(), 'releases-kept')).toContain(`that nobody had asked for: ${subject}.`)
    const byAnother = published().ask(PROMOTE, 'ok', (story) => story.offer(catalogue).offer(changed))
    expect(violatedBy(byAnother.judged())).toEqual([])
  })

  test('is violated by a policy that somebody else overwrote', () => {
    const limited = published().ask(LIMIT, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1 }))
    const judgement = limited.then((story) => story.policy({ maxUpdatesPerPeriod: 9 })).judged()
    expect(violatedBy(judgement)).toEqual(['releases-kept'])
    expect(says(judgement, 'releases-kept')).toMatch(/done, and since 00:0\d\.\d it was not\.$/)
  })

  test('is violated by a group that was paused, and goes on when its limit is changed', () => {
    const paused = published().ask(STOP, 'ok', (story) => story.policy({ updatesEnabled: false }))
    paused.ask(LIMIT, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1, updatesEnabled: true }))
    expect(violatedBy(paused.judged())).toEqual(['releases-kept'])
  })

  test('holds where somebody asked for something else, or may have', () => {
    const limited = () => published().ask(LIMIT, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1 }))
    const stopped = limited().ask({ ...LIMIT, policy: { maxUpdatesPerPeriod: 9 } }, 'ok', (story) =>
      story.policy({ maxUpdatesPerPeriod: 9 }),
    )
    expect(violatedBy(stopped.judged())).toEqual([])
    const left = published().ask({ ...LIMIT, policy: { maxUpdatesPerPeriod: 9 } }, 'unknown')
    left.ask(LIMIT, 'ok', (story) => story.policy({ maxUpdatesPerPeriod: 1 }))
    const late = left.then((story) => story.policy({ maxUpdatesPerPeriod: 9 })).judged()
    expect(violatedBy(late)).not.toContain('releases-kept')
  })
})

describe('releases-accepted', () => {
  test('is violated by a sound promotion that is refused', () => {
    const judgement = published().ask(PROMOTE, 'fail').judged()
    expect(violatedBy(judgement)).toEqual(['releases-accepted'])
    expect(says(judgement, 'releases-accepted')).toMatch(/^The request to promote it was refused at .*: No\.$/)
  })

  test("is violated by the server's own no to it, whatever disturbs the cluster", () => {
    const without = published().then((story) => story.say('store', { kind: 'store.quorum', has: false }))
    expect(violatedBy(without.ask(PROMOTE, 'refused').judged())).toEqual(['releases-accepted'])
  })

  test.each<Step>([
    PUBLISH,
    { ...PROMOTE, channel: 'alpha' },
    { when: { at: 0 }, do: 'mark-floor', version: '2.0.0', reason: 'why' },
    { when: { at: 0 }, do: 'blacklist', version: '2.0.0', channels: ['beta'] },
  ])("is violated where a release that is there is refused a $do, but not by somebody else's server", (step) => {
    expect(violatedBy(published().ask(step, 'refused').judged())).toEqual(['releases-accepted'])
    const theirs = published().then((story) => story.say('updates', { kind: 'updates.on-trial', program: 'mine' }))
    expect(violatedBy(theirs.ask(step, 'refused').judged())).not.toContain('releases-accepted')
  })

  test('what others change meanwhile is an excuse only if it stands in the way', () => {
    const refusedDuring = (other: (story: Story) => void) =>
      violatedBy(published().ask(PROMOTE, 'refused', other).judged())
    expect(refusedDuring((story) => story.publish('2.1.0'))).toEqual(['releases-accepted'])
    expect(refusedDuring((story) => story.withdraw('2.0.0'))).toEqual([])
  })

  test.each([' ', '\u0000', '\uD800'])('a floor with the reason %j may be refused', (reason) => {
    const floor: Step = { when: { at: 0 }, do: 'mark-floor', version: '2.0.0', reason }
    expect(violatedBy(published().ask(floor, 'refused').judged())).toEqual([])
  })

  test('a release that was published by hand may have other bytes than a step builds', () => {
    const byHand = new Desk().then((story) => story.publish('2.0.0').wait(1_000))
    expect(violatedBy(byHand.ask(PUBLISH, 'refused').ask(PUBLISH, 'refused').judged())).toEqual([])
  })

  test('says nothing of one that is out of order, or that a fault may have disturbed', () => {
    expect(violatedBy(new Desk().ask(PROMOTE, 'fail').judged())).toEqual([])
    const without = published().then((story) => story.say('store', { kind: 'store.quorum', has: false }))
    expect(violatedBy(without.ask(PROMOTE, 'unknown').judged())).toEqual([])
  })
})
