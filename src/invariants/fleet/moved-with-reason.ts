import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { each, type Invariant } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { hasPlaceFor, isToHavePlace } from './places.ts'
import { heardSince, registryOf, versionsDuring } from './registry-history.ts'
import type { RegistryVersion } from './registry-version.ts'
import type { View } from '../history/view.ts'
import { hasItsMetadata, isItsMachine, isReplacedBy, mayBeNamed } from '../rules/units.ts'

interface Taken {
  readonly unit: Unit
  readonly machine: MachineId
  readonly version: RegistryVersion
  readonly event: string
}

/**
 * A unit that is taken from its machine is stopped there, and is away until it answers elsewhere. The engine may go by what
 * was so one call ago, or by what it is about to do. Source: coreos/fleet #943, #1023 (units stay where they are).
 */
export const movedWithReason: Invariant = {
  id: 'moved-with-reason',
  promise: 'A unit is taken from its machine only if that is gone or cannot run it, or if the unit is not to run.',
  nature: 'safety',
  cases: 'displaced unit',
  judge: (view) =>
    each(takenIn(view), (taken) => {
      const { unit, machine, version, event } = taken
      const { at, revision } = version
      const lagMs = 2 * view.tuning.callTimeoutMs
      if (versionsDuring(view, at - lagMs, at + lagMs).some((other) => mayLeave(taken, other))) return undefined
      if (isByOldNews(view, taken)) return undefined
      return {
        says: `${unit.name} was taken from ${machine} at ${clock(at)} (revision ${revision}), which was there and could run it.`,
        at,
        events: [event],
      }
    }),
}

/**
 * An engine whose watch was held up may lead on, and goes by what was so long ago. That a machine is still gone, or a unit still not
 * to run, it has to make sure as it writes.
 */
function isByOldNews(view: View, taken: Taken): boolean {
  const { unit, machine, version } = taken
  const isUnguarded = ({ machines, jobs }: Snapshot): boolean =>
    machines.has(machine) && jobs.get(unit.name)?.targetState !== 'inactive'
  return versionsDuring(view, heardSince(view, version.at), version.at).some(
    (other) => isUnguarded(other.snapshot) && mayLeave(taken, other),
  )
}

/** The units that an engine took from their machines: nobody gave them another file or destroyed them. */
function* takenIn(view: View): Generator<Taken> {
  let before: Snapshot['jobs'] = new Map()
  for (const version of registryOf(view)) {
    const { jobs } = version
    if (jobs.length === 0) continue
    for (const { name, part, event } of jobs) {
      if (part !== 'target') continue
      const { unit, target } = before.get(name) ?? {}
      // whoever brings the same file again changes nothing
      if (version.snapshot.jobs.get(name)?.unit?.hash !== unit?.hash) continue
      const isTaken = event.kind === 'store.deleted' || event.value !== target
      if (unit && target !== undefined && isTaken) yield { unit, machine: target, version, event: event.id }
    }
    before = version.snapshot.jobs
  }
}

/** Is there anything in this version by which the unit has to leave the machine, or may? */
function mayLeave({ unit, machine: id, version }: Taken, { revision, snapshot }: RegistryVersion): boolean {
  const { jobs, machines } = snapshot
  const { name, requirements } = unit
  const [job, machine] = [jobs.get(name), machines.get(id)]
  if (revision < version.revision && job?.target !== id) return false // it was not there yet
  if (job?.targetState === 'inactive') return true
  if (machine === undefined || !isItsMachine(requirements, id) || !hasItsMetadata(requirements, machine.metadata))
    return true
  const isThere = (other: Job | undefined): boolean =>
    other !== undefined &&
    other.targetState !== 'inactive' &&
    (other.target === id || other.unit === undefined || other.unit.requirements.global)
  const mayBeMissing = (peer: Job | undefined): boolean =>
    !isThere(peer) || (peer?.unit?.requirements.global === true && maySpare(snapshot, peer.unit, id))
  if (requirements.peers.some((peer) => mayBeMissing(jobs.get(peer)))) return true
  for (const other of jobs.values()) {
    if (other.name === name || other.targetState === 'inactive') continue
    if (other.unit && hasToYield(unit, other.unit)) return true
    // a global unit spares the machines that have its rival
    if (isThere(other) && !other.unit?.requirements.global && isAgainst(unit, other)) return true
  }
  return false
}

/** A global unit stays away from a machine that is not what it requires, or has one that conflicts with it or replaces it. */
const maySpare = (registry: Snapshot, global: Unit, id: MachineId): boolean =>
  !hasPlaceFor(registry, global, id) ||
  [...registry.jobs.values()].some((job) => isToHavePlace(job) && hasToYield(global, job.unit))

/** Two units that replace each other both stay. */
const hasToYield = (unit: Unit, to: Unit): boolean =>
  mayBeNamed(unit.name, to.requirements.replaces) && !isReplacedBy(to, unit)

const isAgainst = (unit: Unit, { name, unit: other }: Job): boolean =>
  mayBeNamed(name, unit.requirements.conflicts) || mayBeNamed(unit.name, other?.requirements.conflicts ?? [])
