// A hunt on a cluster of one's own asks whether its policy is safe. A drawn step may give a machine another window or strategy, but not
// where the policy rests on those: that it is unsafe without them is no find.

import type { SetPolicy } from '../actions/set-policy.ts'
import { groupsOfMembers, type MachineSpec, machineOf, strategyOf, type Topology } from '../machine/topology.ts'
import type { Operation, Schedule, Step } from './schedule.ts'

export function withItsPolicy(schedule: Schedule): Schedule {
  const { topology, steps } = schedule
  return { ...schedule, steps: steps.filter((step) => !undoesPolicy(step, topology)) }
}

/** How many machines of a group may reboot at once, by its name. Of the others one may. */
export type Limits = Readonly<Record<string, number>>

/**
 * Those that are set at the beginning: they are the cluster's policy, and nothing that happens to it. A group that is closed then, and
 * opened later, has none.
 */
export function limitsIn(steps: readonly Step[]): Limits {
  const set = steps.filter((step) => step.do === 'set-max')
  const first = set.filter(
    (step) =>
      isAtBeginning(step) && (step.max > 0 || set.every((other) => other === step || other.group !== step.group)),
  )
  return Object.fromEntries(first.map(({ group, max }) => [group, max]))
}

export const setsOneOf = (limits: Limits | undefined, step: Step): step is Step & { readonly do: 'set-max' } =>
  step.do === 'set-max' && limits?.[step.group] === step.max && isAtBeginning(step)

/** Whether the schedule still sets them all. */
export function keepsLimits({ steps }: Pick<Schedule, 'steps'>, limits: Limits = {}): boolean {
  return Object.keys(limits).every((group) => steps.some((step) => setsOneOf(limits, step) && step.group === group))
}

/** What the update server goes by from the beginning. */
export const policiesIn = (steps: readonly Step[]): readonly SetPolicy[] =>
  steps.flatMap((step) =>
    step.do === 'set-policy' && isAtBeginning(step) ? [{ do: step.do, track: step.track, policy: step.policy }] : [],
  )

export const isAtBeginning = ({ when }: Step): boolean => 'at' in when && when.at === 0

export const stepsFor = (limits: Limits = {}): readonly Step[] =>
  Object.entries(limits).map(([group, max]) => ({ when: { at: 0 }, do: 'set-max', group, max }))

export function undoesPolicy(step: Operation, topology: Topology): boolean {
  if (step.do !== 'configure') return false
  const { window, strategy = 'off', machine } = step
  if (!locksSuffice(topology)) return window !== undefined || strategy !== 'off'
  // a FleetLock server knows of no order
  return strategy === 'fleetlock' && machineOf(topology, machine)?.after !== undefined
}

/** Whether machines may reboot at any time: the members of etcd share one lock, and nobody who has a lock to share passes it by. */
function locksSuffice(topology: Topology): boolean {
  const { machines } = topology
  const groups = Map.groupBy(machines, ({ group }) => group)
  const passesBy = (spec: MachineSpec): boolean => strategyOf(spec) === 'reboot' && groups.get(spec.group)?.length !== 1
  return groupsOfMembers(topology).size <= 1 && !machines.some(passesBy)
}
