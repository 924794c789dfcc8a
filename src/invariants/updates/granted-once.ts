import type { Event, EventOf, MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { each, type Invariant } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { instancesOf, type InstanceVersion, isGrant } from './instances.ts'
import { heardEarlierBoot } from './late-reports.ts'
import type { View } from '../history/view.ts'

/**
 * Each grant takes a place in the rollout, and the rest of the group waits. A reboot may have to wait for long, for its turn or for
 * the window, and a machine that fell back asks for ever. Sources: flatcar/nebraska #371, #853 (machines that waited for their
 * reboot over a weekend counted as failed); flatcar #1924 (granted again at every check).
 */
export const grantedOnce: Invariant = {
  id: 'granted-once',
  promise:
    'A machine that is at an update, waits for its reboot or has fallen back from it is not granted that release anew.',
  nature: 'safety',
  cases: 'grant',
  judge: (view) =>
    each(instancesOf(view).filter(isGrant), (grant) => whileAtIt(view, grant) ?? afterFallback(view, grant)),
}

function whileAtIt(view: View, { instance, previous, event }: InstanceVersion): Violation | undefined {
  if (!previous?.updateInProgress || instance?.lastUpdateVersion !== previous.lastUpdateVersion) return undefined
  const { machine, track, lastUpdateVersion: version } = previous
  const before = instancesOf(view).find((one) => one.instance === previous)
  return {
    says: `${machine} of ${track} was granted ${version} anew at ${clock(event.at)}, though it ${previous.status === 'Installed' ? 'had installed that and waited for its reboot' : 'was at that update'}.`,
    at: event.at,
    events: [...(before ? [before.event.id] : []), event.id],
  }
}

function afterFallback(view: View, { event }: InstanceVersion): Violation | undefined {
  const fallback = grantsInVain(view).get(event)
  if (fallback === undefined) return undefined
  const { machine, version, at, id } = fallback
  if (heardEarlierBoot(view, machine, at, event.at)) return undefined // which may have told of an earlier fallback
  return {
    says: `${machine} was granted ${version} for the second time at ${clock(event.at)} since it fell back from that at ${clock(at)}.`,
    at: event.at,
    events: [id, event.id],
  }
}

type Fallback = EventOf<'update.rolled-back'>

/**
 * Grants of the release that their machine fell back from last, but for the first of each track: that may have been on its way, or the
 * track has not heard of it. A track remembers one fallback, so that holds anew once the machine has told of an earlier one again, as it
 * does when it is offered that. A new machine in its place has fallen back from none.
 */
const grantsInVain = memoised((view): ReadonlyMap<Event, Fallback> => {
  if (!view.byKind.has('update.rolled-back')) return new Map()
  const granted = new Map<Event, InstanceVersion>(
    instancesOf(view).flatMap((one) => (isGrant(one) ? [[one.event, one]] : [])),
  )
  const fallbacks = new Map<MachineId, readonly Fallback[]>()
  /** The tracks that have granted its last one since. */
  const grantedBy = new Map<MachineId, readonly string[]>()
  const inVain = new Map<Event, Fallback>()
  for (const event of eventsAmong(view, 'update.rolled-back', 'update.checked', 'machine.on', 'store.put')) {
    if (event.kind === 'update.rolled-back') {
      const others = (fallbacks.get(event.machine) ?? []).filter(({ version }) => version !== event.version)
      fallbacks.set(event.machine, [...others, event])
      grantedBy.delete(event.machine)
    } else if (event.kind === 'update.checked') {
      const earlier = fallbacks.get(event.machine)?.slice(0, -1)
      if (earlier?.some(({ version }) => version === event.version)) grantedBy.delete(event.machine)
    } else if (event.kind === 'machine.on' && event.disk === 'new') fallbacks.delete(event.machine)
    const instance = granted.get(event)?.instance
    const fallback = instance && fallbacks.get(instance.machine)?.at(-1)
    if (!fallback || fallback.version !== instance.lastUpdateVersion) continue
    const tracks = grantedBy.get(instance.machine) ?? []
    if (tracks.includes(instance.track)) inVain.set(event, fallback)
    else grantedBy.set(instance.machine, [...tracks, instance.track])
  }
  return inVain
})
