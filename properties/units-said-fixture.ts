// People's units on a small cluster, and what a run says of them.

import { runTrialNow, type Tried } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

export function tried(steps: readonly object[], machines = 1, image?: string): Tried {
  const groups = { etcd: { machines: 1, channel: false }, app: { machines, channel: false, units: {} } }
  const written = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps }))
  const schedule = {
    ...written,
    topology: { machines: written.topology.machines.map((spec) => ({ ...spec, ...(image && { image }) })) },
  }
  return runTrialNow(simWorld, schedule, reference)
}

/** `holds`, or why the run is undecided. */
export function said(steps: readonly object[], machines = 1, image?: string): string {
  const { verdict, invariants } = tried(steps, machines, image).judgement
  const steady = invariants.find(({ id }) => id === 'steady-state')?.verdict
  return steady?.kind === 'undecided' ? steady.why : verdict
}

export const order = (does: string, unit: string, at: number) => ({ when: { at }, do: does, machine: 'app-1', unit })
export const brought = (does: string, unit: string, lines: readonly string[]) => ({
  ...order(does, unit, 0),
  file: `${lines.join('\n')}\n`,
})
export const start = (unit: string, ...lines: readonly string[]) => brought('start-unit', unit, ['[Service]', ...lines])

export const APP = 'ExecStart=/usr/bin/app --port 8080'
export const CUT = { when: { at: 200_000 }, do: 'power-cut', machine: 'app-1', forMs: 5_000 }
