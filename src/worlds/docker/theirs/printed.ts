// The end of what somebody else's servers printed. One that throws at a request lives on, and only its log says why it did
// not answer.

import { MachineContainer } from '../machines/container.ts'
import type { SupportPods } from '../trial/support-servers.ts'

const LOG_LINES = 25

export async function tellPrinted(
  { fleetlock, updates }: SupportPods,
  tell: (program: string, lines: readonly string[]) => void,
): Promise<void> {
  const servers = [fleetlock?.theirs && { ...fleetlock.theirs, container: fleetlock.server }, updates?.pod.theirs]
  for (const server of servers) {
    if (server) tell(server.program.called, await new MachineContainer(server.container).tail(LOG_LINES))
  }
}
