// What the update server knew of each machine over time, as it stored it, and what it granted.

import type { Event, EventOf, MachineId } from '../../history/event.ts'
import type { Instance, Status } from '../../updates/rollout/instance.ts'
import { decodeInstance, InstanceCorrupt } from '../../updates/server/instance-codec.ts'
import { INSTANCES_PREFIX } from '../../updates/server/keys.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { timelinesBy } from '../history/timelines.ts'
import type { View, Write } from '../history/view.ts'

export interface InstanceVersion {
  readonly revision: number
  readonly event: Write
  /** Undefined: it was deleted, or cannot be read. */
  readonly instance: Instance | undefined
  readonly previous: Instance | undefined
}

/** Every version of every instance, in the order of revisions. */
export const instancesOf = memoised((view: View): readonly InstanceVersion[] => {
  const last = new Map<string, Instance | undefined>()
  return view.writes
    .filter(({ key }) => key.startsWith(INSTANCES_PREFIX))
    .map((event) => {
      const previous = last.get(event.key)
      const instance = event.kind === 'store.put' ? withItsGrant(readable(event), previous) : undefined
      last.set(event.key, instance)
      return { revision: event.revision, event, instance, previous }
    })
})

function readable({ key, value }: EventOf<'store.put'>): Instance | undefined {
  try {
    const instance = decodeInstance(key, value)
    return {
      ...instance,
      // the server's own word would be measured by itself
      updateInProgress: UNDER_WAY.has(instance.status),
      // each version tells again what was before it: of that only the grants are looked at
      history: instance.history.filter(({ status }) => status === 'UpdateGranted'),
    }
  } catch (error) {
    if (error instanceof InstanceCorrupt) return undefined
    throw error
  }
}

/** A grant counts for its period, whatever comes of it: also where the server forgets when it was made. */
function withItsGrant(instance: Instance | undefined, previous: Instance | undefined): Instance | undefined {
  if (instance === undefined || instance.grantedAt !== undefined || previous?.grantedAt === undefined) return instance
  const isOfIt = instance.lastUpdateVersion === previous.lastUpdateVersion
  return isOfIt ? { ...instance, grantedAt: previous.grantedAt } : instance
}

/** From its grant on a machine takes a place in the rollout, until it runs the release or that has failed. */
const UNDER_WAY: ReadonlySet<Status> = new Set(['UpdateGranted', 'Downloading', 'Downloaded', 'Installed'])

/** All that was ever stored of a machine. */
export const knownOf = timelinesBy(
  (view) => Map.groupBy(instancesOf(view), ({ instance, previous }) => (instance ?? previous)?.machine),
  ({ event }) => event.at,
)

/** Whether this version is the one in which the machine was granted its update. */
export const isGrant = ({ instance, previous }: InstanceVersion): boolean =>
  instance?.grantedAt !== undefined &&
  (instance.grantedAt !== previous?.grantedAt || instance.lastUpdateVersion !== previous.lastUpdateVersion)

export interface Grant {
  readonly machine: MachineId
  readonly track: string
  readonly version: string
  readonly revision: number
  readonly event: Event
}

/**
 * Grants by machine, in no order: those in the store, since a server may die before it reports a grant, and those that a
 * server reported though the store never had them.
 */
export const grantsOf = memoised((view: View): ReadonlyMap<MachineId, readonly Grant[]> => {
  const grants = new Map<MachineId, Grant[]>()
  const add = (grant: Grant): void => {
    const known = grants.get(grant.machine)
    if (known) known.push(grant)
    else grants.set(grant.machine, [grant])
  }
  for (const each of instancesOf(view)) {
    const { instance, revision, event } = each
    if (instance?.lastUpdateVersion === undefined || !isGrant(each)) continue
    const { machine, track, lastUpdateVersion: version } = instance
    add({ machine, track, version, revision, event })
  }
  for (const event of eventsOf(view, 'rollout.granted')) {
    const { machine, track, version, revision } = event
    const isStored = grants
      .get(machine)
      ?.some((grant) => grant.track === track && grant.version === version && grant.revision <= revision)
    if (!isStored) add({ machine, track, version, revision, event })
  }
  return grants
})
