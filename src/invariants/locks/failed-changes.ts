// Tries of a machine to change the lock that failed or were not answered. A part of backs-off.ts: the store may well answer every read meanwhile.

import type { EventOf, MachineId } from '../../history/event.ts'
import { appliedOf } from '../history/applied.ts'
import { eventsOf } from '../history/kinds.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'

/** A request for the lock that came to nothing. Those of one source share their waits. */
export type InVain = Pick<EventOf<'lock.busy'>, 'id' | 'at' | 'source' | 'by'>

const TO_FLEETLOCK = /\/v1\/(?:pre-reboot|steady-state)$/

/** Each group has its own waits, and each kind of request to a FleetLock server. */
export function failedChangesIn(view: View): readonly InVain[] {
  const writes = view.attempts.flatMap(({ begun, ended }) =>
    (ended?.outcome === 'unknown' || ended?.outcome === 'fail') && toldBy(begun) === begun.by
      ? [{ ...begun, source: `${begun.source} ${begun.group}` }]
      : [],
  )
  const requests = eventsOf(view, 'answer.lost').flatMap(({ id, at, call, machine, heldMs }) =>
    heldMs === undefined && TO_FLEETLOCK.test(call) ? [{ id, at, source: `${machine} ${call}`, by: machine }] : [],
  )
  return [...writes, ...requests].filter(({ by, at }) => !isByHand(view, by, at))
}

/** `locksmithctl reboot` runs on the machine, and an operator may be impatient. */
const isByHand = (view: View, machine: MachineId, at: number): boolean =>
  [...view.expected.rebootsByHand].some(
    ([step, on]) =>
      on === machine &&
      (appliedOf(view).get(step)?.at ?? Infinity) <= at &&
      at <= (eventsOf(view, 'operator.answered').find((each) => each.step === step)?.at ?? Infinity),
  )
