import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { goneIn } from '../history/gone.ts'
import { hasQuorum } from '../history/quorum.ts'
import { cameToRest, settlingOf, toleratedMs } from '../history/settling.ts'
import { each, held, type Invariant } from '../invariant.ts'
import { hasPlaceFor, isPlain, isToHavePlace } from './places.ts'
import { fleetIdOf, registryDuring } from './registry-history.ts'

/**
 * Told are only cases that are plain: with units that replace others or cannot be read, whether there is a place is the engine's
 * to say. Where the cluster has come to rest nothing more is to happen; otherwise the unit must have waited for long.
 * Source: coreos/fleet #863 (kept out by a unit that was not to run).
 */
export const placedWherePossible: Invariant = {
  id: 'placed-where-possible',
  promise: 'In the end no unit waits that a machine could take.',
  nature: 'liveness',
  cases: 'unit',
  judge(view) {
    const settling = settlingOf(view)
    if (!settling || !hasQuorum(view)) return held(0)
    const { settle, judged } = settling
    const since = cameToRest(view, settle) ? judged.at : judged.at - toleratedMs(view)
    const seen = since < settle.at ? [] : registryDuring(view, since, judged.at)
    const last = seen.at(-1)
    if (!last || !seen.every((registry) => registry.leader && isPlain(registry))) return held(0)
    // one that is gone stays in the registry until its lease ends, and nobody waits for that if it was the last
    const gone = new Set([...goneIn(view)].map((machine) => fleetIdOf(view, machine)))
    const present = [...last.machines.keys()].filter((id) => !gone.has(id))
    return each([...last.jobs.values()].filter(isToBePlaced), ({ name }) => {
      if (!seen.every(({ jobs }) => isWaiting(jobs.get(name)))) return undefined // so no machine need be looked at
      const free = present.find((id) => seen.every((registry) => couldTake(registry, name, id)))
      if (free === undefined) return undefined
      return {
        says: `${name} was on no machine at ${clock(judged.at)}, and ${free} could take it.`,
        at: judged.at,
        events: [judged.id],
      }
    })
  },
}

const isToBePlaced = (job: Job): job is Job & { readonly unit: Unit } =>
  isToHavePlace(job) && !job.unit.requirements.global

const isWaiting = (job: Job | undefined): job is Job & { readonly unit: Unit } =>
  job !== undefined && isToBePlaced(job) && job.target === undefined

/** Whether the unit waits, and the machine has a place for it. */
function couldTake(registry: Snapshot, name: string, id: MachineId): boolean {
  const job = registry.jobs.get(name)
  return isWaiting(job) && hasPlaceFor(registry, job.unit, id)
}
