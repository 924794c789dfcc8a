// Disables the engine of some machines, as large clusters do to spare etcd (coreos/fleet PR #1263). As in same-id-arbitrary.ts it follows
// from the schedule's own seed, and takes no draw from all the rest.

import { firstFleetOf, type MachineSpec } from '../machine/topology.ts'
import { below, oneOf } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'

/** One in so many of the clusters that run units. */
const EACH = 8

/** One machine that stays keeps its engine: without any, units are rightly said to be left where they are. Of the others most lose it. */
export function withDisabledEngines(schedule: Schedule): Schedule {
  const { seed, topology, steps } = schedule
  if (below(EACH, seed, 72) !== 0) return schedule
  const staying = firstFleetOf(topology).filter((id) => !steps.some((step) => takesAway(step, id)))
  const kept = oneOf(staying, seed, 73)
  // which of two machines with one id is in the registry is left open
  if (kept === undefined || topology.machines.some(({ fleet }) => fleet?.id !== undefined)) return schedule
  const disabled = (spec: MachineSpec, index: number): MachineSpec =>
    spec.fleet && spec.id !== kept && below(4, seed, 74 + index) !== 0
      ? { ...spec, fleet: { ...spec.fleet, engine: false } }
      : spec
  return { ...schedule, topology: { machines: topology.machines.map(disabled) } }
}

const takesAway = (step: Step, machine: string): boolean =>
  (step.do === 'remove-machine' || (step.do === 'power-cut' && step.forMs === undefined)) && step.machine === machine
