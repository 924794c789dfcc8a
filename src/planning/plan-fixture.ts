// Plans for tests: of three rollouts, simulated in the thread of the test.

import type { Topology } from '../machine/topology.ts'
import { parseSchedule } from '../schedule/codec.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { plan, type Plan, simulated } from './plan.ts'
import type { Planned } from './rollout.ts'

export function planFor(setting: Planned, max?: number, rollouts = 3): Plan {
  const planning = plan(setting, rollouts, max)
  for (let next = planning.next(); ;) {
    if (next.done) return next.value
    next = planning.next(next.value.map((asked) => simulated(simWorld, setting, asked)))
  }
}

/** The machines of a cluster's file with these groups. */
export const machinesOf = (groups: object): Topology =>
  parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups })).topology
