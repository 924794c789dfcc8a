// A machine that comes back is shown in histories in which it registers at once, late, and late for a good reason.

import { describe, expect, test } from '@jest/globals'
import { FleetStory } from './fleet-story-fixture.ts'
import { about } from '../updates/update-story-fixture.ts'

const AT_ONCE = 200
const LATE = 2500

/** m1 boots when everything has been mended, and is in the registry after so long. */
function returns(
  afterMs: number,
  meanwhile: (story: FleetStory) => unknown = () => {},
  isInStorm = false,
  before: typeof meanwhile = () => {},
): string {
  const story = new FleetStory().lead('m0')
  for (const machine of ['m0', 'm2']) story.say('store', { kind: 'store.member', machine, health: 'up' })
  story.say('store', { kind: 'store.leader', leader: 'm0', term: 1 })
  const settles = (): FleetStory => story.phase('heal').phase('settle')
  before(story)
  story.off('m1', 'power-cut').expire('m1')
  if (!isInStorm) settles()
  story.back('m1')
  story.tell('m1', { kind: 'fleet.started', machine: 'm1' })
  meanwhile(story)
  story.wait(afterMs).join('m1').wait(10_000)
  if (isInStorm) settles()
  const verdict = about(story.phase('judge').judged(), 'joins-at-once')
  return verdict.kind === 'violated' ? verdict.violation.says : verdict.kind
}

describe('joins-at-once', () => {
  test('holds for a machine that is there at once', () => expect(returns(AT_ONCE)).toBe('holds'))

  test('is violated by one that waits', () =>
    expect(returns(LATE)).toMatch(
      /^The fleet of m1 began at 00:00\.0, and was 00:02\.5 later in the registry, though nothing/,
    ))

  test('also in the storm, unless a fault or a reboot comes meanwhile', () => {
    expect(returns(LATE, undefined, true)).toMatch(/^The fleet of m1 began/)
    const step = { step: 1, does: 'cut m1' }
    const cut = (story: FleetStory): void => {
      story.say('conductor', { kind: 'step.applied', ...step })
      story.say('conductor', { kind: 'step.witnessed', ...step, what: 'begin', verdict: 'seen', evidence: '' })
    }
    const reboots = (story: FleetStory) =>
      story.tell('m1', { kind: 'reboot.started', machine: 'm1', group: '', strategy: 'reboot', revision: null })
    expect([cut, reboots].map((meanwhile) => returns(LATE, meanwhile, true))).toEqual(['holds', 'holds'])
  })

  test('a host that is short of processors is the reason, in the storm too, but not one that was so long before', () => {
    const starved = { kind: 'machine.starved', machine: 'm0', waitedMs: 800, ofMs: 1000 } as const
    const now = (story: FleetStory) => story.tell('m0', starved)
    expect([returns(LATE, now), returns(LATE, now, true)]).toEqual(['holds', 'holds'])
    expect(returns(LATE, undefined, true, (story) => [now(story), story.wait(60_000)])).toMatch(
      /^The fleet of m1 began/,
    )
  })

  test.each<[string, (story: FleetStory) => unknown]>([
    ['the store changed its leader', (story) => story.say('store', { kind: 'store.leader', leader: 'm2', term: 2 })],
    ['a member went down', (story) => story.say('store', { kind: 'store.member', machine: 'm2', health: 'down' })],
    ['it went off again', (story) => story.off('m1')],
    ['another has its name', (story) => story.tell('m1', { kind: 'fleet.duplicate', machine: 'm1', other: 'm0' })],
  ])('holds where %s meanwhile', (_, meanwhile) => expect(returns(LATE, meanwhile)).toBe('holds'))
})
