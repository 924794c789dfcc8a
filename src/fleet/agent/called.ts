// Units that are only to be loaded, and that systemd starts because of others that run. fleet goes by what it asked for itself,
// and leaves them alone: an agent that stopped the database that an app requires would stop the app with it. They run on one
// machine at a time like all others, so the machine gets their claims before it starts whatever may start them.

import type { MachineId } from '../../history/event.ts'
import type { Program } from '../../runtime/operation.ts'
import type { FleetParts } from '../daemon.ts'
import type { Desired } from '../placement/desired.ts'
import { startedBy, tiesOf } from '../placement/ties.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Unit, UnitName } from '../unit.ts'
import { askForClaim } from './claiming.ts'
import type { Current } from './current.ts'
import { isLoaded } from './files.ts'
import { NO_CLAIM, whyNoFileYet } from './may-start.ts'
import type { AgentMemory } from './memory.ts'
import type { AgentRules } from './rules.ts'

/** What is wanted, with the machine's units whose target state cannot be read as loaded ones: systemd starts them for others all the same. */
export function withUnknown(wanted: Desired, { jobs }: Snapshot, machine: MachineId): Desired {
  if (wanted.unknown.length === 0) return wanted
  const units = new Map(wanted.units)
  for (const name of wanted.unknown) {
    const job = jobs.get(name)
    if (job?.unit && job.target === machine) units.set(name, { unit: job.unit, targetState: 'loaded', job })
  }
  return { ...wanted, units }
}

/**
 * The units that are on call. One that is here and whose record cannot be read may be running, and keeps those that it needs: to stop
 * the database of such an app would stop the app.
 */
export function calledOn(
  startable: Desired,
  { jobs }: Snapshot,
  machine: MachineId,
  current: readonly Current[],
  { onCall }: Pick<AgentRules, 'onCall'>,
): ReadonlySet<UnitName> {
  const called = onCall(startable.units)
  if (startable.unknown.length === 0) return called
  const units = new Map(startable.units)
  for (const { name } of current.filter((here) => startable.unknown.includes(here.name))) {
    const job = jobs.get(name)
    if (!job?.unit || job.targetState === 'loaded') continue
    if (job.target === machine || job.unit.requirements.global)
      units.set(name, { unit: job.unit, targetState: 'launched', job })
  }
  return new Set([...called, ...onCall(units)])
}

/**
 * Units that are neither to run nor on call, and that start each other in a circle. To stop them would not do: one that has to be
 * killed has failed, and its `OnFailure=` has it started again, for ever.
 */
export function idleCircles({ units }: Desired, called: ReadonlySet<UnitName>): ReadonlySet<UnitName> {
  const here = (name: UnitName): Unit | undefined => units.get(name)?.unit
  const circling = new Set<UnitName>()
  for (const [name, { unit, targetState }] of units) {
    if (targetState !== 'loaded' || called.has(name)) continue
    const reached = [name, ...startedBy(unit, here)].flatMap((other) => here(other) ?? [])
    if (reached.some((other) => tiesOf(other).starts.includes(name))) circling.add(name)
  }
  return circling
}

/** What is wanted, with the units that were started by systemd alone as ones that are to run. */
export function withCalled(
  wanted: Desired,
  called: ReadonlySet<UnitName>,
  current: readonly Current[],
  { asked }: Pick<AgentMemory, 'asked'>,
): Desired {
  if (called.size === 0) return wanted
  const units = new Map(wanted.units)
  for (const { name, hash, state } of current) {
    const target = units.get(name)
    if (!called.has(name) || state !== 'launched' || asked.get(name) === 'start' || target?.unit.hash !== hash) continue
    units.set(name, { ...target, targetState: 'launched' })
  }
  return { ...wanted, units }
}

/** Begins to ask for the claims of those whose files are there, or wait for that. */
export function* claimCalled(
  parts: FleetParts,
  memory: AgentMemory,
  wanted: Desired,
  called: ReadonlySet<UnitName>,
  snapshot: Snapshot,
): Program<void> {
  const here = called.size === 0 ? [] : parts.manager.units()
  for (const name of called) {
    const target = wanted.units.get(name)
    if (!target || target.unit.requirements.global || memory.claims.has(name)) continue
    const unit = here.find((each) => each.name === name)
    const isDue = unit
      ? isLoaded(memory, unit, target.unit.hash)
      : whyNoFileYet(target.unit, memory, here, snapshot) === NO_CLAIM
    if (isDue) yield* askForClaim(parts, memory, target, snapshot)
  }
}
