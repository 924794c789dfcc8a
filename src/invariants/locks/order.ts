// Machines that come after others: which release they would boot, and which of the others do not run it yet.

import type { MachineId } from '../../history/event.ts'
import { machineOf, type MachineSpec } from '../../machine/topology.ts'
import { bootsOf } from '../history/boots.ts'
import { inForce } from '../history/configurations.ts'
import { goneIn } from '../history/gone.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { groupAsked } from '../rules/catalogue.ts'
import { instancesOf } from '../updates/instances.ts'
import { cataloguesOf, newer } from '../updates/releases.ts'

/** The release that was installed on the machine at that time and waited for its reboot; undefined: none. */
export function pendingRelease(view: View, machine: MachineId, at: number): string | undefined {
  const last = traceOf(view, machine).findLast(
    ({ at: then, kind }) =>
      then <= at && (kind === 'boot.slot' || kind === 'slot.writing' || kind === 'update.installed'),
  )
  return last?.kind === 'update.installed' ? last.version : undefined
}

/** The same at the end, also while a newer release is written over it: the machine has waited with that one so far. */
export function awaitedRelease(view: View, machine: MachineId): string | undefined {
  const last = traceOf(view, machine).findLast(({ kind }) => kind === 'boot.slot' || kind === 'update.installed')
  return last?.kind === 'update.installed' ? last.version : undefined
}

/** When the machine first ran that release, or a newer one, and was well; undefined: never. */
function ranSince(view: View, machine: MachineId, version: string): number | undefined {
  const boots = bootsOf(view).get(machine) ?? []
  return boots.find(({ event, good }) => good && !newer(version, event.version))?.good?.at
}

/** Those of the machines that come first that had not run the release by then. */
export const behind = (view: View, { after = [] }: MachineSpec, version: string, at: number): readonly MachineId[] =>
  after.filter((first) => (ranSince(view, first, version) ?? Infinity) > at)

/** As `ranSince`, but without a break up to the end: a machine that is built anew begins with an old release. */
function runsSince(view: View, machine: MachineId, version: string): number | undefined {
  const boots = (bootsOf(view).get(machine) ?? []).filter(({ good }) => good)
  return boots[boots.findLastIndex(({ event }) => newer(version, event.version)) + 1]?.good?.at
}

/** Those of the machines that come first that do not run the release in the end. */
export const stillBehind = (view: View, { after = [] }: MachineSpec, version: string): readonly MachineId[] =>
  after.filter((first) => runsSince(view, first, version) === undefined)

/** Since when others can know that it runs the release: they hear that from the update server. */
function knownSince(view: View, machine: MachineId, version: string): number {
  return isHeard(view, machine, version) ? (runsSince(view, machine, version) ?? Infinity) : Infinity
}

/** Whether the server learns what it runs in the end. It may be gone, not ask any more, or on a track of which the server keeps nothing. */
function isHeard(view: View, machine: MachineId, version: string): boolean {
  if (goneIn(view).has(machine)) {
    return instancesOf(view).some(({ instance }) => instance?.machine === machine && !newer(version, instance.version))
  }
  const spec = machineOf(view.topology, machine)
  const track = spec && inForce(view, spec).channel
  const catalogue = cataloguesOf(view).at(-1)?.catalogue
  if (track === undefined || catalogue === undefined) return false
  return groupAsked(catalogue, track) !== undefined
}

/** Since when it is the machine's turn to boot what is installed there; undefined: others still come first. */
export function turnSince(view: View, { id, after = [] }: MachineSpec): number | undefined {
  const next = after.length === 0 ? undefined : awaitedRelease(view, id)
  if (next === undefined) return 0
  const since = Math.max(...after.map((first) => knownSince(view, first, next)))
  return since === Infinity ? undefined : since
}

/** Since when the store had said, at that time, that all who come first run the release; Infinity: it had not. */
export function toldItsTurnSince(view: View, { after = [] }: MachineSpec, version: string, at: number): number {
  const toldSince = (first: MachineId): number => {
    const told = instancesOf(view).filter(({ instance, event }) => instance?.machine === first && event.at <= at)
    const lastBehind = told.findLastIndex(({ instance }) => instance && newer(version, instance.version))
    return told[lastBehind + 1]?.event.at ?? Infinity
  }
  return Math.max(0, ...after.map(toldSince))
}
