import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { goneIn } from '../history/gone.ts'
import { hasQuorum } from '../history/quorum.ts'
import { cameToRest, settlingOf, toleratedMs } from '../history/settling.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { canBeTold, isToHavePlace, surelyHasPlaceFor } from './places.ts'
import { quietMomentsOf } from './quiet-moments.ts'
import { fleetIdOf, registryDuring } from './registry-history.ts'

/**
 * Where the cluster has come to rest nothing more is to happen; otherwise the unit must have waited for long.
 * Source: coreos/fleet #863 (kept out by a unit that was not to run).
 */
export const placedWherePossible: Invariant = {
  id: 'placed-where-possible',
  promise: 'At rest no unit waits that a machine could take.',
  nature: 'liveness',
  cases: 'due placement',
  judge: (view) =>
    each([...atQuietMoments(view), ...atTheEnd(view)], ({ name, seen, present, event: { at, id } }) => {
      if (!seen.every(({ jobs }) => isWaiting(jobs.get(name)))) return undefined // so no machine need be looked at
      const free = present.find((machine) => seen.every((registry) => couldTake(registry, name, machine)))
      if (free === undefined) return undefined
      return { says: `${name} was on no machine at ${clock(at)}, and ${free} could take it.`, at, events: [id] }
    }),
}

/** One unit at a moment by which it had to have a machine. */
interface Due {
  readonly name: string
  /** What the engine may have gone by. */
  readonly seen: readonly Snapshot[]
  readonly present: readonly MachineId[]
  readonly event: Event
}

const atQuietMoments = (view: View): readonly Due[] =>
  quietMomentsOf(view).flatMap(({ registry, event }) => dueIn([registry], new Set(), event))

function atTheEnd(view: View): readonly Due[] {
  const settling = settlingOf(view)
  if (!settling || !hasQuorum(view)) return []
  const { settle, judged } = settling
  const since = cameToRest(view, settle) ? judged.at : judged.at - toleratedMs(view)
  // one that is gone stays in the registry until its lease ends, and nobody waits for that if it was the last
  const gone = new Set([...goneIn(view)].map((machine) => fleetIdOf(view, machine)))
  return dueIn(since < settle.at ? [] : registryDuring(view, since, judged.at), gone, judged)
}

function dueIn(seen: readonly Snapshot[], gone: ReadonlySet<MachineId | undefined>, event: Event): readonly Due[] {
  const last = seen.at(-1)
  if (!last || !seen.every(canBeTold)) return []
  const present = [...last.machines.keys()].filter((id) => !gone.has(id))
  return [...last.jobs.values()].filter(isToBePlaced).map(({ name }) => ({ name, seen, present, event }))
}

const isToBePlaced = (job: Job): job is Job & { readonly unit: Unit } =>
  isToHavePlace(job) && !job.unit.requirements.global

const isWaiting = (job: Job | undefined): job is Job & { readonly unit: Unit } =>
  job !== undefined && isToBePlaced(job) && job.target === undefined

/** Whether the unit waits, and the machine has a place for it. */
function couldTake(registry: Snapshot, name: string, id: MachineId): boolean {
  const job = registry.jobs.get(name)
  return isWaiting(job) && surelyHasPlaceFor(registry, job.unit, id)
}
