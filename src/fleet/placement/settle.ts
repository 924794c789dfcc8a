// Which units can stay on a machine. The engine and the agents both ask this function, so that a machine runs what the
// engine assumes. In fleet they differed: the engine placed units before global ones, the agent went by name alone.
//
// Scheduled units are considered first, then global ones, each in the order of their names, but a unit after those that
// replace it. A unit stays if the machine meets its requirements, and no unit that was considered before and stays conflicts
// with it or replaces it. A unit whose peers do not stay does not stay either; then the rest is worked out again without it.

import { machineProblem } from '../x-fleet/index.ts'
import type { FleetMachine } from '../snapshot.ts'
import type { Unit, UnitName } from '../unit.ts'
import { conflictProblem, conflicts, peerProblem, replaceProblem, type Units } from './checks.ts'
import type { Replacement } from './replacement.ts'

/** What `settle` must know of the cluster, apart from the machine and the units scheduled to it. */
export interface ClusterContext {
  /** The global units that are to be loaded or launched, by name. */
  readonly globals: readonly Unit[]
  /**
   * Units that cannot be read and that are scheduled nowhere: each may be a global one, and run on any machine. No unit has
   * to leave a machine because of them, whether as a conflict or as a missing peer. But a unit that may conflict with one,
   * or needs one as its peer, is not scheduled.
   */
  readonly possible: Units
  readonly replacement: Replacement
}

export interface Candidates {
  readonly machine: FleetMachine
  /** What is scheduled there and is to be loaded or launched. */
  readonly scheduled: ReadonlyMap<UnitName, Unit>
  /** What is scheduled there and cannot be read: it stays, and counts with what is known of it. */
  readonly unknown: Units
}

export interface Settled {
  /** What stays: unknown units, scheduled ones, global ones. */
  readonly units: Map<UnitName, Unit | undefined>
  /** What does not, and why: scheduled and global ones. */
  readonly dropped: ReadonlyMap<UnitName, string>
}

export function selectUnits(contenders: Candidates, surroundings: ClusterContext): Settled {
  const out = new Map<UnitName, string>()
  if (contenders.scheduled.size === 0 && surroundings.globals.length === 0) {
    return { units: new Map(contenders.unknown), dropped: out }
  }
  const able = (unit: Unit): boolean => {
    const problem = machineProblem(contenders.machine, unit.requirements)
    if (problem !== undefined) out.set(unit.name, problem)
    return problem === undefined
  }
  const sorted = [...contenders.scheduled.values()].filter(able).sort(byName)
  const scheduled = new Map(sorted.map((unit) => [unit.name, unit]))
  const globals = surroundings.globals.filter(able)

  // Units whose peers are not even candidates are removed first, so that no other unit has to leave because of them.
  const names = new Set([...scheduled.keys(), ...globals.map(({ name }) => name)])
  const here = (peer: UnitName): boolean => contenders.unknown.has(peer) || surroundings.possible.has(peer)
  const leave = (stays: { has(name: UnitName): boolean }): boolean => {
    for (const { name, requirements } of scheduled.values()) {
      const missing = requirements.peers.find((peer) => !stays.has(peer) && !here(peer))
      if (missing === undefined || !stays.has(name)) continue
      scheduled.delete(name)
      names.delete(name)
      out.set(name, peerProblem(missing))
      return true
    }
    return false
  }
  while (leave(names));

  const ordered = (): Unit[] => replacersFirst([...scheduled.values()], surroundings.replacement)
  for (;;) {
    const { units, dropped } = inOrder(contenders.unknown, ordered(), globals, surroundings.replacement)
    if (!leave(units)) return { units, dropped: out.size === 0 ? dropped : new Map([...out, ...dropped]) }
  }
}

function inOrder(
  unknown: Units,
  scheduled: readonly Unit[],
  globals: readonly Unit[],
  replacement: Replacement,
): Settled {
  const units = new Map(unknown)
  const dropped = new Map<UnitName, string>()
  const replacers = replacement.any ? new Set<Unit>() : undefined
  // most units have no Conflicts=, and only these can keep such a one away
  const objectors = new Map([...unknown].filter(([, other]) => other !== undefined && hasConflicts(other)))
  for (const unit of [...scheduled, ...globals]) {
    const by = replacers && [...replacers].find((other) => replacement.moves(other, unit))
    const rivals = hasConflicts(unit) ? units : objectors
    const against = by ? [] : [...rivals].filter(([name, other]) => conflicts(unit, name, other))
    if (by) dropped.set(unit.name, replaceProblem(by.name))
    else if (against.length > 0) dropped.set(unit.name, conflictProblem(against.map(([name]) => name)))
    else {
      units.set(unit.name, unit)
      if (hasConflicts(unit)) objectors.set(unit.name, unit)
      replacers?.add(unit)
    }
  }
  return { units, dropped }
}

const hasConflicts = ({ requirements }: Unit): boolean => requirements.conflicts.length > 0

/** By name, but a unit after those that replace it. The recursion ends, since units in a circle do not replace each other. */
function replacersFirst(units: readonly Unit[], replacement: Replacement): Unit[] {
  if (!replacement.any) return [...units]
  const ordered = new Set<Unit>()
  const add = (unit: Unit): void => {
    if (ordered.has(unit)) return
    for (const by of units) if (replacement.moves(by, unit)) add(by)
    ordered.add(unit)
  }
  units.forEach(add)
  return [...ordered]
}

const byName = (a: Unit, b: Unit): number => (a.name < b.name ? -1 : 1)
