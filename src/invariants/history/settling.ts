// The end of settling, where what a cluster must have come to is judged.

import type { Event } from '../../history/event.ts'
import { hasFleetLock } from '../../machine/topology.ts'
import { inFlightMs, turnMs } from '../../machine/tuning.ts'
import { undecided } from '../invariant.ts'
import { eventsOf } from './kinds.ts'
import type { View } from './view.ts'

export interface Settling {
  /** The last fault was mended. */
  readonly settle: Event
  /** The time to settle was over, or the cluster at rest. */
  readonly judged: Event
}

/** Undefined: the run ended before; then the verdict is UNSETTLED. */
export function settlingOf({ phases }: View): Settling | undefined {
  const [settle, judged] = [phases.get('settle'), phases.get('judge')]
  return settle && judged && { settle, judged }
}

/** Whether the cluster was at rest by the end, so that nothing more is to happen. */
export const cameToRest = (view: View, settle: Event): boolean =>
  eventsOf(view, 'quiet').some(({ at }) => at >= settle.at)

export const UNSETTLED = undecided('the run ended before the cluster had its time to settle')

/**
 * What is wrong at the end must have been wrong for so long: half of the time that settling may take, and never less than a
 * sound machine may need to put it right.
 */
export function toleratedMs({ tuning, topology }: View): number {
  const soakMs = Math.max(...topology.machines.map((machine) => machine.soakMs ?? 0))
  // a client asks for no slot while an unanswered request could still give that back
  const unansweredMs = hasFleetLock(topology) ? inFlightMs(tuning) : 0
  return Math.max(tuning.settleMs / 2, turnMs(tuning) + soakMs + unansweredMs)
}
