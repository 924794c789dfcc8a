// Machines that are gone at the end of a history.

import type { MachineId } from '../../history/event.ts'
import { eventsAmong } from './kinds.ts'
import { memoised } from './memo.ts'

/** Off, and not about to come back: they stand by, the schedule took them for good, or there is nothing that they could boot. */
export const goneIn = memoised((view): ReadonlySet<MachineId> => {
  const gone = new Set<MachineId>(view.topology.machines.flatMap(({ id, spare }) => (spare === true ? [id] : [])))
  for (const event of eventsAmong(view, 'machine.off', 'machine.on', 'boot.started')) {
    if (event.kind === 'machine.off' && event.why !== 'reboot' && event.why !== 'reset') gone.add(event.machine)
    else gone.delete(event.machine)
  }
  return gone
})
