// Whether a unit may be started at this moment. What is not allowed now is tried again when something has changed.

import { conflictBetween } from '../x-fleet/conflicts.ts'
import type { ManagedUnit } from '../manager/manager.ts'
import { standingOf } from '../placement/cluster.ts'
import { startedBy, tiesOf } from '../placement/ties.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Unit, UnitName } from '../unit.ts'
import { isAtRest } from './current.ts'
import { hashHere, isLoaded, unitHere } from './files.ts'
import type { AgentMemory } from './memory.ts'

/** What the machine has, and until when it may run what may run only once. */
export interface StartContext {
  readonly units: readonly ManagedUnit[]
  /** Whether a start of the unit is ordered: it looks at rest until that begins. */
  readonly isStarting?: (name: UnitName) => boolean
  readonly at: number
  readonly fenceAt: number
  /** A unit that the registry wants on this machine; undefined: it does not. */
  readonly toBeHere: (name: UnitName) => Unit | undefined
}

/**
 * Why a unit may not be started yet; undefined: it may. Its file must be there and reloaded, it must not be being unloaded
 * (coreos/fleet #669), its claim must be held, and units that it conflicts with must have stopped. Units that systemd starts
 * because of it must be as ready: the agent would stop one without a claim, and systemd this one with it.
 */
export function whyNotYet(unit: Unit, memory: AgentMemory, context: StartContext): string | undefined {
  const here = context.units.find(({ name }) => name === unit.name)
  if (here === undefined || hashHere(memory, here) !== unit.hash) return 'its file is not there'
  if (memory.filesChanged) return 'the files have not been read again'
  if (memory.unloading.has(unit.name)) return 'it is being unloaded'
  if (!isAtRest(here)) return 'it has not stopped yet'
  const obstacle = obstacleTo(unit, context, memory)
  if (obstacle) return `it conflicts with ${obstacle.name}, which has not stopped yet`
  const started = [...startedBy(unit, context.toBeHere)]
  const starting = [unit, ...started.flatMap((name) => context.toBeHere(name) ?? [])]
  // the claims of a session that is over are forgotten only a moment later
  if (!starting.every(({ requirements }) => requirements.global)) {
    if (memory.lease === undefined || context.at >= context.fenceAt) return 'there is no session'
    if (memory.fenced.size > 0) return 'what the fence killed is not dead yet'
  }
  if (!unit.requirements.global && memory.claims.get(unit.name)?.hash !== unit.hash) return NO_CLAIM
  const isBehind = (name: UnitName): boolean => {
    const [other, wanted] = [context.units.find((each) => each.name === name), context.toBeHere(name)]
    if (wanted === undefined || !isLoaded(memory, other, wanted.hash)) return true
    if (obstacleTo(wanted, context, memory)) return true
    return !wanted.requirements.global && memory.claims.get(name)?.hash !== wanted.hash
  }
  const behind = started.find(isBehind)
  if (behind !== undefined) return `${behind}, which may be started with it, may not run yet`
  const missing = fileAwaited(starting, memory, context)
  return missing && `the file of ${missing}, which it needs, is not there`
}

/** A unit that one of these needs, and whose file is yet to come. systemd starts none for `Requisite=`, and wants to know it all the same. */
const fileAwaited = (starting: readonly Unit[], memory: AgentMemory, { units, toBeHere }: StartContext) =>
  starting
    .flatMap((unit) => tiesOf(unit).needs)
    .find((name) => {
      const [here, wanted] = [units.find((each) => each.name === name), toBeHere(name)]
      return wanted !== undefined && !isLoaded(memory, here, wanted.hash)
    })

/** The one reason that the agent can do something about: it asks for the claim. */
export const NO_CLAIM = 'its claim is not held'

/**
 * Why the file of a unit may not be put there yet; undefined: it may. A unit that runs here could have it started at any moment, as a
 * timer or a failure does: then all must be ready for that before.
 */
export function whyNoFileYet(
  unit: Unit,
  memory: AgentMemory,
  units: readonly ManagedUnit[],
  { jobs }: Snapshot,
): string | undefined {
  const here = (name: UnitName) => (name === unit.name ? unit : units.find((other) => other.name === name))
  // nobody gets claims for the sake of a unit whose record cannot be read, and it may stay so for ever
  const isUnknown = ({ name }: ManagedUnit): boolean => {
    const job = jobs.get(name)
    return job !== undefined && standingOf(job) === 'unknown'
  }
  if (!units.some((other) => !isAtRest(other) && !isUnknown(other) && startedBy(other, here).has(unit.name)))
    return undefined
  const obstacle = obstacleTo(unit, { units }, memory)
  if (obstacle) return `it conflicts with ${obstacle.name}, which has not stopped yet`
  return unit.requirements.global || memory.claims.get(unit.name)?.hash === unit.hash ? undefined : NO_CLAIM
}

/** A unit that conflicts with this one, and runs or is about to. */
export function obstacleTo(
  unit: Unit,
  { units, isStarting }: Pick<StartContext, 'units' | 'isStarting'>,
  memory: AgentMemory,
): ManagedUnit | undefined {
  return units.find((other) => {
    if (other.name === unit.name || (isAtRest(other) && !isStarting?.(other.name))) return false
    return conflictBetween(unit, unitHere(memory, other)) !== undefined
  })
}
