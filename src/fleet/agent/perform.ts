// Doing the tasks of a pass, one after the other. Nothing here waits for a unit to stop or for the store: what cannot be
// done yet is left to a later pass, and what fails does not hold up the others (it did: coreos/fleet #1647).

import { now, type Outcome, type Program } from '../../runtime/operation.ts'
import type { FleetParts } from '../daemon.ts'
import { missingIn } from '../manager/read/not-found.ts'
import { desiredOn } from '../placement/desired.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Unit, UnitName } from '../unit.ts'
import { serialiseUnitFile } from '../unit-file/serialise.ts'
import { forgetBar } from './barred.ts'
import { askForClaim } from './claiming.ts'
import { hasItsPeers } from './claims.ts'
import { taskFailed } from './failed.ts'
import { tellFence } from './fence.ts'
import { NO_CLAIM, whyNoFileYet } from './may-start.ts'
import type { AgentMemory } from './memory.ts'
import type { AgentRules } from './rules.ts'
import { type AgentTask, type UnitTask, WHY } from './tasks.ts'

type Task<Kind extends UnitTask['kind']> = UnitTask & { readonly kind: Kind }

export function* perform(
  parts: FleetParts,
  memory: AgentMemory,
  rules: AgentRules,
  tasks: readonly AgentTask[],
  snapshot: Snapshot,
): Program<void> {
  const { lease } = parts.session
  for (const task of tasks) {
    // orders take their time, and the machine may have been away meanwhile: what it knew before is no reason any more (wanted.ts)
    if (parts.session.lease !== lease) return
    if (task.kind === 'reload-unit-files') {
      if (!memory.filesChanged) continue // a unit that is being unloaded keeps its file until it has stopped
      yield* tellFence(parts, memory, rules) // systemd may start a unit for another one as soon as it has read its file
      memory.filesChanged = false
      yield* parts.manager.reload()
    } else if (memory.attempts.may(keyOf(task), yield* now())) {
      yield* performUnitTask(parts, memory, rules, task, snapshot)
    } else {
      memory.retryNeeded = true
    }
  }
}

function* performUnitTask(
  parts: FleetParts,
  memory: AgentMemory,
  rules: AgentRules,
  task: UnitTask,
  snapshot: Snapshot,
): Program<void> {
  const outcome = yield* OPERATIONS[task.kind](parts, memory, rules, task as never, snapshot)
  if (outcome === undefined) return
  const failure = rules.failureOf(outcome)
  const retryAt = (yield* now()) + parts.config.tuning.agentIntervalMs
  if (failure === undefined) {
    // somebody may start it without its claim again and again: wait between two stops
    if (task.why === WHY.noClaim) memory.attempts.failed(keyOf(task), retryAt)
    else memory.attempts.succeeded(keyOf(task))
    return
  }
  const missing = missingIn(failure)
  if (missing !== undefined && missing !== task.name) memory.lacksFile = true
  else memory.retryNeeded = true
  memory.attempts.failed(keyOf(task), retryAt)
  yield* taskFailed(parts, task.name, task.kind, failure)
}

/**
 * A start that systemd has called off is asked for again: nobody else would, and whoever waits for the unit would wait for ever.
 * Not at once, since two units may call each other's starts off.
 */
export function* noteCalledOff({ manager, config }: FleetParts, memory: AgentMemory): Program<void> {
  for (const { name, calledOff } of manager.units()) {
    if (!calledOff || memory.asked.get(name) !== 'start') continue
    memory.asked.delete(name)
    memory.attempts.failed(keyOf({ kind: 'start', name }), (yield* now()) + config.tuning.agentIntervalMs)
  }
}

const keyOf = (task: Pick<UnitTask, 'kind' | 'name'>): string => `${task.kind} ${task.name}`

/** Carries out a task. Undefined: it was not possible yet, or is under way. */
type Operation<Kind extends UnitTask['kind']> = (
  parts: FleetParts,
  memory: AgentMemory,
  rules: AgentRules,
  task: Task<Kind>,
  snapshot: Snapshot,
) => Program<Outcome<void> | undefined>

const OPERATIONS: { readonly [Kind in UnitTask['kind']]: Operation<Kind> } = {
  *unload({ manager }, memory, _rules, { name }) {
    if (memory.unloading.has(name)) return undefined
    const outcome = yield* manager.unload(name)
    if (outcome.kind === 'ok') memory.unloading.add(name)
    return outcome
  },

  *load(parts, memory, _rules, { name, wanted }, snapshot) {
    const { manager } = parts
    const units = manager.units()
    const notYet = units.some((unit) => unit.name === name)
      ? 'the old one has not gone yet'
      : whyNoFileYet(wanted.unit, memory, units, snapshot)
    if (notYet !== undefined) {
      // that of a unit which is only to be loaded: see called.ts
      if (notYet === NO_CLAIM && wanted.targetState === 'launched') yield* askForClaim(parts, memory, wanted, snapshot)
      memory.retryNeeded = true
      return undefined
    }
    const outcome = yield* manager.load(name, serialiseUnitFile(wanted.unit.options))
    if (outcome.kind === 'fail') return outcome
    memory.unloading.delete(name)
    memory.asked.delete(name)
    forgetBar(memory, name)
    memory.files.set(name, wanted.unit)
    memory.filesChanged = true
    return outcome
  },

  *stop({ manager }, memory, _rules, { name }) {
    const outcome = yield* manager.stop(name)
    if (outcome.kind === 'ok') memory.asked.set(name, 'stop')
    return outcome
  },

  *start(parts, memory, rules, { name, wanted }, snapshot) {
    const { manager, session, config } = parts
    const at = yield* now()
    const toBeHere = (other: UnitName): Unit | undefined => {
      const job = snapshot.jobs.get(other)
      if (job?.unit?.requirements.global) return desiredOn(snapshot, config.machine).units.get(other)?.unit
      if (job?.target !== config.machine || job.targetState === 'inactive') return undefined
      if (job.targetState !== undefined) return job.unit
      // One whose target state cannot be read is left as it is: if its file is here, systemd may start it. But where its peers have
      // left it gets no claim, however long one waits, and the fence keeps it from starting.
      const mayRun = job.unit !== undefined && hasItsPeers(job.unit, config.machine, snapshot)
      return mayRun && manager.units().some((unit) => unit.name === other) ? job.unit : undefined
    }
    const isStarting = (other: UnitName): boolean => manager.isStarting?.(other) === true
    const context = { units: manager.units(), isStarting, at, fenceAt: rules.fenceAt(session, config.tuning), toBeHere }
    const notYet = rules.whyNotYet(wanted.unit, memory, context)
    if (notYet !== undefined) {
      if (notYet === NO_CLAIM) yield* askForClaim(parts, memory, wanted, snapshot)
      // while its claim is being requested no retry is needed: the answer triggers the next pass
      if (notYet !== NO_CLAIM || !memory.busy.has(name)) memory.retryNeeded = true
      return undefined
    }
    yield* tellFence(parts, memory, rules)
    memory.starting = name
    const outcome = yield* manager.start(name)
    memory.starting = undefined
    // what the fence has killed meanwhile has to be started again
    if (rules.failureOf(outcome) === undefined && !memory.fenced.has(name)) memory.asked.set(name, 'start')
    return outcome
  },
}
