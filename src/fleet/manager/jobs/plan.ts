// What is to be done to which units when one is started or stopped: systemd's transaction.
//
// Source: src/core/transaction.c, transaction_add_job_and_dependencies, transaction_drop_redundant and
// transaction_collect_garbage.

import type { UnitName } from '../../unit.ts'
import type { Link, Links } from './links.ts'

/** `verify`: it has to be up already. */
export type JobKind = 'start' | 'stop' | 'restart' | 'verify'
export type Plan = Map<UnitName, JobKind>

/** What a plan has to know of the machine's units. */
export interface Units {
  /** Why one cannot be started; undefined: it can. */
  problem(unit: UnitName): string | undefined
  /** It does not run, and is not about to. */
  isDown(unit: UnitName): boolean
  /** It is active, and has no job. */
  isActive(unit: UnitName): boolean
  /** It is active, or on its way there. */
  isUp(unit: UnitName): boolean
}

/**
 * Adds the start of a unit, and what it takes.
 * @returns why it cannot be done; then the plan is spoilt
 */
export function planStart(plan: Plan, unit: UnitName, links: Links, units: Units): string | undefined {
  const planned = plan.get(unit)
  if (planned === 'start' || planned === 'restart') return undefined
  if (planned === 'stop') return `Transaction contains conflicting jobs 'stop' and 'start' for ${unit}.`
  const own = units.problem(unit)
  if (own !== undefined) return own
  plan.set(unit, 'start')
  for (const other of links.of('requires', unit)) {
    const reason = planStart(plan, other, links, units)
    if (reason !== undefined) return reason
  }
  for (const other of links.of('requisite', unit)) {
    const reason = units.problem(other)
    if (reason !== undefined) return reason
    if (!plan.has(other)) plan.set(other, 'verify')
  }
  const clash = planRivals(plan, unit, links, units)
  if (clash !== undefined) return `Transaction contains conflicting jobs 'start' and 'stop' for ${clash}.`
  for (const other of links.of('wants', unit)) ifItCan(plan, (attempt) => planStart(attempt, other, links, units))
  return undefined
}

/** Adds the restart of a unit: what its start takes, and the restarts of those that are up and go with it. @returns as `planStart` */
export function planRestart(plan: Plan, unit: UnitName, links: Links, units: Units): string | undefined {
  if (plan.get(unit) === 'restart') return undefined
  const reason = planStart(plan, unit, links, units)
  if (reason !== undefined) return reason
  plan.set(unit, 'restart')
  for (const other of links.of('restartsWith', unit)) {
    if (units.isUp(other)) ifItCan(plan, (attempt) => planRestart(attempt, other, links, units))
  }
  return undefined
}

/** What may fail leaves the plan as it was if it does. */
function ifItCan(plan: Plan, add: (attempt: Plan) => string | undefined): void {
  const attempt = new Map(plan)
  if (add(attempt) === undefined) for (const [name, kind] of attempt) plan.set(name, kind)
}

/** Adds the stops of those that a unit conflicts with. @returns one that would have to be both up and down */
function planRivals(plan: Plan, unit: UnitName, links: Links, units: Units): UnitName | undefined {
  const isNeeded = (name: UnitName): boolean => plan.has(name) && plan.get(name) !== 'stop'
  const own = links.of('conflicts', unit)
  for (const other of [...own, ...links.of('conflictedBy', unit)]) {
    if (isNeeded(other)) return other
    if (units.isDown(other)) continue // there is no job for it, and so none for those that would be stopped with it
    const stops: Plan = new Map()
    planStop(stops, other, links)
    const clash = [...stops.keys()].find(isNeeded)
    if (clash === undefined) for (const name of stops.keys()) plan.set(name, 'stop')
    else if (own.includes(other)) return clash // what only the other's file asks for is left out
  }
  return undefined
}

/** Adds the stop of a unit, and of all that is stopped with it. */
export function planStop(plan: Plan, unit: UnitName, links: Links): void {
  if (plan.get(unit) === 'stop') return
  plan.set(unit, 'stop')
  for (const other of links.of('stopsWith', unit)) planStop(plan, other, links)
}

const OF_A_START: readonly Link[] = ['requires', 'requisite', 'wants', 'conflicts', 'conflictedBy']

/** By which links a job brings others into a plan. */
const BRINGS: Readonly<Record<JobKind, readonly Link[]>> = {
  ...{ start: OF_A_START, restart: [...OF_A_START, 'restartsWith'] },
  ...{ stop: ['stopsWith'], verify: [] },
}

/** Drops jobs that have nothing to do, but that of `ordered`, and with them those that only they have brought in. */
export function prune(plan: Plan, ordered: UnitName, links: Links, units: Units): void {
  const kept = new Set([ordered])
  for (const unit of kept) {
    for (const other of BRINGS[plan.get(unit) ?? 'verify'].flatMap((link) => links.of(link, unit))) {
      const kind = plan.get(other)
      if (kind !== undefined && !isRedundant(kind, other, units)) kept.add(other)
    }
  }
  for (const unit of plan.keys()) if (!kept.has(unit)) plan.delete(unit)
}

function isRedundant(kind: JobKind, unit: UnitName, units: Units): boolean {
  if (kind === 'restart') return false
  return kind === 'stop' ? units.isDown(unit) : units.isActive(unit)
}
