// Whether the cluster has got over a machine's absence: only then may the next one go. What the machine ran may run on
// another by now, or be on its way there.

import type { Program } from '../../runtime/operation.ts'
import { type KeyValue, prefixEnd } from '../../store/contract.ts'
import type { FleetParts } from '../daemon.ts'
import type { UnitState } from '../registry/codecs.ts'
import { jobKey, JOBS, stateKey } from '../registry/keys.ts'
import { readRange } from '../registry/read-range.ts'
import { readStates } from '../registry/states.ts'
import { desiredOn } from '../placement/desired.ts'
import { lacksUnit, startedBy } from '../placement/ties.ts'
import type { Job, Snapshot } from '../snapshot.ts'
import { isRefused, mayNeverStart, type Readiness, readinessOf, together } from './readiness.ts'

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
  return together([here, yield* readinessOfAll(placed, snapshot)])
}

/** It has a machine, and what it needs there. No agent loads a unit whose target state cannot be read. */
function isToRun({ unit, targetState, target }: Job, snapshot: Snapshot): boolean {
  const { jobs } = snapshot
  if (unit === undefined || targetState !== 'launched' || unit.requirements.global || target === undefined) return false
  // its start may wait for another file of a unit that is left as it is
  const beside = (name: string) => (jobs.get(name)?.target === target ? jobs.get(name)?.unit : undefined)
  if ([...startedBy(unit, beside)].some((name) => jobs.get(name)?.targetState === undefined)) return false
  return !lacksUnit(unit, (name) => {
    const { unit: other, target: there, targetState: state = 'inactive' } = jobs.get(name) ?? {}
    // a global unit spares the machines that are not what it requires, or have its rival
    if (other?.requirements.global) return desiredOn(snapshot, target).units.get(name)?.unit
    return state !== 'inactive' && there === target ? other : undefined
  })
}

/** By what their machines say of them. */
function* readinessOfAll(placed: readonly Job[], snapshot: Snapshot): Program<Readiness> {
  const { jobs } = snapshot
  const read = yield* readStates({})
  if (read.kind !== 'ok') return 'away'
  const shown = new Map(read.value.states.map((state) => [`${state.unit} ${state.machine}`, state]))
  const needsUnusable = ({ unit, target }: Job): boolean =>
    unit !== undefined &&
    lacksUnit(unit, (name) => {
      const [other, state] = [jobs.get(name)?.unit, shown.get(`${name} ${target}`)]
      return state && state.hash === other?.hash && isRefused(state) ? undefined : other
    })
  const startable = placed.filter((job) => !needsUnusable(job))
  const said = together(
    startable.map(({ name, unit, target = '' }) => {
      const state = shown.get(`${name} ${target}`)
      const readiness = readinessThere(unit, state)
      return readiness === 'away' && mayNeverStart(state, snapshot, target) ? 'silent' : readiness
    }),
  )
  if (said !== 'back') return said
  const running = placed.filter(({ name, target }) => shown.get(`${name} ${target}`)?.sub === 'running')
  return yield* readinessSinceClaims(running, read.value.kvs)
}

/**
 * A state from before the unit's claim may be left of an earlier time on that machine, which could not take it back: nobody knows
 * yet whether the unit answers now.
 */
function* readinessSinceClaims(running: readonly Job[], states: readonly KeyValue[]): Program<Readiness> {
  const read = yield* readRange(JOBS, prefixEnd(JOBS))
  if (read.kind !== 'ok') return 'away'
  const byKey = new Map([...states, ...read.value.kvs].map((kv) => [kv.key, kv]))
  const isOld = ({ name, target = '' }: Job): boolean =>
    (byKey.get(stateKey(name, target))?.modRevision ?? 0) < (byKey.get(jobKey(name, 'job-state'))?.createRevision ?? 0)
  return running.some(isOld) ? 'silent' : 'back'
}

function readinessThere(unit: Job['unit'], state: UnitState | undefined): Readiness {
  if (state === undefined || state.hash !== unit?.hash) return 'away'
  if (isRefused(state)) return 'back'
  if (!state.launched) return 'away'
  if (state.early) return state.active === 'active' ? 'silent' : 'away'
  const { active, sub } = state
  if (active === 'deactivating' || (active === 'activating' && sub !== 'auto-restart')) return 'away'
  return state.silent ? 'silent' : 'back'
}
