// The machines that a rollout never gets to, however long it is given: the cluster's settings say so, and no simulation has to.

import type { MachineId } from '../history/event.ts'
import { hasUpdates, type MachineSpec, strategyOf, type Topology } from '../machine/topology.ts'
import { isOfNoLength, timesOf } from '../machine/window-times.ts'
import { type Planned, policiesOf } from './rollout.ts'

/** `after`: it comes after a machine that is left out. */
export type Reason = 'spare' | 'strategy off' | 'no channel' | 'updates disabled' | 'max 0' | 'no length' | 'after'

/** Each with all its reasons. */
export type LeftOut = ReadonlyMap<MachineId, readonly Reason[]>

/** @param max how many of each group may reboot at once; absent: as the cluster's limits say */
export function leftOutOf(planned: Planned, max?: number): LeftOut {
  const { topology, limits } = planned
  const [policies, isOfRelease] = [policiesOf(planned), hasUpdates(topology)]
  const ownReasons = (machine: MachineSpec): readonly Reason[] => {
    const { spare, strategy, channel, group, window } = machine
    if (spare) return ['spare']
    const takesLock = ['etcd-lock', 'fleetlock'].includes(strategyOf(machine))
    const hasNoLength = window !== undefined && timesOf(window).every(isOfNoLength)
    const holds: readonly (readonly [Reason, boolean])[] = [
      ['strategy off', strategy === 'off'],
      ['no channel', isOfRelease && channel === undefined],
      ['updates disabled', channel !== undefined && policies.get(channel)?.updatesEnabled === false],
      ['max 0', takesLock && (max ?? limits?.[group]) === 0],
      ['no length', takesLock && hasNoLength],
    ]
    return holds.flatMap(([reason, isSo]) => (isSo ? [reason] : []))
  }
  const all = new Map(
    topology.machines.map((machine) => [machine.id, ownReasons(machine)] as const).filter(([, why]) => why.length > 0),
  )
  for (const id of comingAfter(topology, [...all.keys()])) all.set(id, ['after'])
  return all
}

/** The other machines that come after one of these, however many lie between. */
export function comingAfter({ machines }: Topology, first: readonly MachineId[]): ReadonlySet<MachineId> {
  const all = new Set(first)
  // what is added to a set on the way has its turn too
  for (const earlier of all)
    for (const { id, after } of machines) if (!all.has(id) && after?.includes(earlier)) all.add(id)
  for (const id of first) all.delete(id)
  return all
}
