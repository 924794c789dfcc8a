// The jobs of a snapshot, sorted by what placement has to do with them. Remembered for as long as the jobs live.

import type { MachineId } from '../../history/event.ts'
import { notes } from '../../runtime/notes.ts'
import { byPiece, foundIn, inOne } from '../registry/ordered-map.ts'
import type { FleetMachine, Job, Snapshot } from '../snapshot.ts'
import type { Unit, UnitName } from '../unit.ts'
import type { AgentView } from './able-to-run.ts'
import type { Units } from './checks.ts'
import { mayReplace, Replacement } from './replacement.ts'
import { selectUnits, type ClusterContext } from './settle.ts'

/**
 * What placement does with a job. `unknown`: it cannot be read, and is left as it is; `idle`: its target state is inactive;
 * `global`: every agent decides for its machine; `placed`: the engine schedules it. All but `unknown` have a unit and a
 * target state.
 */
export type Standing = 'unknown' | 'idle' | 'global' | 'placed'

export function standingOf({ unit, targetState }: Job): Standing {
  if (unit === undefined || targetState === undefined) return 'unknown'
  if (targetState === 'inactive') return 'idle'
  return unit.requirements.global ? 'global' : 'placed'
}

/** It cannot be read, is scheduled nowhere, and may be global: then it may run on any machine. */
export const isPossible = ({ unit, targetState, target }: Job): boolean =>
  (unit === undefined || (targetState === undefined && unit.requirements.global)) && target === undefined

export interface Scheduled {
  readonly placed: ReadonlyMap<UnitName, Unit>
  readonly unknown: ReadonlyMap<UnitName, Unit | undefined>
  readonly idle: readonly UnitName[]
}

export interface Cluster extends ClusterContext {
  /** By name. */
  readonly unknown: readonly UnitName[]
  readonly idleGlobals: readonly UnitName[]
  /** What is scheduled to a machine, present or not. */
  readonly scheduled: Pick<ReadonlyMap<MachineId, Scheduled>, 'get'>
}

const known = notes<Snapshot['jobs'], Cluster>()

export function clusterOf({ jobs }: Snapshot): Cluster {
  let cluster = known.get(jobs)
  if (cluster === undefined) known.set(jobs, (cluster = joined(partsOf(jobs))))
  return cluster
}

/** Some of the jobs, sorted. */
class Part {
  readonly globals: Unit[] = []
  /** All that are to be loaded or launched. */
  readonly active: Unit[] = []
  /** One of those may replace others. */
  replaces = false
  readonly unknown: UnitName[] = []
  readonly idleGlobals: UnitName[] = []
  readonly possible: [UnitName, Unit | undefined][] = []
  readonly scheduled = new Map<MachineId, ReturnType<typeof nothing>>()

  constructor(jobs: Iterable<readonly [UnitName, Job]>) {
    for (const [, job] of jobs) this.#add(job)
  }

  #add(job: Job): void {
    const { name, unit, target } = job
    const standing = standingOf(job)
    if (standing === 'unknown') this.unknown.push(name)
    if (isPossible(job)) this.possible.push([name, unit])
    if (standing === 'idle' && unit?.requirements.global) this.idleGlobals.push(name)
    if (unit !== undefined && standing === 'global') this.globals.push(unit)
    if (unit !== undefined && (standing === 'global' || standing === 'placed')) {
      this.active.push(unit)
      this.replaces ||= mayReplace(unit)
    }
    if (target === undefined || standing === 'global') return
    let there = this.scheduled.get(target)
    if (there === undefined) this.scheduled.set(target, (there = nothing()))
    if (standing === 'unknown') there.unknown.set(name, unit)
    else if (standing === 'idle') there.idle.push(name)
    else if (unit !== undefined) there.placed.set(name, unit)
  }
}

const nothing = () => ({
  placed: new Map<UnitName, Unit>(),
  unknown: new Map<UnitName, Unit | undefined>(),
  idle: new Array<UnitName>(),
})

const partsOf = byPiece((jobs: Iterable<readonly [UnitName, Job]>) => new Part(jobs))

function joined(parts: readonly Part[]): Cluster {
  const replaces = parts.some((part) => part.replaces)
  return {
    globals: inOne(parts, ({ globals }) => globals),
    possible: new Map(inOne(parts, ({ possible }) => possible)),
    unknown: inOne(parts, ({ unknown }) => unknown),
    idleGlobals: inOne(parts, ({ idleGlobals }) => idleGlobals),
    scheduled: { get: (machine) => scheduledTo(machine, parts) },
    replacement: new Replacement(replaces ? inOne(parts, ({ active }) => active) : []),
  }
}

function scheduledTo(machine: MachineId, parts: readonly Part[]): Scheduled | undefined {
  const there = foundIn(parts, ({ scheduled }) => scheduled.get(machine))
  if (there.length < 2) return there[0]
  return {
    placed: new Map(there.flatMap(({ placed }) => [...placed])),
    unknown: new Map(there.flatMap(({ unknown }) => [...unknown])),
    idle: there.flatMap(({ idle }) => idle),
  }
}

const NOBODY: { readonly scheduled: ReadonlyMap<UnitName, Unit>; readonly unknown: Units } = {
  scheduled: new Map(),
  unknown: new Map(),
}

/** A present machine as the snapshot has it. */
export function agentOn(snapshot: Snapshot, machine: FleetMachine): AgentView {
  const cluster = clusterOf(snapshot)
  const there = cluster.scheduled.get(machine.id)
  const { scheduled, unknown } = there ? { scheduled: there.placed, unknown: there.unknown } : NOBODY
  const contenders = { machine, scheduled, unknown }
  return { ...contenders, settled: selectUnits(contenders, cluster) }
}
