// Somebody else's update server in a trial: how its process is kept, and how operators reach it.

import type { Port } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { withTimeout } from '../engine/time-limits.ts'
import { UPDATES_DIRECT_PORT } from '../in-container/config.ts'
import { MachineContainer } from '../machines/container.ts'
import type { UpdatesPod } from '../provisioning/pods.ts'
import { ServerProcess, type ServerProcessOptions, statusOf } from '../theirs/server-process.ts'
import { tellServer } from './tell.ts'
import { TheirCatalogue } from './their-catalogue.ts'
import type { UpdateServerHandle } from './update-server.ts'
import { theirUpdatesPort, updatesPort } from './updates-port.ts'

/** Undefined: the server is the platform's own. @param crashed called when it ended by itself, with its name and how */
export function theirUpdateServer(
  { url, theirs }: UpdatesPod,
  fault: ServerProcessOptions['fault'],
  crashed: (program: string, how: string) => void,
): ServerProcess | undefined {
  if (!theirs) return undefined
  const { program, container } = theirs
  const ask = (withinMs: number): Promise<number | string> =>
    statusOf(url(UPDATES_DIRECT_PORT) + (program.ready ?? '/'), withinMs)
  return new ServerProcess({
    ...{ container: new MachineContainer(container), what: 'the update server', fault },
    theirs: { program, ask, crashed },
  })
}

const WITNESS_WITHIN_MS = 20_000

/** The port through which the conductor asks the update server, as operators do. */
export function operatorsPort(updates: UpdateServerHandle, kernel: Kernel): Port {
  const { direct, program, over } = updates
  if (program === undefined) return updatesPort(direct)
  const { tell, folder } = program
  const catalogue = new TheirCatalogue({
    kernel,
    telling: (what) => withTimeout(WITNESS_WITHIN_MS, updates.telling(what)),
    told: (done) => withTimeout(WITNESS_WITHIN_MS, updates.told(done)),
    tell: (change) => tellServer({ tell, folder, url: direct, over }, change),
  })
  return theirUpdatesPort(direct, catalogue)
}
