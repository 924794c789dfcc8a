import { clock } from '../history/clock.ts'
import { each, type Invariant } from '../invariant.ts'
import { heldBack } from './plainly-wrong.ts'
import { quietMomentsOf } from './quiet-moments.ts'

/**
 * `fleet-settles` looks at the end alone, where a later change may have woken whoever slept through an earlier one. Source:
 * coreos/fleet #1090 (units that stayed dead on a machine that was to run them).
 */
export const unitsAtOnce: Invariant = {
  id: 'units-at-once',
  promise:
    'Undisturbed, units are soon placed, started and stopped as the registry says, and not only when something else happens.',
  nature: 'safety',
  cases: 'quiet moment',
  judge: (view) =>
    each(quietMomentsOf(view), ({ event: { at }, since, last, registry, pending }) => {
      const why = pending ?? heldBack(view, registry, since)
      if (why === undefined) return undefined
      const says = `${why}, and nothing had happened to that end since ${clock(since)}, though nothing disturbed the cluster.`
      return { says, at, events: [last.id] }
    }),
}
