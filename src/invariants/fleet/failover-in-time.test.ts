import { describe, expect, test } from '@jest/globals'
import { ENGINE_VERSION_KEY, jobKey, lastPresenceKey } from '../../fleet/registry/keys.ts'
import { about, says } from '../updates/update-story-fixture.ts'
import { FleetStory } from './fleet-story-fixture.ts'

const ID = 'failover-in-time'

/** A session lasts 3 s, the lead 2 s, a pass 0.2 s, a call 1 s and an election 0.5 s. m0 leads, and m1 and m2 each run a unit. */
function atRest(members = ['m3'], fleets = {}): FleetStory {
  const story = new FleetStory(4, fleets)
  const machines = story.setting.topology.machines.map((spec) => ({
    ...spec,
    roles: members.includes(spec.id) ? ['etcd', 'worker'] : ['worker'],
  }))
  story.setting = { ...story.setting, topology: { machines } } as typeof story.setting
  return story.create('a.service').run('a.service', 'm1').create('b.service').run('b.service', 'm2').wait(20_000)
}

const dies = (story: FleetStory, machine: string): FleetStory => story.off(machine, 'power-cut').lose(machine)

function frees(story: FleetStory, unit: string): FleetStory {
  story.txn([jobKey(unit, 'job-state'), undefined])
  return story
}

const said = (story: FleetStory): string => says(story.judged(), ID)

/** A story ends with its last event. */
const stays = (story: FleetStory): string => said(story.wait(60_000).metadata('m3', 'zone', 'b'))

describe.each<[string, number, (story: FleetStory, ms: number) => FleetStory, RegExp]>([
  [
    'the session of a machine without power',
    5_500,
    (story, ms) => story.off('m1', 'power-cut').wait(ms).expire('m1', 'a.service'),
    /^m1 died at .*, and at .* it still had its session, which lasts 3 s at most; nothing had disturbed the store since /,
  ],
  [
    'the lead of a machine that hangs',
    5_500,
    (story, ms) => story.freeze('m0').expire('m0').wait(ms).yields().lead('m1'),
    /^m0 died at .*, and at .* it still had the lead, which lasts 3 s at most; /,
  ],
  [
    'the time without a leader',
    2_200,
    (story, ms) => dies(story, 'm0').yields().wait(ms).lead('m1'),
    /^The lead became free at .*, and at .* no engine had taken it; nothing had disturbed the engine of m1 since /,
  ],
  [
    'the claim of a lost machine',
    5_200,
    (story, ms) => frees(dies(story, 'm1').wait(ms), 'a.service'),
    /^m1 was gone at .*, and at .* it still had its claim on a\.service, which it keeps for 3 s; .* the engine of m0 since /,
  ],
  [
    'the claim of the second of two',
    5_200,
    (story, ms) => frees(frees(dies(dies(story, 'm1'), 'm2').wait(3_000), 'a.service').wait(ms - 3_000), 'b.service'),
    /^m2 was gone at .* its claim on b\.service/,
  ],
])('%s', (_, withinMs, takes, sentence) => {
  test(`may last ${withinMs} ms`, () => {
    const verdict = about(takes(atRest(), withinMs - 100).judged(), ID)
    expect(verdict).toEqual({ kind: 'holds', judged: expect.any(Number) })
    expect(verdict).not.toHaveProperty('judged', 0)
  })

  test('and no longer', () => expect(said(takes(atRest(), withinMs + 100))).toMatch(sentence))
})

test('a step that is never taken is late too', () => expect(stays(dies(atRest(), 'm1'))).toMatch(/still had its claim/))

describe.each<[string, (story: FleetStory) => unknown, number]>([
  ['with a new leader', (story) => story.yields().lead('m2'), 0],
  ['when the machine signs off after all', (story) => story.txn([lastPresenceKey('m1'), undefined]), 0],
  [
    'after an election in the store, and time to recover',
    (story) => [null, 'm3'].map((leader) => story.say('store', { kind: 'store.leader', leader, term: 2 })),
    4_200,
  ],
  ['after the leader itself stood still', (story) => story.freeze('m0').thaw('m0'), 4_200],
])('the time of a claim begins anew %s', (_, happens, moreMs) => {
  const after = (ms: number): string => {
    const story = dies(atRest(), 'm1').wait(4_000)
    happens(story)
    return said(frees(story.wait(moreMs + ms), 'a.service'))
  }
  test('so it may last as long again', () => expect(after(5_100)).toBe(''))
  test('and no longer', () => expect(after(5_300)).toMatch(/still had its claim/))
})

test('where a member of the store dies with its machine, the others may take long to notice', () => {
  const after = (ms: number) => said(frees(dies(atRest(['m1', 'm2', 'm3']), 'm1').wait(ms), 'a.service'))
  expect(after(21_000)).toBe('')
  expect(after(22_000)).toMatch(/still had its claim/)
})

describe('nobody is late', () => {
  test('where the machine is back', () =>
    expect(stays(dies(atRest(), 'm1').wait(1_000).back('m1').join('m1'))).toBe(''))

  test('where no engine is left that may lead', () => {
    const disabled = { engine: false }
    expect(stays(dies(atRest(['m3'], { m1: disabled, m2: disabled, m3: disabled }), 'm0').yields())).toBe('')
  })

  test.each([
    ['a newer version', '2'],
    ['a version that cannot be read', '{'],
  ])('where the engines have to give way to %s', (_, version) => {
    const story = atRest()
    story.txn([ENGINE_VERSION_KEY, version])
    expect(stays(story.yields())).toBe('')
  })
})
