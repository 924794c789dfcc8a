// The servers that stand beside the machines of a simulation, where its topology wants them. They do not fail by themselves.

import { hasUpdates, hasFleetLock } from '../../machine/topology.ts'
import { LockServer } from './lock-server.ts'
import type { SimContext } from './sim-context.ts'
import { UpdateServer } from './update-server.ts'

export interface SideServers {
  readonly locks: LockServer | undefined
  readonly updates: UpdateServer | undefined
}

export const startSideServers = (context: SimContext): SideServers => ({
  locks: hasFleetLock(context.topology) ? new LockServer(context) : undefined,
  updates: hasUpdates(context.topology) ? new UpdateServer(context) : undefined,
})
