import type { MachineId } from '../../history/event.ts'
import { copiesOf } from './copies.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import {
  behindMs,
  fleetIdOf,
  heardSince,
  registryAsOf,
  registryAt,
  registryOf,
  unitOf,
  versionsDuring,
} from './registry-history.ts'
import { stoodStill, watchedSlowly } from '../history/stood-still.ts'
import type { Violation } from '../verdict.ts'
import type { View } from '../history/view.ts'

/**
 * Judged when a machine claims a unit, and when a main process comes up. On a machine that is cut off, systemd may restart a
 * destroyed unit until the lease expires. A frozen machine cannot hear of the destruction, nor one whose watches are slow,
 * and a global unit needs no lease. Source: coreos/fleet #720, #866.
 */
export const noUnitAfterDestroy: Invariant = {
  id: 'no-unit-after-destroy',
  promise: 'A unit that was destroyed is not started again until it is submitted again.',
  nature: 'safety',
  cases: 'destroyed unit',
  judge(view) {
    for (const { unit, machine, revision, hash, at, id } of eventsOf(view, 'unit.claimed')) {
      const job = registryAt(view, revision)?.jobs.get(unit)
      if (job !== undefined && (job.unit === undefined || job.unit.hash === hash)) continue
      const why = job === undefined ? 'it did not exist any more' : 'its file was another by then'
      return violated({ says: `${machine} started ${unit} at ${clock(at)}, though ${why}.`, at, events: [id] })
    }
    const found = startedAfter(view)
    return found ? violated(found) : held(destroyedIn(view))
  },
}

/** How often a unit was taken out of the registry, or given another file. */
function destroyedIn(view: View): number {
  const files = new Map<string, string | undefined>()
  let destroyed = 0
  for (const { jobs, snapshot } of registryOf(view)) {
    for (const { name, part } of jobs) {
      if (part !== 'object') continue
      const [before, now] = [files.get(name), snapshot.jobs.get(name)?.unit?.hash]
      if (before !== undefined && before !== now) destroyed++
      files.set(name, now)
    }
  }
  return destroyed
}

function startedAfter(view: View): Violation | undefined {
  for (const { machine, unit: name, up } of copiesOf(view)) {
    const { at, hash, id } = up
    const unit = unitOf(view, name, hash)
    if (!unit || unit.requirements.global || fleetIdOf(view, machine) === undefined) continue
    const from = knownSince(view, machine, at)
    // nearly always it exists when it starts, so that is looked at first
    const existed = versionsDuring(view, from, at).findLast(({ snapshot }) => {
      const job = snapshot.jobs.get(name)
      return job !== undefined && (job.unit === undefined || job.unit.hash === hash)
    })
    if (existed !== undefined || stoodStill(view, machine, from, at) || watchedSlowly(view, machine, from, at)) continue
    const since = clock(goneSince(view, name, hash, at))
    return {
      says: `${machine} started ${name} at ${clock(at)}, though it had been destroyed at ${since}.`,
      at,
      events: [id],
    }
  }
  return undefined
}

/** The fence limits how far behind a machine is only if it loses its session: that may go through another member than its watch. */
function knownSince(view: View, machine: MachineId, at: number): number {
  const from = at - behindMs(view)
  const present = registryAsOf(view, at)?.machines.get(fleetIdOf(view, machine) ?? '')
  return present === undefined || present.lost ? from : Math.min(from, heardSince(view, at))
}

/** When the registry last lost the unit with this file, before that instant. */
function goneSince(view: View, name: string, hash: string, at: number): number {
  let since: number | undefined
  for (const version of registryOf(view)) {
    if (version.at > at) continue
    const isThere = version.snapshot.jobs.get(name)?.unit?.hash === hash
    since = isThere ? undefined : (since ?? version.at)
  }
  return since ?? at
}
