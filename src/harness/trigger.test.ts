import { expect, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { describeStep } from '../schedule/words.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { runTrialNow } from './trial.ts'

const compactAt = (nth: number): Step => ({ when: { on: 'reboot.started', nth, plusMs: 0 }, do: 'compact' })

test.each([1, 2, 3, 4])('a step waits for reboot number %i of three', (nth) => {
  const topology = cluster({ both: 3 })
  const asks = topology.machines.map(({ id }): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine: id }))
  const steps = [compactAt(nth), ...asks]
  const { events } = runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 1, topology, tuning: QUICK, steps },
    reference,
  ).recording
  const reboots = events.filter(({ kind }) => kind === 'reboot.started')
  expect(reboots).toHaveLength(3)
  expect(events.find((event) => event.kind === 'step.applied' && event.step === 1)?.at).toBe(reboots[nth - 1]?.at)
})

test.each(['etcd-lock', 'fleetlock'] as const)('a step waits for the second grant of the lock by %s', (strategy) => {
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, group: 'all', strategy }))
  const asks = machines.map(({ id }): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine: id }))
  const steps: Step[] = [{ when: { on: 'lock.granted', nth: 2, plusMs: 0 }, do: 'compact' }, ...asks]
  const { events } = runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning: QUICK, steps },
    reference,
  ).recording
  const [, second] = events.filter(({ kind }) => kind === 'reboot.started')
  expect(events.find((event) => event.kind === 'step.applied' && event.step === 1)).toMatchObject({ at: second?.at })
})

test.each(['1st', '2nd', '3rd', '4th', '12th', '22nd'])('and says that it is the %s', (nth) => {
  expect(describeStep(compactAt(Number.parseInt(nth)))).toContain(
    `when any machine begins a reboot for the ${nth} time:`,
  )
})
