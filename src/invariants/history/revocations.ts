// When steps had the store end a machine's leases before their time.

import type { MachineId } from '../../history/event.ts'
import { eventsOf } from './kinds.ts'
import { memoised } from './memo.ts'
import type { View } from './view.ts'

export interface Revocation {
  /** Its id in fleet's registry. */
  readonly machine: MachineId
  readonly from: number
  /** By then the machine has got over it: it notices with its next keep-alive, within the lifetime of a session. */
  readonly until: number
}

const revocationsIn = memoised((view): readonly Revocation[] => {
  const { revokes } = view.expected
  if (revokes.size === 0) return []
  const { callTimeoutMs, fleet } = view.tuning
  const answers = new Map(eventsOf(view, 'operator.answered').map((answer) => [answer.step, answer]))
  return eventsOf(view, 'step.applied').flatMap(({ step, at }) => {
    const [machine, answer] = [revokes.get(step), answers.get(step)]
    if (machine === undefined || answer?.outcome === 'fail') return []
    return { machine, from: at - callTimeoutMs, until: (answer?.at ?? Infinity) + 1_000 * (fleet?.ttlSeconds ?? 0) }
  })
})

/** Those that a machine had not got over at some time between two instants. */
export const revokedBetween = (view: View, from: number, until: number): readonly Revocation[] =>
  revocationsIn(view).filter((each) => each.from <= until && from <= each.until)

/** Whether that is why the machine may lose a session then, or begin one. */
export const wasRevoked = (view: View, machine: MachineId, at: number): boolean =>
  revokedBetween(view, at, at).some((each) => each.machine === machine)
