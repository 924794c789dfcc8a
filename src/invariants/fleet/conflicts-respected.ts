import type { Snapshot } from '../../fleet/snapshot.ts'
import { containerLeftAsRival } from './container-left.ts'
import { copiesOf, groupedBy, pairsOf } from './copies.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { everyUnitOf, registryOf, unitOf } from './registry-history.ts'
import { areInConflict } from '../rules/units.ts'
import type { Violation } from '../verdict.ts'
import type { View } from '../history/view.ts'

/** Source: coreos/fleet #202, #707, #1245. It is enough that one of the two units names the other; global units count too. */
export const conflictsRespected: Invariant = {
  id: 'conflicts-respected',
  promise: 'Two units that conflict are never both scheduled to one machine, and never both run on it.',
  nature: 'safety',
  cases: 'conflicting unit',
  judge(view) {
    const conflicting = conflictingIn(view)
    const found =
      conflicting.size === 0 ? undefined : (wronglyScheduled(view) ?? wronglyRun(view) ?? containerLeftAsRival(view))
    return found ? violated(found) : held(conflicting.size)
  },
}

/** The names of the units that say that they conflict with another that was ever there. */
function conflictingIn(view: View): ReadonlySet<string> {
  const units = everyUnitOf(view)
  const restricted = units.filter(({ requirements }) => requirements.conflicts.length > 0)
  const conflicting = restricted.filter((unit) => units.some((other) => areInConflict(unit, other)))
  return new Set(conflicting.map(({ name }) => name))
}

function wronglyScheduled(view: View): Violation | undefined {
  for (const { jobs, snapshot, at } of registryOf(view)) {
    for (const { name, event } of jobs) {
      const other = event.kind === 'store.put' ? conflictingWith(name, snapshot) : undefined
      if (other === undefined) continue
      const machine = snapshot.jobs.get(name)?.target
      return {
        says: `${name} and ${other}, which conflict, were both scheduled to ${machine} at ${clock(at)}.`,
        at,
        events: [event.id],
      }
    }
  }
  return undefined
}

/** The unit on the same machine with which this one conflicts. */
function conflictingWith(name: string, { jobs }: Snapshot): string | undefined {
  const job = jobs.get(name)
  if (!job?.unit || job.target === undefined) return undefined
  for (const other of jobs.values()) {
    if (other.target === job.target && other.unit && areInConflict(job.unit, other.unit)) return other.name
  }
  return undefined
}

function wronglyRun(view: View): Violation | undefined {
  for (const copies of groupedBy(copiesOf(view), 'machine').values()) {
    for (const [first, second] of pairsOf(copies)) {
      const [one, other] = [unitOf(view, first.unit, first.up.hash), unitOf(view, second.unit, second.up.hash)]
      if (!one || !other || !areInConflict(one, other)) continue
      return {
        says: `${first.unit} and ${second.unit}, which conflict, both ran on ${first.machine} at ${clock(second.up.at)}.`,
        at: second.up.at,
        events: [first.up.id, second.up.id],
      }
    }
  }
  return undefined
}
