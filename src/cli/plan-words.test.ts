import { afterEach, expect, jest, test } from '@jest/globals'
import type { SetPolicy } from '../actions/set-policy.ts'
import type { Topology } from '../machine/topology.ts'
import { QUICK } from '../machine/tuning.ts'
import type { GroupFigures } from '../planning/figures.ts'
import { machinesOf } from '../planning/plan-fixture.ts'
import type { Plan } from '../planning/plan.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { printPlan } from './plan-words.ts'

afterEach(() => void jest.restoreAllMocks())

const HOUR = 3_600_000
const spread = (median: number, most = median) => ({ median, most })

const following = { machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, channel: 'stable' })) }

function printed(
  group: Partial<GroupFigures>,
  plan: Partial<Plan> = {},
  topology: Topology = following,
  policies: readonly SetPolicy[] = [],
): string {
  const write = jest.spyOn(process.stdout, 'write').mockReturnValue(true).mockClear()
  const figures = { half: spread(HOUR), all: spread(2 * HOUR, 50 * HOUR), wait: spread(0), left: spread(0) }
  const groups = [{ group: '', machines: 3, hasWindows: false, curve: [0, 0.5, 1], ...figures, ...group }]
  printPlan({ topology, tuning: QUICK, policies }, [
    { max: 1, rollouts: 10, spanMs: 50 * HOUR, groups, broken: {}, losses: [], freezes: [], ...plan },
  ])
  return write.mock.calls.map(([text]) => text).join('')
}

test('a plan has the median and the worst of each time, and a picture', () => {
  const text = printed({})
  expect(text).toMatch(/^default \(3\) +1 +1 h, 1 h +2 h, 2 days 2 h +none$/m)
  expect(text).toContain(' ▄█\n')
  expect(text).toContain('from the publication until 2 days 2 h later')
})

test('where nobody ever has the release, it has no picture and does not say that nobody waited', () => {
  const text = printed({ half: spread(Infinity), all: spread(Infinity), curve: [0, 0, 0] }, { max: 0, spanMs: 0 })
  expect(text).toMatch(/^default \(3\) +0 +never, never +never, never$/m)
  expect(text).not.toContain('how many have it')
})

test('what did not happen in a rollout that was given up is not called never', () => {
  expect(printed({ all: spread(HOUR, Infinity) }, { cutMs: 72 * HOUR })).toContain('1 h, over 3 days 0 h')
})

test.each([
  [false, 'etcd: m0 is gone, and 1 of 1 other stays on the old release, until somebody types: locksmithctl unlock m0'],
  [true, "etcd: m0 is gone, and the store's majority with it: in no group"],
])('a command is given only where the store would hear it (it is lost: %s)', (losesStore, line) => {
  const loss = { group: 'etcd', machine: 'm0', others: 1, stuck: 1, waiting: 0, remedy: 'locksmithctl unlock m0' }
  const text = printed({}, { losses: [{ ...loss, losesStore }] })
  expect(text).toContain(line)
  expect(text.includes('unlock')).toBe(!losesStore)
})

test('that the update server stops a rollout is said, with what lets it go on', () => {
  expect(printed({})).not.toContain('update server')
  const loss = { group: 'app', machine: 'm1', others: 1, stuck: 0, waiting: 0, losesStore: false, remedy: '' }
  const text = printed({}, { stopped: { stable: 7 }, losses: [{ ...loss, stops: 'stable' }] })
  expect(text).toContain('The update server stopped stable in 7 rollouts of 10, until somebody sets updatesEnabled')
  expect(text).toContain('app: the update of m1 runs out of time, and the server stops stable')
})

test('a group that does not reboot by itself is named', () => {
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, strategy: 'off' as const }))
  expect(printed({})).not.toContain('strategy off')
  expect(printed({}, {}, { machines })).toContain('only when somebody types locksmithctl reboot: default\n')
})

test('a promise that broke is said', () => {
  expect(printed({}, { max: 2, broken: { 'etcd-quorum': 4 } })).toContain(
    'with 2 at once etcd-quorum broke in 4 rollouts of 10',
  )
})

const LOSS = { group: 'etcd', machine: 'm0', others: 2, stuck: 0, waiting: 0, losesStore: false, remedy: '' }

test('a promise that broke with a machine gone, or in a blackout, is said apart from the other rollouts', () => {
  const losses = [{ ...LOSS, broken: ['etcd-quorum'] }]
  const text = printed({}, { max: 2, broken: { 'etcd-quorum': 1 }, losses })
  expect(text).toContain('etcd: m0 is gone, and others reboot all the same, which breaks etcd-quorum\n')
  expect(text).toContain('with 2 at once etcd-quorum broke when m0 never came back\n')
  const freezes = [{ dates: '2026-12-24', allMs: HOUR, broken: ['etcd-quorum'] }]
  expect(printed({}, { broken: { 'etcd-quorum': 6 }, losses, freezes })).toContain(
    'broke in 4 rollouts of 10, and when m0 never came back, and with the blackout of 2026-12-24\n',
  )
})

test('where no machine takes updates, nobody is said to have a release', () => {
  const [losses, freezes] = [[{ ...LOSS, stuck: 2 }], [{ dates: '2026-12-24', allMs: HOUR }]]
  const text = printed({}, { withoutUpdates: true, losses, freezes }, cluster({ both: 3 }))
  expect(text).toContain('No machine takes updates. Instead of a release, 3 machines are asked to reboot, in 10')
  expect(text).not.toMatch(/have it|old release|publi/i)
})

test('a release is not said to reach machines that take no updates', () => {
  const [first, ...others] = following.machines
  const text = printed({}, {}, { machines: [{ ...first!, group: 'shop', channel: undefined }, ...others] })
  expect(text).toContain('A release reaches 2 of 3 machines, in')
  expect(text).toContain('Without a channel a machine takes no updates: shop\n')
})

test('a blackout in which the server stops the release says so, also where other rollouts were given up', () => {
  const freezes = [{ dates: '2026-12-24', allMs: Infinity, stopped: ['stable'] }]
  expect(printed({}, { freezes, cutMs: HOUR })).toMatch(
    /begins: the update server stops stable, until somebody sets updatesEnabled again:\n +in safeMode, .* blackout/,
  )
})

test('a channel whose updates are switched off is named with its groups, unless a later step switches them on', () => {
  const text = (track: string, ...enabled: boolean[]) =>
    printed(
      {},
      {},
      following,
      enabled.map((updatesEnabled) => ({ do: 'set-policy', track, policy: { updatesEnabled } })),
    )
  expect(text('stable', false)).toContain(
    'With updatesEnabled false the update server grants no update on stable: default\n',
  )
  expect(text('stable', false, true) + text('beta', false)).not.toContain('updatesEnabled')
})

test('a promise that broke only with a release at a window’s edge is said with that time', () => {
  const atWindows = [{ publishedAt: '2026-01-06T15:00:00Z', broken: ['etcd-quorum'] }]
  expect(printed({}, { broken: { 'etcd-quorum': 1 }, atWindows })).toContain(
    'etcd-quorum broke with the publication at 15:00 UTC on Tue 6 Jan\n',
  )
})

test('a promise that a loss breaks only with the next release is said so', () => {
  const losses = [{ ...LOSS, broken: ['etcd-quorum'], withNextRelease: true as const }]
  expect(printed({}, { broken: { 'etcd-quorum': 1 }, losses })).toContain(
    'etcd: m0 is gone, and with the next release others reboot all the same, which breaks etcd-quorum\n',
  )
})

const NOBODY = { half: spread(Infinity), all: spread(Infinity) }

test.each([
  ['its strategy is off', { strategy: 'off' }],
  ['its window has no length', { window: '04:00 0h' }],
])('those that come after a group that never has the release are named, and never have it: %s', (_, canary) => {
  const [prod, edge] = ['canary', 'prod'].map((after) => ({ machines: 2, after }))
  const topology = machinesOf({ etcd: 3, canary: { machines: 1, ...canary }, prod, edge })
  const plan = { cutMs: 24 * HOUR, freezes: [{ dates: '2026-12-24', allMs: HOUR }] }
  const text = printed({ group: 'prod', machines: 2, ...NOBODY }, plan, topology)
  expect(text).toContain('A release reaches 3 of 8 machines, in')
  expect(text).toMatch(/^prod \(2\) +1 +never, never +never, never$/m)
  expect(text).toContain('prod comes after canary, and waits as long as that does not have the release\n')
  expect(text).toContain('edge comes after prod, and waits')
  expect(text).toContain('begins: all have it 1 h later, but for 5 machines that never do: canary, prod, edge\n')
})

test('a group with a max of 0 is not reached', () => {
  const topology = machinesOf({ etcd: 3, app: { machines: 1, strategy: 'reboot' } })
  const text = printed({ group: 'etcd', ...NOBODY }, { max: 0, cutMs: HOUR }, topology)
  expect(text).toContain('A release reaches 1 of 4 machines, in')
  expect(text).toContain('With a max of 0 no machine gets the lock: etcd\n')
})

test('where one machine of a group is left out, half of it may yet have the release', () => {
  const [first, ...others] = following.machines
  const text = printed(NOBODY, { cutMs: HOUR }, { machines: [{ ...first!, strategy: 'off' }, ...others] })
  expect(text).toMatch(/^default \(3\) +1 +over 1 h, over 1 h +never, never$/m)
})
