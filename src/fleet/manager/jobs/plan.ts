// What is to be done to which units when one is started or stopped: systemd's transaction.
//
// Source: src/core/transaction.c, transaction_add_job_and_dependencies.

import type { UnitName } from '../../unit.ts'
import type { Links } from './links.ts'

/** `verify`: it has to be up already. */
export type JobKind = 'start' | 'stop' | 'restart' | 'verify'
export type Plan = Map<UnitName, JobKind>

/** What a plan has to know of the machine's units. */
export interface Units {
  /** Why one cannot be started; undefined: it can. */
  problem(unit: UnitName): string | undefined
  /** It does not run, and is not about to. */
  isDown(unit: UnitName): boolean
}

/**
 * Adds the start of a unit, and what it takes.
 * @returns why it cannot be done; then the plan is spoilt
 */
export function planStart(plan: Plan, unit: UnitName, links: Links, units: Units): string | undefined {
  const planned = plan.get(unit)
  if (planned === 'start') return undefined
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
  for (const other of links.of('wants', unit)) {
    const attempt = new Map(plan)
    if (planStart(attempt, other, links, units) !== undefined) continue // what is only wanted may fail
    for (const [name, kind] of attempt) plan.set(name, kind)
  }
  return undefined
}

/** Adds the stops of those that a unit conflicts with. @returns one that would have to be both up and down */
function planRivals(plan: Plan, unit: UnitName, links: Links, units: Units): UnitName | undefined {
  const isNeeded = (name: UnitName): boolean => plan.get(name) === 'start' || plan.get(name) === 'verify'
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
