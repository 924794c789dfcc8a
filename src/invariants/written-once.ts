import { PREFIX as FLEET_PREFIX, jobKey } from '../fleet/registry/keys.ts'
import { parseKey } from '../fleet/registry/parse-key.ts'
import type { EventOf } from '../history/event.ts'
import { AIRLOCK_ROOT } from '../locksmith/fleetlock/airlock-document.ts'
import { ROOT as LOCK_ROOT } from '../locksmith/semaphore.ts'
import { PREFIX as UPDATES_PREFIX } from '../updates/server/keys.ts'
import { onlyLooks } from './history/applied.ts'
import { isCalm } from './history/calm.ts'
import { clock } from './history/clock.ts'
import { eventsOf } from './history/kinds.ts'
import { Timeline } from './history/timeline.ts'
import { held, type Invariant, violated } from './invariant.ts'

/** Whoever lost an answer, or another's word, may have to write something once more. */
const MOST_AGAIN = 1

/** What a write means under other keys only their program knows: it may be a heartbeat. */
const JUDGED = [LOCK_ROOT, AIRLOCK_ROOT, UPDATES_PREFIX, FLEET_PREFIX]

/**
 * Each write wakes everybody who watches, and stays in the store's history until that is compacted. Whoever writes again and again has
 * not noticed that the work is done. Source: coreos/fleet, agent/unit_state.go (every agent wrote all its states anew, lest they expire).
 */
export const writtenOnce: Invariant = {
  id: 'written-once',
  promise: 'Undisturbed, no program writes to the store again and again what stands there already.',
  nature: 'safety',
  cases: 'write',
  judge(view) {
    const { callTimeoutMs, fleet } = view.tuning
    // an agent whose write was not answered tries again at its next pass
    const calmMs = callTimeoutMs + Math.max(callTimeoutMs, fleet?.agentIntervalMs ?? 0)
    const changes = eventsOf(view, 'step.applied').filter((event) => !onlyLooks(view, event))
    const asked = new Timeline(changes, ({ at }) => at)
    const known = new Map<string, { readonly event: EventOf<'store.put'>; readonly again: number }>()
    const writes = view.writes.filter(({ key }) => JUDGED.some((prefix) => key.startsWith(prefix)))
    for (const event of writes) {
      if (event.kind === 'store.deleted') {
        known.delete(event.key)
        continue
      }
      const subject = parseKey(event.key)
      // a claim is for one file: its holder takes it anew for the next, however much later that one can start
      if (subject?.kind === 'job' && subject.part === 'object') known.delete(jobKey(subject.name, 'job-state'))
      const before = known.get(event.key)
      const isAgain =
        before?.event.value === event.value &&
        // whoever was disturbed since may have waited for long before the next try
        isCalm(view, Math.min(before.event.at, event.at - calmMs), event.at) &&
        !asked.hasBetween(event.at - callTimeoutMs, event.at) // people may ask for what is so already
      const again = isAgain ? before.again + 1 : 0
      if (again > MOST_AGAIN) {
        const says = `${event.key} was written again at ${clock(event.at)} as it had stood there, for the second time in a row, though nothing disturbed the cluster.`
        return violated({ says, at: event.at, events: [before?.event.id ?? event.id, event.id] })
      }
      known.set(event.key, { event, again })
    }
    return held(writes.length)
  },
}
