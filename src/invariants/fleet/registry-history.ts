// fleet's registry as it was at every revision, for judges: read once from what the store did.

import { PREFIX } from '../../fleet/registry/keys.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { machineOf, registeredAs, type Topology } from '../../machine/topology.ts'
import { disturbedSince, isCalm } from '../history/calm.ts'
import { memoised } from '../history/memo.ts'
import { type RegistryVersion, RegistryVersions } from './registry-version.ts'
import { VersionedRegistry } from './versioned-registry.ts'
import type { View } from '../history/view.ts'

const versionedRegistry = memoised(
  ({ writes }) => new VersionedRegistry(writes.filter(({ key }) => key.startsWith(PREFIX))),
)

/** After each transaction, oldest first. */
export const registryOf = (view: View): RegistryVersions => new RegistryVersions(versionedRegistry(view))

/** The registry as of a revision; undefined: nothing was there yet. */
export function registryAt(view: View, revision: number): Snapshot | undefined {
  const registry = versionedRegistry(view)
  return new RegistryVersions(
    registry,
    0,
    registry.countWhere((last) => last.revision <= revision),
  ).at(-1)?.snapshot
}

/** The registry at an instant; undefined: nothing was there yet. */
export function registryAsOf(view: View, at: number): Snapshot | undefined {
  const registry = versionedRegistry(view)
  return new RegistryVersions(
    registry,
    0,
    registry.countWhere((last) => last.at <= at),
  ).at(-1)?.snapshot
}

/** What was in force at some moment between two instants, in milliseconds; what was written in between included. */
export const registryDuring = (view: View, from: number, until: number): readonly Snapshot[] =>
  Array.from(versionsDuring(view, from, until), ({ snapshot }) => snapshot)

/** As above, with when and by what each came to be. */
export function versionsDuring(view: View, from: number, until: number): RegistryVersions {
  const registry = versionedRegistry(view)
  const first = registry.countWhere(({ at }) => at <= from) - 1
  return new RegistryVersions(
    registry,
    Math.max(0, first),
    registry.countWhere(({ at }) => at <= until),
  )
}

/** How long a machine may go by what the registry said before: for a TTL, after which it is fenced, and two calls. */
export const behindMs = ({ tuning }: View): number => 1000 * (tuning.fleet?.ttlSeconds ?? 0) + 2 * tuning.callTimeoutMs

/**
 * Since when the registry may have said what a machine goes by. Undisturbed it hears within two calls. Else it may have heard nothing
 * since the trouble began: its session can be back before its watch is.
 */
export function heardSince(view: View, at: number): number {
  const stormAt = view.phases.get('storm')?.at ?? Infinity
  const stepMs = behindMs(view)
  let from = at
  while (from > stormAt) {
    const before = Math.max(stormAt + 1, from - stepMs)
    if (isCalm(view, before, from)) break
    // a disturbance may have lasted for hours: all steps within it are taken at once
    const began = Math.max(stormAt, disturbedSince(view, before, from))
    from -= stepMs * Math.max(1, Math.floor((from - began) / stepMs))
  }
  return from - 2 * view.tuning.callTimeoutMs
}

/** What came to be from a revision on, itself included, up to an instant. */
export function versionsSince(view: View, revision: number, until: number): RegistryVersions {
  const registry = versionedRegistry(view)
  return new RegistryVersions(
    registry,
    registry.countWhere((last) => last.revision < revision),
    registry.countWhere(({ at }) => at <= until),
  )
}

/** The id under which a machine's fleet is registered; undefined: it runs none. */
export function fleetIdOf({ topology }: Pick<View, 'topology'>, machine: MachineId): MachineId | undefined {
  return machineOf(topology, machine)?.fleet && registeredAs(topology, machine)
}

/** The ids under which more than one machine is registered. */
export function sharedIdsIn(topology: Topology): ReadonlySet<MachineId> {
  const [once, more] = [new Set<MachineId>(), new Set<MachineId>()]
  for (const machine of topology.machines) {
    const id = fleetIdOf({ topology }, machine.id)
    if (id !== undefined) (once.has(id) ? more : once).add(id)
  }
  return more
}

const sharedIds = memoised(({ topology }) => sharedIdsIn(topology))

/** Whether another machine is registered under the same id: only one of them can be. */
export const sharesId = (view: View, machine: MachineId): boolean => sharedIds(view).has(fleetIdOf(view, machine) ?? '')

/** Every unit that the registry ever held, by name and hash. */
const unitsOf: (view: View) => ReadonlyMap<string, Unit> = memoised((view) => {
  const units = new Map<string, Unit>()
  for (const { jobs, snapshot } of registryOf(view)) {
    for (const { name } of jobs) {
      const unit = snapshot.jobs.get(name)?.unit
      if (unit) units.set(unitKey(name, unit.hash), unit)
    }
  }
  return units
})

/** Every unit that the registry ever held, each version of its file for itself. */
export const everyUnitOf = (view: View): readonly Unit[] => [...unitsOf(view).values()]

const unitKey = (name: string, hash: string): string => `${name} ${hash}`

/** The unit as it was when its file had this hash. */
export const unitOf = (view: View, name: string, hash: string): Unit | undefined =>
  unitsOf(view).get(unitKey(name, hash))

/** The versions of the registry that changed the unit. */
export const changesOf = (view: View, unit: string): readonly RegistryVersion[] => changesByUnit(view).get(unit) ?? []

const changesByUnit = memoised((view) => {
  const changes = new Map<string, RegistryVersion[]>()
  for (const version of registryOf(view)) {
    for (const name of new Set(version.jobs.map((job) => job.name))) {
      const its = changes.get(name) ?? []
      its.push(version)
      changes.set(name, its)
    }
  }
  return changes
})
