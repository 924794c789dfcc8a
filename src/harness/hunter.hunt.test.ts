import { expect, test } from '@jest/globals'
import { spare } from '../actions/set-max.ts'
import { bootGood, rebootWanted } from '../locksmith/daemon.ts'
import { acquire } from '../locksmith/lock.ts'
import type { Platform } from '../machine/platform.ts'
import { reboot } from '../machine/reboot.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { record } from '../runtime/operation.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { mostEventsOf, PATIENCE } from './flood.ts'
import { Tally } from './hunt-tally.ts'
import { Hunter } from './hunter.ts'
import { runTrialNow, type Tried } from './trial.ts'

/** Never gives its slot back. */
const keepsItsSlot: Platform = {
  ...reference,
  *lockDaemon(context, notices) {
    if (!(yield* bootGood(notices))) yield* rebootWanted(notices)
    const taken = yield* acquire(context.spec.group, context.spec.id)
    if (taken.kind === 'done') yield* reboot(context, taken.revision)
  },
}

/** It ends before anybody could say that the slot should have been given back. */
const short: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: cluster({ both: 3 }),
  tuning: { ...QUICK, settleMs: 3_000 },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }],
}

test.each([
  ['is found', keepsItsSlot, 'locks-drain', 2],
  ['is nothing where the platform is sound', reference, undefined, 1],
])('what more time would have shown %s', (_, platform, invariant, runs) => {
  let played = 0
  const hunter = new Hunter({ world: simWorld, platform, clock: () => 0, onTrial: () => played++ })
  expect(hunter.look(short, new Tally())?.invariant).toBe(invariant)
  expect(played).toBe(runs)
})

test.each([
  ['the next time', 0],
  ['once it is shrunk', 2],
])('a find that does not show %s is handed over as it was found', (_, shownAgain) => {
  let left = Infinity
  const world: InstantWorld = {
    ...simWorld,
    runNow: (trial) =>
      simWorld.runNow(trial.platform === keepsItsSlot && left-- <= 0 ? { ...trial, platform: reference } : trial),
  }
  const schedule = { ...short, tuning: QUICK, steps: [...short.steps, ...short.steps] }
  const hunter = new Hunter({ world, platform: keepsItsSlot, clock: () => 0 })
  const hit = hunter.look(schedule, new Tally())
  left = shownAgain
  expect(hit && hunter.shrink(hit, 'locks-drain')).toMatchObject({ minimal: hit?.tried, flaky: true })
})

test('a find whose runs are long is shrunk in fewer of them', () => {
  const note = { source: 'notes', kind: 'unit.assumed', machine: 'm0', unit: 'a.service', program: 'b' } as const
  const long: InstantWorld = {
    ...simWorld,
    runNow(trial) {
      const { events, ...recording } = simWorld.runNow(trial)
      const notes = Array.from({ length: 100_000 }, (_, n) => ({ ...note, id: `notes/${n + 1}`, seq: n + 1, at: 0 }))
      return { ...recording, events: [...notes, ...events] }
    },
  }
  const runsIn = (world: InstantWorld): number => {
    const hunter = new Hunter({ world, platform: keepsItsSlot, clock: () => 0 })
    const hit = hunter.look(short, new Tally())
    expect(hit?.invariant).toBe('locks-drain')
    return hunter.shrink(hit!, 'locks-drain').shrink.runs
  }
  expect(runsIn(long)).toBe(5)
  expect(runsIn(simWorld)).toBeGreaterThan(5)
})

test('a find that is small enough is not made any smaller', () => {
  const twice = { ...short, steps: [...short.steps, ...short.steps, ...short.steps] }
  const leftOf = (most: number): number => {
    const isSmallEnough = ({ steps }: Schedule) => steps.length <= most
    const hunter = new Hunter({ world: simWorld, platform: keepsItsSlot, clock: () => 0, isSmallEnough })
    return hunter.shrink(hunter.look(twice, new Tally())!, 'locks-drain').minimal.schedule.steps.length
  }
  expect([leftOf(3), leftOf(0)]).toEqual([3, 1])
})

/** Asks without a pause while the lock is held. */
const neverWaits: Platform = {
  ...reference,
  *lockDaemon(context, notices) {
    if (!(yield* bootGood(notices))) yield* rebootWanted(notices)
    const { group, id: by } = context.spec
    while ((yield* acquire(group, by)).kind !== 'done') yield* record({ kind: 'lock.busy', group, by, holders: [] })
  },
}

const shutOut: Schedule = {
  ...short,
  tuning: { ...QUICK, stormMs: 3_600_000, settleMs: 3_600_000 },
  steps: [
    { when: { at: 0 }, do: 'set-max', group: '', max: 0 },
    { when: { at: 1_000 }, do: 'ask-reboot', machine: 'm0' },
  ],
}

test.each<[string, Schedule]>([
  ['while it settles', shutOut],
  [
    'in its storm',
    { ...shutOut, steps: [...shutOut.steps, { when: { at: 3_000_000 }, do: 'ask-reboot', machine: 'm1' }] },
  ],
])('a run that is flooded %s ends where its promise breaks, and shrinks like any other', (_, schedule) => {
  const hunter = new Hunter({ world: simWorld, platform: neverWaits, clock: () => 0 })
  const hit = hunter.look(schedule, new Tally())!
  expect(hit.invariant).toBe('backs-off')
  expect(hit.tried.recording.events.length).toBeLessThan(5_000)
  expect(runTrialNow(simWorld, hit.tried.schedule, neverWaits).judgement).toEqual(hit.tried.judgement)
  const { minimal } = hunter.shrink(hit, 'backs-off')
  expect(minimal.schedule.steps.map((step) => step.do).toSorted()).toEqual(['ask-reboot', 'kill-member'])
  expect(minimal.schedule.topology.machines.length).toBeLessThan(3)
})

test('a flooded run that breaks no promise that is looked for is played to its end', () => {
  const schedule = { ...shutOut, tuning: { ...QUICK, settleMs: 400_000 } }
  let tried!: Tried
  const options = { world: simWorld, platform: neverWaits, clock: () => 0, invariant: 'reboot-limit' }
  const hunter = new Hunter({ ...options, onTried: (each) => (tried = each) })
  expect(hunter.look(schedule, new Tally())).toBeUndefined()
  expect(tried.recording.events.length).toBeGreaterThan(mostEventsOf(schedule))
  expect(tried.recording.events.at(-1)).toMatchObject({ kind: 'phase', phase: 'judge' })
})

test('but not for hours: one that is flooded many times over is judged as far as it came', () => {
  const schedule = { ...shutOut, topology: cluster({ both: 1 }) }
  let tried!: Tried
  const options = { world: simWorld, platform: neverWaits, clock: () => 0, invariant: 'reboot-limit' }
  const hunter = new Hunter({ ...options, onTried: (each) => (tried = each) })
  expect(hunter.look(schedule, new Tally())).toBeUndefined()
  expect(tried.schedule.tuning.settleMs).toBeLessThan(schedule.tuning.settleMs / 10)
  expect(tried.recording.events.length).toBeLessThanOrEqual(PATIENCE * mostEventsOf(schedule))
  expect(tried.recording.events.at(-1)).toMatchObject({ kind: 'phase', phase: 'judge' })
})

test('a find on the reference is not shrunk to members that reboot under different locks', () => {
  const machines = cluster({ both: 3 }).machines.map((each) => ({
    ...each,
    group: 'all',
    strategy: 'fleetlock' as const,
  }))
  // a steady-state of the boot before frees the slot of m0
  const steps: Schedule['steps'] = [
    {
      when: { at: 0 },
      do: 'lose-answer',
      machine: 'm0',
      calls: 'requests',
      applied: true,
      lateMs: 2_000,
      forMs: 1_000,
    },
    { when: { at: 1_000 }, do: 'power-cut', machine: 'm0', forMs: 100 },
    { when: { at: 2_000 }, do: 'ask-reboot', machine: 'm0' },
    { when: { at: 5_000 }, do: 'ask-reboot', machine: 'm1' },
    { when: { on: 'reboot.started', plusMs: 0 }, do: 'power-cut', machine: 'm0', forMs: 5_000 },
  ]
  const hunter = new Hunter({ world: simWorld, platform: reference, clock: () => 0, invariant: 'etcd-quorum' })
  const hit = hunter.look({ ...short, seed: 0, tuning: QUICK, topology: { machines }, steps }, new Tally())!
  const { topology, steps: left } = hunter.shrink(hit, 'etcd-quorum').minimal.schedule
  expect(new Set(topology.machines.map(({ group }) => group)).size).toBe(1)
  expect(left.map((step) => step.do)).toContain('lose-answer')
})

test('a find on the reference is not shrunk to a limit that its group cannot spare', () => {
  const lonely = cluster({ both: 5 }).machines.map((machine, index) => ({ ...machine, group: index < 4 ? '' : 'own' }))
  const asks = ['m0', 'm1', 'm4'].map((machine) => ({ when: { at: 1_000 }, do: 'ask-reboot' as const, machine }))
  const steps = [{ when: { at: 0 }, do: 'set-max' as const, group: '', max: 2 }, ...asks]
  const hunter = new Hunter({ world: simWorld, platform: reference, clock: () => 0, invariant: 'etcd-quorum' })
  const hit = hunter.look({ ...short, tuning: QUICK, topology: { machines: lonely }, steps }, new Tally())!
  const { topology, steps: left } = hunter.shrink(hit, 'etcd-quorum').minimal.schedule
  expect(left.filter((step) => step.do === 'set-max' && step.max > spare(topology, step.group))).toEqual([])
  expect(topology.machines.map(({ group }) => group)).toContain('own')
})
