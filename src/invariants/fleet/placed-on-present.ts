import { jobKey, presenceKey } from '../../fleet/registry/keys.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { lastWrite } from '../history/writes-of-key.ts'
import { each, type Invariant } from '../invariant.ts'
import { type Placement, placementsOf } from './placements.ts'

/**
 * A machine whose session has ended is lost: its units may still run, and it gets no others. An engine hears of that a little later; but it
 * hears of everything in order, and so it knows all that came before the file of the unit. Source: fleet schedules to the machines
 * that have a presence (registry/machine.go).
 */
export const placedOnPresent: Invariant = {
  id: 'placed-on-present',
  promise: 'A unit is given to a machine that is there, and never to one whose session has ended.',
  nature: 'safety',
  cases: 'placement',
  judge: (view) =>
    each(placementsOf(view), (placed) => {
      if (wasPresent(view, placed)) return undefined
      const { unit, machine, at, id } = placed
      return { says: `${unit} was given to ${machine} at ${clock(at)}, whose session had ended.`, at, events: [id] }
    }),
}

/** Whether the machine had a session at any moment between the writing of the unit's file and its placement. */
function wasPresent(view: View, { unit, machine, revision }: Placement): boolean {
  const heard = lastWrite(view, jobKey(unit, 'object'), revision)?.revision ?? 0
  const session = lastWrite(view, presenceKey(machine), revision)
  return session?.kind === 'store.put' || (session?.revision ?? 0) > heard
}
