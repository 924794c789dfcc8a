// The agent: it makes its machine run what the registry says. Start here. Each pass compares what is to be here with what
// the manager shows, and does the difference; a pass waits for nothing. What is to be waited for, a unit that stops, a
// claim that another machine still has, begins another pass when it has happened.

import { now, type Program, receive, spawn } from '../../runtime/operation.ts'
import type { FleetParts } from '../daemon.ts'
import type { ManagedUnit } from '../manager/manager.ts'
import { agentInterest } from '../placement/concerns.ts'
import type { Snapshot } from '../snapshot.ts'
import type { UnitName } from '../unit.ts'
import { calledOn, claimCalled, idleCircles, withCalled, withUnknown } from './called.ts'
import { askForClaim, giveBackClaims } from './claiming.ts'
import type { Current } from './current.ts'
import { keepFence, tellFence } from './fence.ts'
import { hashHere, noteFiles } from './files.ts'
import { type AgentMemory, freshMemory } from './memory.ts'
import { noteCalledOff, perform } from './perform.ts'
import { publishStates } from './publisher.ts'
import { AGENT_RULES, type AgentRules } from './rules.ts'
import { tasksFor } from './tasks.ts'
import { wakeUp } from './wake.ts'

/** Runs until it is cancelled. Its units run on, and the next agent of the same boot finds them in the manager. */
export function* fleetAgent(parts: FleetParts, rules: AgentRules = AGENT_RULES): Program<void> {
  const memory = freshMemory()
  for (const { name } of parts.manager.units()) {
    memory.inherited.add(name)
    if (parts.manager.isLeaving?.(name)) memory.unloading.add(name)
  }
  const concerned = (): readonly ManagedUnit[] | undefined => (isIdle(memory) ? parts.manager.units() : undefined)
  parts.cache.subscribe(memory.wake, agentInterest(parts.config.machine, concerned))
  parts.manager.subscribe(memory.wake)
  yield* spawn('fence', keepFence(parts, memory, rules))
  yield* spawn('publisher', publishStates(parts, memory, rules))
  let said = ''
  for (;;) {
    yield* pass(parts, memory, rules)
    const asked = [...memory.asked].join(' ')
    if (asked !== said) yield* wakeUp(memory.publish)
    said = asked
    yield* receive(memory.wake, intervalsToNextPass(memory) * parts.config.tuning.agentIntervalMs)
  }
}

/**
 * As long as nothing changes, and nothing is left to do, a pass would find nothing. A missing file comes with a change, so a
 * start that waits for one is asked for again only now and then, which keeps it in the log.
 */
const intervalsToNextPass = ({ retryNeeded, lacksFile }: AgentMemory): number =>
  retryNeeded ? 1 : lacksFile ? INTERVALS_WITHOUT_FILE : Infinity

const INTERVALS_WITHOUT_FILE = 60

/** A change that does not concern the machine gives the next pass nothing to do that the last one did not find. */
const isIdle = ({ retryNeeded, releasing, attempts }: AgentMemory): boolean =>
  !retryNeeded && releasing.size === 0 && attempts.none

function* pass(parts: FleetParts, memory: AgentMemory, rules: AgentRules): Program<void> {
  const { cache, session, manager, config } = parts
  memory.retryNeeded = false
  memory.lacksFile = false
  memory.attempts.prune(yield* now())
  const { snapshot } = cache
  noteFiles(memory, manager.units(), snapshot)
  yield* noteCalledOff(parts, memory)
  yield* tellFence(parts, memory, rules)
  const desired = rules.wanted(snapshot, config.machine, session.lease)
  if (desired === undefined || snapshot === undefined) return
  rules.adopt(manager, memory, desired)
  const current = manager.units().map((unit) => currentOf(unit, memory, rules, snapshot, config.machine))
  const startable = withUnknown(desired, snapshot, config.machine)
  const called = calledOn(startable, snapshot, config.machine, current, rules)
  manager.holdBack?.(idleCircles(desired, called))
  const wanted = withCalled(desired, called, current, memory)
  yield* perform(parts, memory, rules, tasksFor(wanted, current, memory.filesChanged, rules), snapshot)
  for (const { name, state, entitled } of current) {
    const target = wanted.units.get(name)
    if (entitled === 'unsure' && state === 'launched' && target) yield* askForClaim(parts, memory, target, snapshot)
  }
  yield* claimCalled(parts, memory, startable, called, snapshot)
  yield* giveBackClaims(parts, memory, wanted, called, snapshot)
  yield* tellFence(parts, memory, rules) // files have come, and claims have gone
}

function currentOf(
  unit: ManagedUnit,
  memory: AgentMemory,
  rules: AgentRules,
  snapshot: Snapshot,
  machine: string,
): Current {
  const { name } = unit
  return {
    name,
    hash: hashHere(memory, unit),
    state: rules.stateOf(unit, memory.asked.get(name)),
    entitled: entitlement(name, memory, snapshot, machine),
  }
}

function entitlement(name: UnitName, memory: AgentMemory, snapshot: Snapshot, machine: string): Current['entitled'] {
  if (memory.files.get(name)?.requirements.global || memory.claims.has(name)) return 'yes'
  return snapshot.claims.get(name) === machine ? 'unsure' : 'no'
}
