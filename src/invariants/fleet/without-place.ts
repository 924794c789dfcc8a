// Units that were to run, and that no machine was given.

import { owed } from '../../fleet/placement/owed.ts'
import { desiredOn } from '../../fleet/placement/desired.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { View } from '../history/view.ts'
import { activeTimesOf } from './active-times.ts'
import { everyUnitOf, registryOf } from './registry-history.ts'
import type { RegistryVersion } from './registry-version.ts'

/** No machine could take it when it was last to run, and none ever had it. */
export function isUnplaceable(view: View, name: string): boolean {
  if (activeTimesOf(view).has(name)) return false
  const snapshot = registryOf(view).findLast((version) => isToRun(version, name))?.snapshot
  return snapshot !== undefined && hasNoPlace(snapshot, name)
}

/** Those of these units that are to run in the end, if no machine can take any of them; else none. */
export function allWithoutPlace(view: View, names: readonly string[]): readonly string[] {
  const last = registryOf(view).at(-1)
  if (last === undefined) return []
  const wanted = names.filter((name) => isToRun(last, name))
  return wanted.every((name) => hasNoPlace(last.snapshot, name)) ? wanted : []
}

function hasNoPlace(snapshot: Snapshot, name: string): boolean {
  const job = snapshot.jobs.get(name)
  if (job?.unit === undefined) return false
  if (!job.unit.requirements.global) return owed(snapshot).waiting.includes(name)
  return [...snapshot.machines.keys()].every((machine) => !desiredOn(snapshot, machine).units.has(name))
}

const isToRun = ({ snapshot }: RegistryVersion, name: string): boolean =>
  snapshot.jobs.get(name)?.targetState === 'launched'

/** The mistake is in the files and not in the machines: `MachineOf=` names a unit that nobody has brought, or goes in a circle. */
export function fitsNoCluster(view: View, unit: Unit): boolean {
  const files = new Map(everyUnitOf(view).map((each) => [each.name, each]))
  const followed = new Set(unit.requirements.peers)
  for (const name of followed) {
    const peer = files.get(name)
    if (peer === undefined || name === unit.name) return true
    for (const next of peer.requirements.peers) followed.add(next)
  }
  return false
}
