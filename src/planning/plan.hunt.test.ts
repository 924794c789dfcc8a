import { expect, test } from '@jest/globals'
import type { MachineSpec, Topology } from '../machine/topology.ts'
import { REALISTIC_UPDATES } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Limits } from '../schedule/own-policy.ts'
import type { Policy } from '../updates/rollout/policy.ts'
import { machinesOf, planFor } from './plan-fixture.ts'
import type { Plan } from './plan.ts'
import { rolloutOf } from './rollout.ts'

const pool = (having: Partial<MachineSpec> = {}): Topology => ({
  machines: cluster({ members: 1, workers: 3 }).machines.map((machine) =>
    machine.group === 'app' ? { ...machine, channel: 'stable', ...having } : machine,
  ),
})

const planned = (topology: Topology, max?: number, tuning = REALISTIC_UPDATES, limits?: Limits): Plan =>
  planFor({ topology, tuning, limits }, max)

const appOf = ({ groups }: Pick<Plan, 'groups'>) => groups.find(({ group }) => group === 'app')!

test('a release reaches all machines within two checks, one machine after the other', () => {
  const { half, all, left, machines } = appOf(planned(pool()))
  expect(machines).toBe(3)
  expect(half.median).toBeLessThan(all.median)
  expect(all.most).toBeLessThan(2 * 3_600_000)
  expect(left).toEqual({ median: 0, most: 0 })
})

test('a channel of one’s own gets it as soon', () => {
  expect(appOf(planned(pool({ channel: 'lts' }))).all.most).toBeLessThan(2 * 3_600_000)
  expect(
    planned(pool({ channel: 'lts', strategy: 'reboot', window: { start: '04:00', length: '1h' } })).broken,
  ).toHaveProperty(['never-all-rebooting'])
})

test('with a window machines wait for it, and too short a one leaves some behind', () => {
  const day = 24 * 3_600_000
  expect(appOf(planned(pool({ window: { start: '04:00', length: '1h' } }))).all.most).toBeGreaterThan(2 * 3_600_000)
  const short = appOf(planned(pool({ window: { start: '04:00', length: '1m' } })))
  expect(short.left.median).toBeGreaterThan(0)
  expect(short.all.median).toBeGreaterThan(day)
})

test('a cluster’s own limits hold, unless the plan is for another', () => {
  const window = { start: '04:00', length: '1h' }
  const brokenWith = (max?: number) => planned(pool({ window }), max, REALISTIC_UPDATES, { app: 3 }).broken
  expect(brokenWith()).toHaveProperty(['never-all-rebooting'])
  expect(brokenWith(1)).toEqual({})
})

test('a wait that is not over at the end is not none', () => {
  const { wait } = appOf(planned(pool(), 0))
  expect(wait).toEqual({ median: Infinity, most: Infinity })
})

const stepsFor = (...policies: Partial<Policy>[]) =>
  policies.map((policy) => ({ do: 'set-policy', track: 'stable', policy }) as const)

const NIGHTLY = { start: '04:00', length: '1h' }

test.each<[string, Partial<MachineSpec>, Partial<Policy>[], number]>([
  ['a machine in Berlin', { window: NIGHTLY, timeZone: 'Europe/Berlin' }, [], 12],
  ['a machine in Tokyo', { window: NIGHTLY, timeZone: 'Asia/Tokyo' }, [], 1],
  ['a window of Berlin', { window: { ...NIGHTLY, zone: 'Europe/Berlin' } }, [], 12],
  ['an office where it is at first', {}, [{ officeHours: true }], 12],
  ['an office that moved to Tokyo', {}, [{ officeHours: true }, { timeZone: 'Asia/Tokyo' }], 1],
  ['a server without office hours', {}, [{ timeZone: 'Europe/Berlin' }], 1],
])('where clocks change for the summer rollouts begin in every month: %s', (_, having, policies, months) => {
  const setting = { topology: pool(having), tuning: REALISTIC_UPDATES, policies: stepsFor(...policies) }
  const starts = Array.from({ length: 52 }, (_, number) => rolloutOf(setting, number).startsAt?.slice(5, 7))
  expect(new Set(starts).size).toBe(months)
})

test('a release waits for the end of a blackout, and other weeks know of none', () => {
  const { freezes, ...ordinary } = planned(pool({ blackout: ['2026-01-06..2026-01-08'] }))
  const day = 24 * 3_600_000
  expect(appOf(ordinary).all.most).toBeLessThan(day)
  expect(freezes).toEqual([{ dates: '2026-01-06..2026-01-08', allMs: expect.any(Number) }])
  expect(Math.floor(freezes[0]!.allMs / day)).toBe(3)
  expect(planned(pool({ blackout: ['2026-01-06'], strategy: 'off' })).freezes).toMatchObject([{ allMs: Infinity }])
})

test('blackouts that follow each other are waited out together', () => {
  const { freezes } = planned(pool({ blackout: ['2026-12-25', '2026-12-24', '2026-12-26', '2026-12-31'] }))
  expect(freezes.map(({ allMs }) => Math.floor(allMs / (24 * 3_600_000)))).toEqual([2, 3, 1, 1])
})

test('a machine that boots slowly holds up the others', () => {
  const { machines } = pool()
  const slow = machines.map((machine) => (machine.id === 'm1' ? { ...machine, bootMs: 2 * 3_600_000 } : machine))
  expect(appOf(planned({ machines: slow })).all.median).toBeGreaterThan(2 * 3_600_000)
})

test('a machine that never comes back holds up its group, until its slot is freed or there is another one', () => {
  const [loss] = planned(pool()).losses
  expect(loss).toMatchObject({ group: 'app', others: 2, stuck: 2 })
  expect(loss?.remedy).toBe(`locksmithctl --group app unlock ${loss?.machine}`)
  expect(planned(pool(), 2).losses).toMatchObject([{ stuck: 0 }])
})

test.each([
  [2, true],
  [3, false],
])('of %i members, that one takes the store with it: %s', (both, losesStore) => {
  const machines = cluster({ both }).machines.map((machine) => ({ ...machine, channel: 'stable' }))
  expect(planned({ machines }).losses).toMatchObject([{ losesStore }])
})

test('a group has its windows also where no machine misses one', () => {
  const figures = appOf(planned(pool({ window: { start: '00:00', length: '23h' } })))
  expect(figures).toMatchObject({ hasWindows: true, left: { most: 0 } })
})

test('a rollout has time for machines that soak, and says where it was given up', () => {
  const hour = 3_600_000
  const soaking = planned(pool({ soakMs: 20 * hour }))
  expect([Math.floor(appOf(soaking).all.median / (20 * hour)), soaking.cutMs]).toEqual([2, undefined])
  const weekly = planned(pool({ window: { start: 'Sat 04:00', length: '20s' } }), 2)
  expect(appOf(weekly).all.most).toBe(Infinity)
  expect(weekly.cutMs).toBeGreaterThan(8 * 24 * hour)
  expect(weekly.losses).toMatchObject([{ stuck: 0 }])
})

test.each(['etcd-lock', 'fleetlock'] as const)('machines that take turns by %s wait for each other', (strategy) => {
  const hour = 3_600_000
  expect(Math.round(appOf(planned(pool({ strategy, soakMs: 10 * hour }))).wait.median / (10 * hour))).toBe(2)
})

test('a group whose weekly window is just over when the one before it is done has the next', () => {
  const [member, first, ...later] = pool({ window: { start: 'Sat 22:00', length: '1h' } }).machines
  const canary = { ...first!, group: 'canary', window: { start: 'Sun 02:00', length: '1h' } }
  const done = planned({ machines: [member!, canary, ...later.map((machine) => ({ ...machine, after: [canary.id] }))] })
  expect(done.cutMs).toBeUndefined()
  expect(appOf(done).all.most / (24 * 3_600_000)).toBeGreaterThan(8)
})

const under = (policy: Partial<Policy>, topology = pool(), track = 'stable'): Plan =>
  planFor({ topology, tuning: REALISTIC_UPDATES, policies: [{ do: 'set-policy', track, policy }] })

test.each(['stable', 'lts'])(
  'a server that grants one update a day on %s takes a day for each further machine',
  (channel) => {
    const day = 24 * 3_600_000
    const paced = under({ maxUpdatesPerPeriod: 1, periodMs: day }, pool({ channel }), channel)
    const { median, most } = appOf(paced).all
    expect([Math.floor(median / day), Math.floor(most / day), paced.cutMs, paced.stopped]).toEqual([
      2,
      2,
      undefined,
      undefined,
    ])
  },
)

test('with office hours a release that is published on Friday night waits for Monday', () => {
  const hour = 3_600_000
  const policies = [{ do: 'set-policy', track: 'stable', policy: { officeHours: true, timeZone: 'UTC' } }] as const
  const setting = { topology: pool(), tuning: REALISTIC_UPDATES, startsAt: '2026-01-09T06:00:00Z', policies }
  const { median } = appOf(planFor(setting)).all
  expect(median / hour).toBeGreaterThan(63)
  expect(median / hour).toBeLessThan(65)
})

test('in safe mode the wait for a window stops the rollout, unless updates have time for it', () => {
  const nightly = pool({ window: { start: '04:00', length: '1h' } })
  const hasty = under({ safeMode: true, maxUpdatesPerPeriod: 1 }, nightly)
  expect([hasty.stopped, appOf(hasty).all.median, hasty.cutMs]).toEqual([{ stable: 3 }, Infinity, undefined])
  const patient = under({ safeMode: true, maxUpdatesPerPeriod: 1, updateTimeoutMs: 26 * 3_600_000 }, nightly)
  expect([patient.stopped, appOf(patient).all.most < Infinity]).toEqual([undefined, true])
  expect(patient.losses).toMatchObject([{ stops: 'stable' }])
})

test('that safe mode stops a release in a blackout is told of the blackout', () => {
  const policy = { safeMode: true, updateTimeoutMs: 48 * 3_600_000 }
  const { stopped, freezes } = under(policy, pool({ blackout: ['2026-12-20..2027-01-03'] }))
  expect([stopped, freezes]).toMatchObject([undefined, [{ allMs: Infinity, stopped: ['stable'] }]])
})

test('there is no plan without a policy that the server refuses after those before it', () => {
  const policies = stepsFor({ timeZone: '' }, { officeHours: true })
  expect(() => planFor({ topology: pool(), tuning: REALISTIC_UPDATES, policies })).toThrow(
    expect.objectContaining({
      step: expect.objectContaining(policies[1]!),
      message: expect.stringContaining('need a time zone'),
    }),
  )
})

test('a policy that breaks a promise is told', () => {
  const members = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, channel: 'stable' }))
  const longBoots = { ...REALISTIC_UPDATES, bootMs: 30 * 60_000 }
  expect(planned({ machines: members }, 1, longBoots).broken).toEqual({})
  expect(planned({ machines: members }, 3, longBoots).broken['etcd-quorum']).toBeGreaterThan(0)
})

const fileOf = (groups: object): Topology => machinesOf({ etcd: 3, ...groups })

test('a promise that breaks only once a machine is gone counts, and that others wait for it does not', () => {
  const topology = fileOf({ app: { machines: 2 } })
  const hasty = planned(topology, undefined, REALISTIC_UPDATES, { etcd: 2 })
  expect(hasty.losses.map(({ broken }) => broken)).toEqual([['etcd-quorum'], undefined])
  expect(hasty.broken).toEqual({ 'etcd-quorum': 1 })
  expect(planned(topology).broken).toEqual({})
})

test('a promise that breaks anyway is not laid to a machine that is gone', () => {
  const { broken, losses } = planned(fileOf({ etcd: 1, app: { machines: 2 } }))
  expect([broken, losses.map((loss) => loss.broken)]).toEqual([{ 'etcd-quorum': 3 }, [undefined, undefined]])
})

test('those wait for a machine that is gone too who come after its followers', () => {
  const [app, edge] = ['canary', 'app'].map((after) => ({ machines: 2, after }))
  const { losses } = planned(fileOf({ canary: { machines: 1 }, app, edge }))
  expect(losses.map(({ waiting }) => waiting)).toEqual([0, 4, 2, 0])
})

test('a machine that takes no updates is not held up by one that is gone', () => {
  const machines = pool().machines.map((machine) =>
    machine.id === 'm3' ? { ...machine, channel: undefined } : machine,
  )
  expect(planned({ machines }).losses).toMatchObject([{ others: 2, stuck: 1 }])
})

test('a plan says that it is of reboots where no machine takes updates', () => {
  expect(planned(pool({ channel: undefined })).withoutUpdates).toBe(true)
  expect(planned(pool())).not.toHaveProperty('withoutUpdates')
})

const shop = (...blackout: string[]) => ({ machines: 1, blackout })
const SATURDAYS = { machines: 1, window: 'Sat 04:00 2h' }

// 2026-12-20 is a Sunday
test.each([
  ['a group that is not under it goes on', { shop: shop('2026-12-20..2027-01-03'), batch: SATURDAYS }, [15]],
  ['nor does it wait for a long one', { shop: shop('2026-12-20..2027-12-19'), batch: SATURDAYS }, [365]],
  [
    'it holds nobody who takes updates',
    { shop: { ...shop('2026-12-20..2027-12-19'), channel: false }, batch: SATURDAYS },
    [6],
  ],
  [
    'a group comes after one that is under it',
    { shop: shop('2026-12-20..2027-12-19'), batch: { ...SATURDAYS, after: 'shop' } },
    [370],
  ],
  [
    'a longer one begins on the same day',
    { canary: shop('2026-12-20..2026-12-31'), app: { ...shop('2026-12-20..2026-12-22'), after: 'canary' } },
    [12, 12],
  ],
  [
    'the next begins before the window opens',
    { shop: { ...SATURDAYS, ...shop('2026-12-20..2026-12-22', '2026-12-25..2027-01-10') } },
    [27, 22],
  ],
])('the days that a release takes from the beginning of a blackout: %s', (_, groups, days) => {
  expect(planned(fileOf(groups)).freezes.map(({ allMs }) => Math.floor(allMs / (24 * 3_600_000)))).toEqual(days)
})
