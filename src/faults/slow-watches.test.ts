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

function played(...steps: readonly Step[]) {
  const schedule: Schedule = {
    seatrial: 'schedule',
    version: 1,
    seed: 1,
    topology: { machines },
    tuning: fleetTimes(QUICK),
    steps,
  }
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

test('one that is over before its first message has come is witnessed too', () => {
  expect(played({ ...slow, forMs: 100 }, start(3_000)).seen).toEqual(['seen', 'seen'])
})

test('it says whose watches are slow', () => {
  expect(describeOperation(slow)).toBe('slow the watches of m2 by 700 ms for 2 s')
})
