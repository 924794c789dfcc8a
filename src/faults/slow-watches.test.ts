import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { fleetTimes } from '../schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { describeOperation } from '../schedule/words.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'

const machines = cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } }))
const slow = { when: { at: 0 }, do: 'slow-watches', machine: 'm2', delayMs: 700, forMs: 2_000 } as const
const file = '[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\nGlobal=true\n'
const start = (at: number): Step => ({ when: { at }, do: 'start-unit', machine: 'm0', unit: 'a.service', file })

const setting = { seatrial: 'schedule', version: 1, seed: 1 } as const

function played(...steps: readonly Step[]) {
  const schedule: Schedule = { ...setting, topology: { machines }, tuning: fleetTimes(QUICK), steps }
  const { recording, judgement } = runTrialNow(simWorld, schedule, reference)
  expect(judgement.verdict).toBe('holds')
  const seen = recording.events.flatMap((event) => (event.kind === 'step.witnessed' ? [event.verdict] : []))
  const upAt = (machine: string) =>
    recording.events.find((event) => event.kind === 'unit.up' && event.machine === machine)!.at
  return { seen, lateMs: Math.round((upAt('m2') - upAt('m1')) / 100) * 100 || 0, events: recording.events }
}

test('a machine starts a unit later by so much, and keeps its session', () => {
  const { seen, lateMs, events } = played(slow, start(500))
  expect([seen, lateMs]).toEqual([['seen', 'seen'], 700])
  expect(events.filter(({ kind }) => kind === 'fleet.joined')).toHaveLength(machines.length)
})

test('afterwards it is as quick as the others', () => {
  expect(played(slow, start(3_000)).lateMs).toBe(0)
})

test('it lasts about as long as it says, and the cluster settles only once all has been told', () => {
  const { seen, lateMs, events } = played({ ...slow, delayMs: 25_000 }, start(1_500))
  const [applied, mended] = ['step.applied', 'step.mended'].map(
    (kind) => events.find((event) => event.kind === kind)!.at,
  )
  expect(mended! - applied!).toBeLessThan(slow.forMs + QUICK.callTimeoutMs / 2)
  expect([seen, lateMs]).toEqual([['seen', 'seen'], 25_000])
})

test('a slow link that outlasts it is not taken for it', () => {
  const link = { when: { at: 0 }, do: 'slow-link', machine: 'm2', delayMs: 100, forMs: 14_500 } as const
  expect(played({ ...slow, delayMs: 100, forMs: 100 }, link, start(0)).seen).not.toContain('unseen')
})

test.each([
  ['its end', { when: { at: 2_000 }, do: 'defragment', machine: 'm0', forMs: 30_000 }, ['seen', 'moot']],
  ['its beginning', { when: { at: 0 }, do: 'defragment', machine: 'm0', forMs: 4_000 }, ['moot', 'seen']],
] as const)('a member that makes a watch and tells it nothing is no witness of %s', (_, stalled, seen) => {
  const steps = [stalled, { ...slow, machine: 'm0', when: { at: 10 } }]
  const schedule = { ...setting, topology: cluster({ both: 1 }), tuning: { ...QUICK, stormMs: 60_000 }, steps }
  const { events } = runTrialNow(simWorld, schedule, reference).recording
  const own = events.flatMap((event) => (event.kind === 'step.witnessed' && event.step === 2 ? [event.verdict] : []))
  expect(own).toEqual(seen)
})

test('systemd may start a destroyed unit again on a machine that has yet to hear of that', () => {
  const unit = { machine: 'm0', unit: 'b.service' }
  const restarts =
    '[Service]\nExecStart=/usr/bin/app --exit 1 --after-ms 7000\nRestart=always\n[X-Fleet]\nMachineID=m2\n'
  const { events } = played(
    start(0),
    { when: { at: 0 }, do: 'start-unit', ...unit, file: restarts },
    { ...slow, when: { at: 1_000 }, delayMs: 9_000 },
    { when: { at: 1_100 }, do: 'destroy-unit', ...unit },
  )
  expect(events.filter((event) => event.kind === 'unit.up' && event.unit === unit.unit)).toHaveLength(2)
})

test('it says whose watches are slow', () => {
  expect(describeOperation(slow)).toBe('slow the watches of m2 by 700 ms for 2 s')
})
