// What a machine keeps while it is cut off from the store, and that the judge sees who keeps less.

import { expect, test } from '@jest/globals'
import fencedAtOnce from '../platforms/seeded-bugs/fenced-at-once.ts'
import { judge, violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { REALISTIC } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const ID = 'outages-ridden-out'
const [unit, file] = ['a.service', '[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\nGlobal=true\n']

const cutOff = (at: number, forMs: number): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: fleetTimes(REALISTIC) },
  topology: { machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
  steps: [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file },
    { when: { at }, do: 'cut', machine: 'm1', direction: 'both', forMs },
  ],
})

test('an outage of three seconds costs nothing, whenever between two keep-alives it begins', () => {
  const schedules = Array.from({ length: 10 }, (_, second) => cutOff(60_000 + 1_000 * second, 3_000))
  const [sound, hasty] = [reference, fencedAtOnce].map((platform) =>
    schedules.flatMap((schedule) => violatedBy(runTrialNow(simWorld, schedule, platform).judgement)),
  )
  expect(sound).toEqual([])
  expect(new Set(hasty)).toEqual(new Set([ID]))
})

test('a long one closes the fence, which must leave a global unit alone', () => {
  const { schedule, recording, judgement } = runTrialNow(simWorld, cutOff(60_000, 90_000), reference)
  expect(judgement.invariants.find(({ id }) => id === ID)?.verdict).toEqual({ kind: 'holds', judged: 2 })
  const killed = recording.events.map((event) => (event.kind === 'fleet.fenced' ? { ...event, units: [unit] } : event))
  expect(violatedBy(judge(schedule, killed))).toContain(ID)
})
