// A hunt on a cluster of one's own asks whether its policy is safe. A drawn step may give a machine another window or strategy, but not
// where the policy rests on those: that it is unsafe without them is no find.

import { type MachineSpec, machineOf, strategyOf, type Topology } from '../machine/topology.ts'
import type { Operation, Schedule } from './schedule.ts'

export function withItsPolicy(schedule: Schedule): Schedule {
  const { topology, steps } = schedule
  return { ...schedule, steps: steps.filter((step) => !undoesPolicy(step, topology)) }
}

export function undoesPolicy(step: Operation, topology: Topology): boolean {
  if (step.do !== 'configure') return false
  const { window, strategy = 'off', machine } = step
  if (!locksSuffice(topology)) return window !== undefined || strategy !== 'off'
  // a FleetLock server knows of no order
  return strategy === 'fleetlock' && machineOf(topology, machine)?.after !== undefined
}

/** Whether machines may reboot at any time: the members of etcd share one lock, and nobody who has a lock to share passes it by. */
function locksSuffice({ machines }: Topology): boolean {
  const groups = Map.groupBy(machines, ({ group }) => group)
  const passesBy = (spec: MachineSpec): boolean => strategyOf(spec) === 'reboot' && groups.get(spec.group)?.length !== 1
  const locksOfMembers = new Set(machines.flatMap(({ roles, group }) => (roles.includes('etcd') ? [group] : [])))
  return locksOfMembers.size <= 1 && !machines.some(passesBy)
}
