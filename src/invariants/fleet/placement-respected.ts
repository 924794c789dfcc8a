import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { type Copy, copiesOf } from './copies.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { fleetIdOf, heardSince, registryAt, registryDuring, unitOf, versionsDuring } from './registry-history.ts'
import { hasItsMetadata, isItsMachine } from '../rules/units.ts'
import type { Violation } from '../verdict.ts'
import type { View } from '../history/view.ts'

/**
 * Judged when a machine claims a unit, by the registry at that revision. That transaction does not check machine metadata,
 * which may be out of date by as much as the machine is. A global unit is not claimed, and a machine that is cut off goes by
 * what it last heard: its metadata must have matched at some time.
 */
export const placementRespected: Invariant = {
  id: 'placement-respected',
  promise: 'MachineID, MachineMetadata and MachineOf hold for every unit that a machine starts.',
  nature: 'safety',
  cases: 'start',
  judge(view) {
    let judged = 0
    for (const event of eventsOf(view, 'unit.claimed')) {
      const { unit: name, machine, revision, at, id } = event
      const snapshot = registryAt(view, revision)
      const unit = snapshot?.jobs.get(name)?.unit
      if (!snapshot || !unit) continue // that it is there at all is promised by no-unit-after-destroy
      if (isChoosy(unit)) judged++
      const recent = () => [...registryDuring(view, heardSince(view, at), at), snapshot]
      const why = misplaced(unit, machine, snapshot, recent)
      if (why === undefined) continue
      return violated({ says: `${machine} started ${name} at ${clock(at)}, though ${why}.`, at, events: [id] })
    }
    for (const copy of globalCopies(view)) {
      judged++
      const found = misplacedGlobal(view, copy)
      if (found) return violated(found)
    }
    return held(judged)
  },
}

/** Does it require anything of its machine? */
const isChoosy = ({ requirements }: Unit): boolean =>
  requirements.machineId !== undefined || requirements.metadata.size > 0 || requirements.peers.length > 0

interface GlobalCopy extends Copy {
  readonly file: Unit
  readonly id: MachineId
}

/** The starts of global units that do not go everywhere. */
const globalCopies = (view: View): readonly GlobalCopy[] =>
  copiesOf(view).flatMap((copy) => {
    const [file, id] = [unitOf(view, copy.unit, copy.up.hash), fleetIdOf(view, copy.machine)]
    return file?.requirements.global && isChoosy(file) && id !== undefined ? [{ ...copy, file, id }] : []
  })

function misplacedGlobal(view: View, { machine, unit, up, file, id }: GlobalCopy): Violation | undefined {
  // from the end and one by one: a unit that restarts for hours has thousands of starts, each after thousands of versions
  const known = () =>
    versionsDuring(view, 0, up.at)
      .backwards()
      .map(({ snapshot }) => snapshot)
  const why = wrongMachine(file, id, known)
  if (why === undefined) return undefined
  return { says: `${machine} started ${unit} at ${clock(up.at)}, though ${why}.`, at: up.at, events: [up.id] }
}

function wrongMachine({ requirements }: Unit, machine: MachineId, known: () => Iterable<Snapshot>): string | undefined {
  if (!isItsMachine(requirements, machine)) return `it requires the machine ${requirements.machineId}`
  if (requirements.metadata.size === 0) return undefined
  for (const { machines } of known()) {
    const present = machines.get(machine)
    if (present && hasItsMetadata(requirements, present.metadata)) return undefined
  }
  return 'its metadata is not what it requires'
}

function misplaced(
  unit: Unit,
  machine: MachineId,
  now: Snapshot,
  recent: () => readonly Snapshot[],
): string | undefined {
  const { requirements, name } = unit
  const target = now.jobs.get(name)?.target
  if (target !== machine) return target === undefined ? 'it was not scheduled' : `it was scheduled to ${target}`
  const wrong = wrongMachine(unit, machine, recent)
  if (wrong !== undefined) return wrong
  for (const peer of requirements.peers) {
    const other = now.jobs.get(peer)
    if (!other?.unit?.requirements.global && other?.target !== machine) return `${peer} was not on that machine`
  }
  return undefined
}
