import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { QUICK } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes, inZones } from './fleet-arbitrary.ts'
import { isFault } from './kinds.ts'
import { type Schedule, scheduleSchema, type Step } from './schedule.ts'
import { asSeveralLost } from './several-lost-arbitrary.ts'

const file = '[Service]\nExecStart=/usr/bin/app --own\n'
const START: Step = { when: { at: 0 }, do: 'start-unit', machine: 'm1', unit: 'own.service', file }

function drawn(shape: Parameters<typeof cluster>[0], mayAddUnits = true, steps = [START]): readonly Schedule[] {
  const setting = { topology: inZones(cluster(shape), [], new Map()), tuning: fleetTimes(QUICK) }
  const schedule = { seatrial: 'schedule', version: 1, ...setting, steps } as const
  return Array.from({ length: 50 }, (_, seed) => asSeveralLost({ ...schedule, seed }, mayAddUnits) ?? []).flat()
}

const deadIn = ({ steps }: Schedule): readonly string[] =>
  steps.flatMap((step) => (isFault(step) && 'machine' in step ? (step.machine ?? []) : []))

test.each([
  [{ both: 5 }, [2]],
  [{ members: 1, workers: 3 }, [2]],
  [{ members: 3, workers: 5 }, [2, 3]],
  [{ both: 3, workers: 2 }, [2, 3]],
])('of %j so many die that the store and fleet can go on: %j', (shape, counts) => {
  const all = drawn(shape)
  expect([...new Set(all.map((each) => deadIn(each).length))].toSorted((a, b) => a - b)).toEqual(counts)
  for (const schedule of all) {
    const [dead, members] = [deadIn(scheduleSchema.parse(schedule)), membersOf(schedule.topology)]
    expect(members.filter((id) => !dead.includes(id)).length).toBeGreaterThan(members.length / 2)
    expect(firstFleetOf(schedule.topology).some((id) => !dead.includes(id))).toBe(true)
  }
})

test.each([{ both: 3 }, { members: 3, workers: 2 }])('%j cannot spare two', (shape) => expect(drawn(shape)).toEqual([]))

test('each that dies has a unit, whose failover is judged', () => {
  const all = drawn({ members: 1, workers: 4 })
  expect(all.length).toBeGreaterThan(10)
  for (const schedule of all) {
    const { verdict, invariants } = runTrialNow(simWorld, schedule, reference).judgement
    const failover = invariants.find(({ id }) => id === 'failover-in-time')?.verdict
    expect(verdict).toBe('holds')
    // its session ends, and its claim is freed
    expect(failover?.kind === 'holds' && failover.judged).toBeGreaterThanOrEqual(2 * deadIn(schedule).length)
  }
})

test('units of one’s own are all that runs, and without any nothing is drawn', () => {
  const shape = { members: 1, workers: 3 }
  expect(drawn(shape, false)[0]?.steps.filter((step) => !isFault(step))).toEqual([START])
  expect(drawn(shape, false, [])).toEqual([])
})
