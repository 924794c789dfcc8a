import { expect, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { fleetTimes } from '../schedule/fleet-arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { Tally, together } from './hunt-tally.ts'
import { runTrialNow, type Tried } from './trial.ts'

const machines = cluster({ both: 1 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } }))

/** A unit for each program. */
function running(seed: number, ...programs: readonly string[]): Tried {
  const steps = programs.map((program, index): Step => {
    const file = `[Service]\nExecStart=${program}\n`
    return { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: `u${index}.service`, file }
  })
  const setting = { topology: { machines }, tuning: fleetTimes(QUICK) }
  return runTrialNow(simWorld, { seatrial: 'schedule', version: 1, seed, ...setting, steps }, reference)
}

function tallyOf(...runs: readonly Tried[]) {
  const tally = new Tally()
  for (const run of runs) tally.add(run)
  return tally.at(0)
}

test('of the undecided runs the shortest is kept with its reason, however the runs are shared out', () => {
  const [held, long] = [running(0, '/usr/bin/app'), running(1, '/usr/bin/app', '/bin/false')]
  const [short, asShort] = [running(2, '/bin/false'), running(3, '/bin/false')]
  const all = tallyOf(held, long, asShort, short)
  expect(all.undecided).toBe(3)
  expect(all.open).toMatchObject({ 'steady-state': 3 })
  expect(all.shortestUndecided).toEqual({
    schedule: short.schedule,
    invariant: 'steady-state',
    why: expect.stringContaining('u0.service'),
  })
  expect(together([tallyOf(short, long), tallyOf(held), tallyOf(asShort)], 0)).toEqual(all)
  expect(tallyOf(held)).not.toHaveProperty('shortestUndecided')
})
