import { clock } from '../history/clock.ts'
import { longOutages, type Outage } from '../history/outages.ts'
import type { View } from '../history/view.ts'
import { hasFleet } from '../../machine/topology.ts'
import { both, type Counted, each, held, type Invariant } from '../invariant.ts'
import { requestsWhile, unexcused } from './api-requests.ts'
import { quietMoments } from './quiet-moments.ts'

/**
 * The other promises about time are for a cluster that nothing disturbs, or for the end, when all is repaired: a fleet that stands
 * still for as long as any fault lasts keeps them all.
 */
export const minorityTolerated: Invariant = {
  id: 'minority-tolerated',
  promise: 'While one machine or one member of the store is out, the rest of the fleet goes on without it.',
  nature: 'safety',
  cases: 'look',
  judge(view) {
    const outages = hasFleet(view.topology) ? [...longOutages(view)] : []
    return outages.reduce((before, outage) => both(before, () => during(view, outage)), held(0))
  },
}

/** What stands before the name of its machine. */
const PART: Readonly<Record<Outage['what'], string>> = { machine: '', member: 'etcd on ', fleet: 'fleet on ' }

function during(view: View, { machine, what, began, isAlone }: Outage): Counted {
  const lost = what === 'member' ? undefined : machine
  const only = `only ${PART[what]}${machine} was out, since ${clock(began.at)}`
  const requests = requestsWhile(view, (from, until, asked) => asked.every((id) => id !== lost) && isAlone(from, until))
  return both(
    each(quietMoments(view, isAlone, lost), ({ event: { at }, since, last, pending }) => {
      if (pending === undefined) return undefined
      const says = `${pending}, and nothing had happened to that end since ${clock(since)}, though ${only}.`
      return { says, at, events: [began.id, last.id] }
    }),
    () => each(requests, (request) => unexcused(view, request, only)),
  )
}
