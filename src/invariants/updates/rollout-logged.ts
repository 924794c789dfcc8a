import type { Instance, Status } from '../../updates/rollout/instance.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { allOf, type Counted, each, held, type Invariant, violated } from '../invariant.ts'
import { groupOf } from '../rules/catalogue.ts'
import { grantsOf, instancesOf, isGrant } from './instances.ts'
import { entriesAt, entriesOf, type Entry } from './log-entries.ts'
import { catalogueAt, cataloguesOf } from './releases.ts'

/**
 * Whoever asks why a rollout stands goes by its log. An entry is written together with what it tells of. Source: nebraska,
 * backend/pkg/api/activity.go.
 */
export const rolloutLogged: Invariant = {
  id: 'rollout-logged',
  promise: 'The log of a rollout tells of each update that was granted, has succeeded or has failed.',
  nature: 'safety',
  cases: 'update step',
  judge: allOf(stepsLogged, nothingMadeUp, nothingOverwritten, stopsLogged),
}

function stepsLogged(view: View): Counted {
  return each(
    toldOf(view),
    ({ version: { event, revision }, instance: { machine, track, lastUpdateVersion }, kind }) => {
      const isIts = (entry: Entry): boolean =>
        entry.kind === kind &&
        entry.machine === machine &&
        (kind !== 'update-granted' || (entry.version ?? lastUpdateVersion) === lastUpdateVersion)
      if (entriesAt(view, revision).some(isIts)) return undefined
      const of = kind === 'update-granted' ? ` of ${lastUpdateVersion}` : ''
      const says = `The log of ${track} has no '${kind}'${of} for ${machine} at ${clock(event.at)} (revision ${revision}).`
      return { says, at: event.at, events: [event.id] }
    },
  )
}

/** A machine succeeds only in what it was granted. */
function nothingMadeUp(view: View): Counted {
  for (const { kind, machine = '', version, event } of [...entriesOf(view).values()].flat()) {
    if (kind !== 'update-succeeded' || typeof version !== 'string') continue
    if (
      grantsOf(view)
        .get(machine)
        ?.some((grant) => grant.version === version)
    )
      continue
    const says = `The log says at ${clock(event.at)} that ${machine} has updated to ${version}, which it was never granted.`
    return violated({ says, at: event.at, events: [event.id] })
  }
  return held(0)
}

function nothingOverwritten(view: View): Counted {
  const written = new Map<string, Entry>()
  for (const entry of [...entriesOf(view).values()].flat()) {
    const { key, at, id } = entry.event
    const before = written.get(key)
    written.set(key, entry)
    if (before === undefined || (before.kind === entry.kind && before.machine === entry.machine)) continue
    const says = `The log lost its '${before.kind}' of ${before.machine} at ${clock(at)}: another entry was written in its place.`
    return violated({ says, at, events: [before.event.id, id] })
  }
  return held(0)
}

/** A stop that is stored together with the record of a machine is no operator's. */
function stopsLogged(view: View): Counted {
  for (const { catalogue, revision, event } of cataloguesOf(view)) {
    const before = catalogueAt(view, revision - 1)
    const stopped = catalogue?.groups.find(
      ({ track, policy }) => !policy.updatesEnabled && before && groupOf(before, track)?.policy.updatesEnabled,
    )
    if (!event || !stopped || !instancesOf(view).some((known) => known.revision === revision)) continue
    if (entriesAt(view, revision).some(({ kind }) => kind === 'rollout-stopped')) continue
    const says = `The server disabled the updates of ${stopped.track} at ${clock(event.at)}, and its log has no 'rollout-stopped' (revision ${revision}).`
    return violated({ says, at: event.at, events: [event.id] })
  }
  return held(0)
}

/** What the log calls it when a machine has come to this status. Who is given what it was granted before has no new grant. */
const KINDS: Partial<Record<Status, string>> = {
  Complete: 'update-succeeded',
  Error: 'update-failed',
}

function* toldOf(view: View) {
  const grants = new Set<string>()
  for (const version of instancesOf(view)) {
    const { instance, previous } = version
    if (instance === undefined) continue
    // a write may bring back a grant that a late one had overwritten: it was logged when it was made
    const grant = `${version.event.key} ${instance.lastUpdateVersion} ${instance.grantedAt}`
    const isNew = isGrant(version) && !grants.has(grant)
    grants.add(grant)
    const kind = isNew ? 'update-granted' : isNews(instance, previous) ? KINDS[instance.status] : undefined
    if (kind !== undefined) yield { version, instance, kind }
  }
}

/** Where a release that was granted is withdrawn, the update counts as complete, and nothing has succeeded. */
const isNews = (instance: Instance, previous: Instance | undefined): boolean =>
  instance.status !== previous?.status &&
  (instance.status !== 'Complete' || instance.version === instance.lastUpdateVersion)
