// Which units an agent should have on its machine. Start here for the agent's side of placement.

import type { MachineId } from '../../history/event.ts'
import { notes } from '../../runtime/notes.ts'
import type { FleetMachine, Job, Snapshot } from '../snapshot.ts'
import type { TargetState, Unit, UnitName } from '../unit.ts'
import { conflicts } from './checks.ts'
import { agentOn, clusterOf } from './cluster.ts'

export interface DesiredUnit {
  readonly unit: Unit
  readonly targetState: Exclude<TargetState, 'inactive'>
  readonly job: Job
}

export interface Desired {
  /** The units that should be on the machine, by name. */
  readonly units: ReadonlyMap<UnitName, DesiredUnit>
  /** By name: units that are scheduled there or global, but should not be on the machine; and why. */
  readonly dropped: ReadonlyMap<UnitName, string>
  /**
   * Units of which it is not known, by name: one that is on the machine is left as it is. Units that are in none of the three
   * must be unloaded.
   */
  readonly unknown: readonly UnitName[]
}

/**
 * The desired units of a machine, by this snapshot. If the machine itself is not in it, every unit is unknown: a fleet that
 * read its own id as empty took all its units for those of other machines, and unloaded them.
 */
export function desiredOn(snapshot: Snapshot, machine: MachineId): Desired {
  const present = snapshot.machines.get(machine)
  if (present === undefined) return { units: new Map(), dropped: new Map(), unknown: [...snapshot.jobs.keys()] }
  const { jobs } = snapshot
  let byMachine = known.get(jobs)
  if (byMachine === undefined) known.set(jobs, (byMachine = new Map()))
  let desired = byMachine.get(present)
  if (desired === undefined) byMachine.set(present, (desired = workedOut(snapshot, present)))
  return desired
}

/** Agents and judges ask again with each change of the registry, and most changes are of claims and leases. */
const known = notes<Snapshot['jobs'], Map<FleetMachine, Desired>>()

function workedOut(snapshot: Snapshot, machine: FleetMachine): Desired {
  const { settled } = agentOn(snapshot, machine)
  const { unknown, idleGlobals, scheduled, possible } = clusterOf(snapshot)
  /** Global units whose rival cannot be read: nobody can say which of the two is to be here. */
  const inDoubt: UnitName[] = []
  const units = new Map<UnitName, DesiredUnit>()
  for (const name of [...settled.units.keys()].toSorted()) {
    const job = snapshot.jobs.get(name)
    const { unit, targetState } = job ?? {}
    if (!job || !unit || targetState === undefined || targetState === 'inactive') continue
    if (unit.requirements.global && [...possible].some((other) => conflicts(unit, ...other))) inDoubt.push(name)
    else units.set(name, { unit, targetState, job })
  }
  const idle = [...(scheduled.get(machine.id)?.idle ?? []), ...idleGlobals].map((name) => [name, INACTIVE] as const)
  const dropped = new Map([...settled.dropped, ...idle].toSorted(([a], [b]) => (a < b ? -1 : 1)))
  return { units, dropped, unknown: inDoubt.length === 0 ? unknown : [...unknown, ...inDoubt].toSorted() }
}

export const INACTIVE = 'target state inactive'
