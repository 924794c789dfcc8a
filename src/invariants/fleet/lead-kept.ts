import { LEADER_KEY } from '../../fleet/registry/keys.ts'
import type { Event } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { writesOf } from '../history/writes-of-key.ts'
import { each, type Invariant } from '../invariant.ts'
import { afterFirstBoots } from './ended-sessions.ts'
import { registryAt } from './registry-history.ts'

/** The first term, and that of a newer engine which deposes an older one, need no disturbance. */
const TOO_MANY = 3

/**
 * Writes that are fenced do no harm while the lead goes round, but nothing is placed between two terms, and what takes longer
 * than one is never done. Source: coreos/fleet #1181 (an engine lost the lead and stole it back, twice a minute).
 */
export const leadKept: Invariant = {
  id: 'lead-kept',
  promise: 'Undisturbed, the engine that leads goes on leading: the lead is not lost and taken again and again.',
  nature: 'safety',
  cases: 'term',
  judge(view) {
    const terms = termsOf(view)
    return each(terms.entries(), ([index, last]) => {
      const row = terms.slice(Math.max(0, index + 1 - TOO_MANY), index + 1)
      const [first = last] = row
      if (row.length < TOO_MANY || !isCalm(view, earliestCause(view, first.at), last.at)) return undefined
      const says = `An engine took the lead ${TOO_MANY} times from ${clock(first.at)} to ${clock(last.at)}, though nothing disturbed the cluster.`
      return { says, at: last.at, events: row.map(({ id }) => id) }
    })
  },
}

/** After an outage sessions run out one by one, and the lead may pass through all of them. */
function earliestCause(view: View, at: number): number {
  const { fleet, callTimeoutMs } = view.tuning
  const leaseMs = 1_000 * Math.max(fleet?.ttlSeconds ?? 0, fleet?.engineTtlSeconds ?? 0)
  return Math.max(at - leaseMs - 2 * callTimeoutMs, Math.min(at, afterFirstBoots(view)))
}

/** The writes with which they began. An engine that writes its own name again, to renew it, begins none. */
const termsOf = (view: View): readonly Event[] =>
  writesOf(view, LEADER_KEY).filter(({ revision }) => {
    const [before, after] = [revision - 1, revision].map((at) => registryAt(view, at)?.leader?.machine)
    return after !== undefined && after !== before
  })
