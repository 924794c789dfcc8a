import type { Instance, Status } from '../../updates/rollout/instance.ts'
import { ACTIVITY_PREFIX } from '../../updates/server/keys.ts'
import { clock } from '../history/clock.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { instancesOf, isGrant } from './instances.ts'

/**
 * Whoever asks why a rollout stands goes by its log. An entry is written together with what it tells of. Source: nebraska,
 * backend/pkg/api/activity.go.
 */
export const rolloutLogged: Invariant = {
  id: 'rollout-logged',
  promise: 'The log of a rollout tells of each update that was granted, has succeeded or has failed.',
  nature: 'safety',
  cases: 'update step',
  judge(view) {
    const logged = entriesOf(view)
    return each(toldOf(view), ({ version: { event, revision }, instance: { machine, track }, kind }) => {
      if (logged.has(entry(revision, kind, machine))) return undefined
      const says = `The log of ${track} has no '${kind}' for ${machine} at ${clock(event.at)} (revision ${revision}).`
      return { says, at: event.at, events: [event.id] }
    })
  },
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

const entry = (revision: number, kind = '', machine = ''): string => `${revision} ${kind} ${machine}`

const entriesOf = memoised((view: View): ReadonlySet<string> => {
  const entries = new Set<string>()
  for (const event of view.writes) {
    if (event.kind !== 'store.put' || !event.key.startsWith(ACTIVITY_PREFIX)) continue
    const { kind, machine } = fieldsOf(event.value)
    entries.add(entry(event.revision, kind, machine))
  }
  return entries
})

/** An entry that nobody can read tells of nothing. */
function fieldsOf(document: string): { readonly kind?: string; readonly machine?: string } {
  try {
    return Object(JSON.parse(document))
  } catch {
    return {}
  }
}
