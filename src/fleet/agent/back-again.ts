// Whether the cluster has got over a machine's absence: only then may the next one go. What the machine ran may run on
// another by now, or be on its way there.

import type { Program } from '../../runtime/operation.ts'
import type { FleetParts } from '../daemon.ts'
import type { UnitState } from '../registry/codecs.ts'
import { readStates } from '../registry/states.ts'
import { lacksUnit } from '../placement/ties.ts'
import type { Job, Snapshot } from '../snapshot.ts'
import { isRefused, type Readiness, readinessOf, together } from './readiness.ts'

/**
 * This machine has what it is to have (readiness.ts), and every unit of the cluster that is to run, and has a machine, runs
 * and answers there, or has failed. One that no machine can take is not waited for.
 */
export function* clusterReadiness(parts: FleetParts): Program<Readiness> {
  const { snapshot } = parts.cache
  const here = readinessOf(parts)
  if (snapshot === undefined || here === 'away') return 'away'
  const placed = [...snapshot.jobs.values()].filter((job) => isToRun(job, snapshot))
  if (placed.length === 0) return here
  if (!placed.every(({ name, target }) => snapshot.claims.get(name) === target)) return 'away'
  return together([here, yield* readinessOfAll(placed)])
}

/** It has a machine, and what it needs there. No agent loads a unit whose target state cannot be read. */
function isToRun({ unit, targetState, target }: Job, { jobs }: Snapshot): boolean {
  if (unit === undefined || targetState !== 'launched' || unit.requirements.global || target === undefined) return false
  return !lacksUnit(unit, (name) => {
    const { unit: other, target: there, targetState: state = 'inactive' } = jobs.get(name) ?? {}
    return state !== 'inactive' && (there === target || other?.requirements.global === true)
  })
}

/** By what their machines say of them. */
function* readinessOfAll(placed: readonly Job[]): Program<Readiness> {
  const read = yield* readStates({})
  if (read.kind !== 'ok') return 'away'
  const shown = new Map(read.value.states.map((state) => [`${state.unit} ${state.machine}`, state]))
  return together(placed.map((job) => readinessThere(job, shown.get(`${job.name} ${job.target}`))))
}

function readinessThere({ unit }: Job, state: UnitState | undefined): Readiness {
  if (state === undefined || state.hash !== unit?.hash) return 'away'
  if (isRefused(state)) return 'back'
  if (!state.launched) return 'away'
  if (state.early) return state.active === 'active' ? 'silent' : 'away'
  const { active, sub } = state
  if (active === 'deactivating' || (active === 'activating' && sub !== 'auto-restart')) return 'away'
  return state.silent ? 'silent' : 'back'
}
