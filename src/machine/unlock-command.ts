// The command with which an operator frees the slot of a machine that does not come back.

import type { MachineId } from '../history/event.ts'

/** As one types it. Flatcar's own locksmithctl reads the group only before the command. */
export const unlockCommand = (group: string, holder: MachineId): string =>
  `locksmithctl ${group === '' ? '' : `--group ${group} `}unlock ${holder}`
