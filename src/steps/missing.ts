// What a cluster may lack that steps act on, as the reason why a step is not applicable. Undefined: it is there.

import type { MachineId } from '../history/event.ts'
import { hasFleet, hasUpdates, machineOf, membersOf, type Topology, hasFleetLock } from '../machine/topology.ts'

export const noMemberOn = (id: MachineId, topology: Topology): string | undefined =>
  machineOf(topology, id)?.roles.includes('etcd') === false ? `"${id}" runs no etcd member` : undefined

export const noMembers = (topology: Topology): string | undefined =>
  membersOf(topology).length > 0 ? undefined : 'no machine runs an etcd member'

export function noUpdateEngineOn(id: MachineId, topology: Topology): string | undefined {
  const spec = machineOf(topology, id)
  return spec !== undefined && spec.channel === undefined
    ? `"${id}" has no channel, so it has no update engine`
    : undefined
}

export const noUpdateServer = (topology: Topology): string | undefined =>
  hasUpdates(topology) ? undefined : 'no machine has a channel, so there is no update server'

export const noFleetLock = (topology: Topology): string | undefined =>
  hasFleetLock(topology) ? undefined : 'no machine has the strategy fleetlock, so there is no FleetLock server'

export function noFleetOn(id: MachineId, topology: Topology): string | undefined {
  const spec = machineOf(topology, id)
  return spec !== undefined && spec.fleet === undefined ? `"${id}" runs no fleet` : undefined
}

export const noFleet = (topology: Topology): string | undefined =>
  hasFleet(topology) ? undefined : 'no machine runs fleet'
