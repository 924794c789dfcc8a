import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { disturbedSince } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { areInConflict } from '../rules/units.ts'
import { placementsOf } from './placements.ts'
import { isNoneBeingReplaced, isToHavePlace, surelyHasPlaceFor } from './places.ts'
import { registryDuring, registryOf, versionsDuring } from './registry-history.ts'

/**
 * fleet knows nothing of what units need, and counts them. An engine goes by what was so a moment ago, and by what it is about
 * to do: what was written meanwhile may have counted otherwise. Source: fleet's "Unit Files and Scheduling"; coreos/fleet #863
 * (units were counted where they did not run).
 */
export const leastLoaded: Invariant = {
  id: 'least-loaded',
  promise: 'A unit goes to the machine that has the fewest units, of all that can take it.',
  nature: 'safety',
  cases: 'placement',
  judge: (view) =>
    each(placedIn(view), ({ unit, machine, at, event, registry, loadOf, unsure }) => {
      const load = loadOf(machine)
      const lighterBy = (most: number): readonly MachineId[] =>
        load <= most ? [] : [...registry.machines.keys()].filter((id) => load - loadOf(id) > most)
      if (lighterBy(unsure).length === 0) return undefined
      const since = troubledSince(view, at - lagOf(view), at)
      const unheard = [...versionsDuring(view, since, at - lagOf(view))].filter((each) => each.at > since)
      const doubtful = unsure + unheard.flatMap(({ jobs }) => jobs).length + choosyGlobals(registry)
      if (lighterBy(doubtful).length === 0) return undefined
      const known = registryDuring(view, since, at)
      if (!known.every(isNoneBeingReplaced)) return undefined
      // the units of a machine that was gone were about to go to others, and stay where it is back in time
      const back = [...registry.machines.keys()].filter((id) => known.some(({ machines }) => !machines.has(id)))
      const planned = calledOff(known, registry, unit)
      if (planned.some((other) => areInConflict(unit, other))) return undefined
      const lighter = lighterBy(back.reduce((sum, id) => sum + loadOf(id), doubtful + planned.length))
      const better = lighter.find((id) => known.every((each) => surelyHasPlaceFor(each, unit, id)))
      if (better === undefined) return undefined
      const says = `${unit.name} went to ${machine} at ${clock(at)}, though ${better} could take it and had fewer units (${loadOf(better)}, not ${load}).`
      return { says, at, events: [event] }
    }),
}

/** One unit that an engine gave to a machine. */
interface Placed {
  readonly unit: Unit
  readonly machine: MachineId
  readonly at: number
  readonly event: string
  readonly registry: Snapshot
  /** How many units a machine had just before, but for global ones. */
  readonly loadOf: (machine: MachineId) => number
  /** By so many the engine may have counted otherwise. */
  readonly unsure: number
}

/** Undisturbed, an engine hears of a write within a call's time, and makes its own within another. */
const lagOf = ({ tuning }: View): number => 2 * tuning.callTimeoutMs

/** Where one disturbance follows another without a break, an engine may have heard nothing since the first. */
function troubledSince(view: View, from: number, until: number): number {
  const since = disturbedSince(view, from, until)
  return since === from ? since : troubledSince(view, since, from)
}

/**
 * The other units that the engine may have been about to place, and did not. Its write is refused where a unit that waited was
 * destroyed or got another file, and then it drops all that it had for that machine.
 */
function calledOff(known: readonly Snapshot[], { jobs }: Snapshot, placed: Unit): readonly Unit[] {
  const waited = known
    .flatMap((each) => [...each.jobs.values()].filter(isToHavePlace))
    .filter(({ name, unit, target }) => name !== placed.name && target === undefined && !unit.requirements.global)
    .filter(({ name, revision }) => jobs.get(name)?.revision !== revision || jobs.get(name)?.target === undefined)
  if (waited.every(({ name, revision }) => jobs.get(name)?.revision === revision)) return []
  return [...new Map(waited.map(({ revision, unit }) => [`${unit.name} ${revision}`, unit])).values()]
}

/** Those that need no other unit on their machine: these have no choice. */
function* placedIn(view: View): Generator<Placed> {
  const placements = Map.groupBy(placementsOf(view), ({ revision }) => revision)
  if (placements.size === 0) return
  const homes = new Map<string, MachineId>()
  const loads = new Map<MachineId, number>()
  const loadOf = (machine: MachineId): number => loads.get(machine) ?? 0
  const recent = new RecentWrites(lagOf(view))
  for (const { at, revision, jobs, snapshot: registry } of registryOf(view)) {
    if (jobs.length === 0) continue
    const written = jobs.flatMap(({ name, part }) => (part === 'job-state' ? [] : [name]))
    recent.add(written, at)
    for (const { id: event, unit: name, machine } of placements.get(revision) ?? []) {
      const unit = registry.jobs.get(name)?.unit
      if (unit === undefined || unit.requirements.peers.length > 0) continue
      const unsure = recent.countOfOthers(name)
      yield { unit, machine, at, event, registry, loadOf, unsure }
    }
    for (const name of written) {
      const { target, targetState } = registry.jobs.get(name) ?? {}
      const [was, is] = [homes.get(name), targetState === 'inactive' ? undefined : target]
      if (was !== undefined) loads.set(was, loadOf(was) - 1)
      if (is !== undefined) loads.set(is, loadOf(is) + 1)
      if (is === undefined) homes.delete(name)
      else homes.set(name, is)
    }
  }
}

/** Whose unit files and targets were written a moment ago. While a thousand units start, nearly all were. */
class RecentWrites {
  readonly #lagMs: number
  readonly #writes: { readonly name: string; readonly at: number }[] = []
  readonly #countOf = new Map<string, number>()
  /** So many of the writes are older. */
  #older = 0

  constructor(lagMs: number) {
    this.#lagMs = lagMs
  }

  add(names: readonly string[], at: number): void {
    for (const name of names) {
      this.#writes.push({ name, at })
      this.#count(name, 1)
    }
    for (
      let write = this.#writes[this.#older];
      write && write.at < at - this.#lagMs;
      write = this.#writes[this.#older]
    ) {
      this.#count(write.name, -1)
      this.#older++
    }
  }

  countOfOthers(name: string): number {
    return this.#writes.length - this.#older - (this.#countOf.get(name) ?? 0)
  }

  #count(name: string, by: number): void {
    this.#countOf.set(name, (this.#countOf.get(name) ?? 0) + by)
  }
}

/** How many global units there are that may run on some machines and not on others. */
function choosyGlobals({ jobs }: Snapshot): number {
  const all = [...jobs.values()].flatMap(({ unit, targetState }) => (unit && targetState !== 'inactive' ? [unit] : []))
  const isChoosy = (unit: Unit): boolean => {
    const { global, metadata, machineId } = unit.requirements
    return global && (metadata.size > 0 || machineId !== undefined || all.some((other) => areInConflict(unit, other)))
  }
  return all.filter(isChoosy).length
}
