// When a machine had its chance to do something, though others were out: what follows the loss of a machine never happens in calm.

import type { MachineId } from '../../history/event.ts'
import { membersOf } from '../../machine/topology.ts'
import { unnoticedMs } from '../../machine/tuning.ts'
import { takenOutBy, type Trouble, troublesBetween } from './calm.ts'
import type { View } from './view.ts'

export interface Chance {
  readonly from: number
  readonly until: number
}

/**
 * The first `forMs` between two instants in which nothing kept a machine from its work with the store.
 * @param machine undefined: the store does the work itself
 */
export function firstChance(
  view: View,
  machine: MachineId | undefined,
  { from: since, until: latest }: Chance,
  forMs: number,
): Chance | undefined {
  const longestMs = unnoticedMs(view.tuning) + recoveryMs(view)
  for (let from = since; from + forMs < latest && view.phases.has('storm');) {
    const until = from + forMs
    const troubles = troublesBetween(view, from - longestMs, until)
    const over = Math.max(from, ...troubles.map((trouble) => overAt(view, machine, trouble, until)))
    if (over === from) return { from, until }
    from = over
  }
  return undefined
}

/** From when the trouble is no excuse for the machine, if it has to be done by `dueBy`. */
function overAt(view: View, machine: MachineId | undefined, trouble: Trouble, dueBy: number): number {
  const { from, until } = trouble
  const out = takenOutBy(view, trouble)
  const ended = until + recoveryMs(view)
  if (out === undefined || out.machine === machine) return ended
  if (out.what === 'fleet' || !membersOf(view.topology).includes(out.machine)) return -Infinity
  // whoever talked to that member has to notice first; and one that comes back is a change for the store again
  return until > dueBy ? from + unnoticedMs(view.tuning) + recoveryMs(view) : ended
}

/** Calls that were under way run out of time, and the registry is read again. */
const recoveryMs = ({ tuning }: View): number => 4 * tuning.callTimeoutMs + (tuning.fleet?.engineIntervalMs ?? 0)
