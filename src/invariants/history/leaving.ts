// A machine that is shut down says nothing of it until it is off: judges count back from there.

import type { View } from './view.ts'

/** How long that may take: its units stop, those that do not are killed, and it gives back its claims and its session. */
export const leavingMs = ({ tuning: { fleet, callTimeoutMs } }: View): number =>
  (fleet?.drainMs ?? 0) + (fleet?.fenceMs ?? 0) + 2 * callTimeoutMs
