// Which machines have a place for a unit, where that is plain. The engine has code for the same, which judges do not call.

import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import { nameInfo } from '../../fleet/unit-file/names.ts'
import type { MachineId } from '../../history/event.ts'
import { areInConflict, hasItsMetadata, isItsMachine, mayBeNamed } from '../rules/units.ts'

/** Without a leader, or beside records that cannot be read and may matter, nobody owes a unit its place. */
export const canBeTold = (registry: Snapshot): boolean => registry.leader !== undefined && hasOnlyStrays(registry)

const isAllRead = (registry: Snapshot): boolean =>
  hasOnlyStrays(registry) &&
  [...registry.jobs.values()].every((job) => job.unit !== undefined || isStray(registry, job))

/** What cannot be read has nothing to do with any unit: one bad record must not hold up the others. */
const hasOnlyStrays = (registry: Snapshot): boolean =>
  registry.unreadable.every(({ key }) => {
    const subject = parseKey(key)
    if (subject?.kind === 'job') return isStray(registry, registry.jobs.get(subject.name))
    return subject?.kind === 'presence' && [...registry.jobs.values()].every(({ target }) => target !== subject.machine)
  })

/** A unit without a file that is on no machine, and that no other one speaks of. */
function isStray({ jobs }: Snapshot, job: Job | undefined): boolean {
  if (job === undefined || job.unit !== undefined || job.target !== undefined) return false
  return [...jobs.values()].every(({ unit }) => {
    const { conflicts = [], replaces = [], peers = [] } = unit?.requirements ?? {}
    return !peers.includes(job.name) && !mayBeNamed(job.name, [...conflicts, ...replaces])
  })
}

/** No unit may be about to make way for its replacer: each replacer is where it stays, and apart from all that it names. */
export function isNoneBeingReplaced(registry: Snapshot): boolean {
  const jobs = [...registry.jobs.values()].filter((job) => isToHavePlace(job) || job.target !== undefined)
  return jobs.every((job) => {
    const globs = job.unit?.requirements.replaces ?? []
    const named = globs.length === 0 ? [] : jobs.filter((other) => other !== job && mayBeNamed(other.name, globs))
    const isApart = (other: Job): boolean => other.target !== job.target && !other.unit?.requirements.global
    return named.length === 0 || (stays(registry, job) && named.every(isApart))
  })
}

const stays = (registry: Snapshot, job: Job): boolean =>
  isToHavePlace(job) &&
  job.target !== undefined &&
  job.unit.requirements.peers.length === 0 &&
  hasPlaceFor(registry, job.unit, job.target)

/** It is to be on some machine, or on all: it can be read, and is no template, which is there for others. */
export const isToHavePlace = (job: Job): job is Job & { readonly unit: Unit } =>
  job.unit !== undefined &&
  (job.targetState === 'launched' || job.targetState === 'loaded') &&
  nameInfo(job.name)?.kind !== 'template'

/** The machine is there and is what the unit requires, its peers are there, and nothing that conflicts with it. */
export function hasPlaceFor(registry: Snapshot, unit: Unit, id: MachineId): boolean {
  const { jobs, machines } = registry
  const machine = machines.get(id)
  if (!machine || machine.lost) return false
  const { requirements } = unit
  if (!isItsMachine(requirements, id) || !hasItsMetadata(requirements, machine.metadata)) return false
  if (!requirements.peers.every((peer) => isOn(registry, jobs.get(peer), id))) return false
  return [...jobs.values()].every((other) => {
    const mayBeThere = other.target === id || (other.unit?.requirements.global && other.targetState !== 'inactive')
    return !mayBeThere || !other.unit || !areInConflict(unit, other.unit)
  })
}

/** In any registry: the machine has a place, and no `Replaces=` can take that away, from the unit or from a peer. */
export function surelyHasPlaceFor(registry: Snapshot, unit: Unit, id: MachineId): boolean {
  if (!hasPlaceFor(registry, unit, id)) return false
  if (unit.requirements.peers.length > 0 && !isNoneBeingReplaced(registry)) return false
  const keepsItOut = (other: Job): boolean =>
    other.target === id && mayBeNamed(unit.name, other.unit?.requirements.replaces ?? [])
  return isAllRead(registry) && ![...registry.jobs.values()].some(keepsItOut)
}

/** A global unit is wherever it has a place. fleet takes none that has peers. */
function isOn(registry: Snapshot, job: Job | undefined, id: MachineId): boolean {
  if (!job?.unit?.requirements.global) return job?.target === id
  return isToHavePlace(job) && job.unit.requirements.peers.length === 0 && hasPlaceFor(registry, job.unit, id)
}
