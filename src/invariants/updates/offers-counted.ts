import type { EventOf } from '../../history/event.ts'
import { startOf } from '../../machine/window.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { instancesOf } from './instances.ts'

/**
 * `rollout-rate` counts what is in the store. Source: nebraska answers, and stores the grant in a step of its own
 * (backend/pkg/api/updates.go).
 */
export const offersCounted: Invariant = {
  id: 'offers-counted',
  promise: 'Whoever is given an update counts in its rollout: what the update server says it granted, the store has.',
  nature: 'safety',
  cases: 'grant',
  judge: (view) =>
    each(grantsOf(view), ({ granted, stored }) => {
      const { machine, track, version, revision, at, id } = granted
      if (stored?.lastUpdateVersion === version) return backdated(view, granted, stored)
      const says = `${machine} of ${track} was granted ${version} at ${clock(at)}, and the store has no such grant in revision ${revision}.`
      return { says, at, events: [id] }
    }),
}

/** Its period and its time limit count from then on. One that takes the place of another is a new one. */
function backdated(view: View, granted: EventOf<'rollout.granted'>, { grantedAt }: Instance): Violation | undefined {
  const { machine, track, version, at, id } = granted
  const askedAt = at - 2 * view.tuning.callTimeoutMs
  const datedAt = (grantedAt ?? Infinity) - startOf(view.startsAt)
  if (datedAt >= askedAt || !isCalm(view, askedAt, at)) return undefined
  const says = `${machine} of ${track} was granted ${version} at ${clock(at)}, and the store has that as a grant of ${clock(datedAt)}.`
  return { says, at, events: [id] }
}

/** What the server says it granted, each with what the store has of that machine in the same revision. */
function* grantsOf(
  view: View,
): Generator<{ readonly granted: EventOf<'rollout.granted'>; readonly stored: Instance | undefined }> {
  const versions = instancesOf(view)
  const stored = new Map<string, Instance | undefined>()
  let next = 0
  for (const granted of eventsOf(view, 'rollout.granted').toSorted((a, b) => a.revision - b.revision)) {
    for (let known = versions[next]; known && known.revision <= granted.revision; known = versions[++next]) {
      const { machine, track } = known.instance ?? known.previous ?? {}
      stored.set(`${track} ${machine}`, known.instance)
    }
    yield { granted, stored: stored.get(`${granted.track} ${granted.machine}`) }
  }
}
