// The machines that a rollout never gets to, however long it is given: the cluster's settings say so, and no simulation has to.

import type { MachineId } from '../history/event.ts'
import { hasUpdates, type MachineSpec, strategyOf } from '../machine/topology.ts'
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
  // what is added to a map on the way has its turn too
  for (const earlier of all.keys())
    for (const { id, after } of topology.machines) if (!all.has(id) && after?.includes(earlier)) all.set(id, ['after'])
  return all
}
