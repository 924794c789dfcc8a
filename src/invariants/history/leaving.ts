// A machine that is shut down says nothing of it until it is off: judges count back from there.

import type { EventOf } from '../../history/event.ts'
import { ranFor } from './stood-still.ts'
import type { View } from './view.ts'

/** How long that may take: its units stop, those that do not are killed, and it gives back its claims and its session. */
const leavingMs = ({ tuning: { fleet, callTimeoutMs } }: View): number =>
  (fleet?.drainMs ?? 0) + (fleet?.fenceMs ?? 0) + 2 * callTimeoutMs

/** When it may have begun to leave, at the earliest. */
export const leavesFrom = (view: View, { machine, at }: EventOf<'machine.off'>): number =>
  ranFor(view, machine, leavingMs(view), at)

/** Whether it may be leaving at this instant. @param off when it is off next; undefined: never */
export const isLeaving = (view: View, off: EventOf<'machine.off'> | undefined, at: number): boolean =>
  off !== undefined && leavesFrom(view, off) <= at
