// A grant ends with the update's success, with its failure, or because its release may not be offered any more. A part of
// machines-known.ts: the limits of a rollout, safe mode and the stop at a first failure all go by which grants the server has as open.

import { UPDATES_HOST } from '../../machine/topology.ts'
import { inFlightMs } from '../../machine/tuning.ts'
import { startOf } from '../../machine/window.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import { clock } from '../history/clock.ts'
import { lateCalls } from '../history/late-calls.ts'
import { ranFor } from '../history/stood-still.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { groupOf, mayOffer, packageOf } from '../rules/catalogue.ts'
import { type InstanceVersion, instancesOf, isGrant } from './instances.ts'
import { catalogueAt, newer } from './releases.ts'
import { isCountedAsFailed } from './tries.ts'

export function grantsEndWithReason(view: View): Counted {
  const grantedAt = new Map<string, number>()
  for (const known of instancesOf(view)) {
    const { instance, previous, event, revision } = known
    if (isGrant(known)) grantedAt.set(event.key, decidedAt(view, known))
    if (!previous?.updateInProgress || instance?.updateInProgress !== false) continue
    const { machine, lastUpdateVersion: version } = previous
    if (version === undefined || !newer(version, instance.version)) continue
    if (isCountedAsFailed(view, instance, revision) || isCalledBack(view, previous, revision - 1)) continue
    const but = whatItDid(view, previous, grantedAt.get(event.key) ?? 0, event)
    if (but === undefined) continue
    const says = `The update server ended the grant of ${version} to ${machine} at ${clock(event.at)} and counted no failure, though that ${but}.`
    return violated({ says, at: event.at, events: [event.id] })
  }
  return held(0)
}

/** A store that has lost its majority may take the write of a grant long after the server has decided. */
const decidedAt = (view: View, { instance, event }: InstanceVersion): number =>
  Math.min(event.at, (instance?.grantedAt ?? Infinity) - startOf(view.startsAt))

function isCalledBack(view: View, { track, lastUpdateVersion = '' }: Instance, revision: number): boolean {
  const catalogue = catalogueAt(view, revision)
  const [group, release] = catalogue ? [groupOf(catalogue, track), packageOf(catalogue, lastUpdateVersion)] : []
  return !group || !release || !mayOffer(release, group.channel)
}

/** Undefined: it may have said that it is a new machine, as one does that has lost its notes, or as it did in a request that came late. */
function whatItDid(
  view: View,
  { machine, lastUpdateVersion }: Instance,
  grantedAt: number,
  { at }: InstanceVersion['event'],
): string | undefined {
  // a server may still be at a request of the boot before, and one that stood still at all that came meanwhile
  const from = ranFor(view, UPDATES_HOST, inFlightMs(view.tuning), grantedAt)
  if (lateCalls(view, machine, from, at).length > 0) return undefined
  const since = traceOf(view, machine).filter((event) => from <= event.at && event.at <= at)
  if (since.some((event) => event.kind === 'machine.on' && event.disk === 'new')) return undefined
  if (since.some((event) => event.kind === 'update.rolled-back' && event.version === lastUpdateVersion))
    return 'had fallen back from it'
  return since.some(({ kind }) => kind === 'machine.off') ? undefined : 'did not run it, and had not booted since'
}
