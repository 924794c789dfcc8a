// Gives the machine that is added to a cluster the id of one that is there, as clones of one disk have it (coreos/fleet #1241, #1533): only
// one of them may be in the registry. As in turns-arbitrary.ts it follows from the schedule's own seed, and takes no draw from all the rest.

import type { MachineSpec } from '../machine/topology.ts'
import type { Schedule } from './schedule.ts'
import { scattered } from './chance.ts'

/** One in so many of the machines that are added. */
const EACH = 4

export function withSameId(schedule: Schedule): Schedule {
  const { machines } = schedule.topology
  const chance = scattered(schedule.seed + 8)
  const there = machines.filter(({ fleet, spare }) => fleet !== undefined && spare !== true)
  const original = there[Math.floor(chance / EACH) % Math.max(1, there.length)]
  if (chance % EACH !== 0 || original === undefined) return schedule
  const cloned = (spec: MachineSpec): MachineSpec =>
    spec.spare && spec.fleet ? { ...spec, fleet: { ...spec.fleet, id: original.id } } : spec
  return { ...schedule, topology: { machines: machines.map(cloned) } }
}
