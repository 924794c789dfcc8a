// Publishes the states of a machine's units in the registry: only when they change, only the newest, and one write at a time
// for each unit, so that no write overtakes another. fleet wrote all states again and again lest they expire, and several
// workers could write one unit's states in the wrong order.

import type { MachineId } from '../../history/event.ts'
import { type Program, receive, spawn } from '../../runtime/operation.ts'
import type { LeaseId } from '../../store/contract.ts'
import type { FleetParts } from '../daemon.ts'
import type { ManagedUnit } from '../manager/manager.ts'
import type { UnitState } from '../registry/codecs.ts'
import { becomeWriter, publishState, readStates, removeState, type StateWriter } from '../registry/states.ts'
import { BackOff } from '../session/back-off.ts'
import type { UnitName } from '../unit.ts'
import { stateOf } from './current.ts'
import type { AgentMemory } from './memory.ts'
import { note, textOf } from './shown-states.ts'
import { type Wake, wakeUp } from './wake.ts'

export interface PublisherRules {
  readonly stateOf: typeof stateOf
}

const RETRY_MS = 500
const RETRY_MOST_MS = 5000
/** Where calls are given up soon, nobody expects a state to stay wrong for seconds. */
const RETRY_MOST_CALLS = 4

/** The outcome of a write is unknown: the registry may hold any state of the unit. */
const UNSURE = 'unsure'

/** The states to publish, and those that are published. */
interface Publication {
  lease: LeaseId | undefined
  /** Undefined: nothing can be written yet. */
  writer: StateWriter | undefined
  /** There is no writer, since the outcome of a write is unknown. */
  isInDoubt: boolean
  readonly latest: Map<UnitName, UnitState>
  /** The states that the store has acknowledged under the current lease, as texts; or UNSURE. */
  readonly published: Map<UnitName, string>
  readonly writing: Set<UnitName>
  readonly backOff: BackOff
  /** The states that an earlier agent of this machine published have been read. */
  swept: boolean
}

/** Runs until it is cancelled. */
export function* publishStates(
  parts: FleetParts,
  memory: Pick<AgentMemory, 'asked' | 'publish'>,
  rules: PublisherRules = { stateOf },
): Program<void> {
  const { manager, session, config } = parts
  const wake = memory.publish
  manager.subscribe(wake)
  session.subscribe(wake)
  const board: Publication = {
    lease: undefined,
    writer: undefined,
    isInDoubt: false,
    latest: new Map(),
    published: new Map(),
    writing: new Set(),
    backOff: new BackOff(RETRY_MS, Math.min(RETRY_MOST_MS, RETRY_MOST_CALLS * config.callTimeoutMs)),
    swept: false,
  }
  for (;;) {
    const isLaunched = (unit: ManagedUnit): boolean => rules.stateOf(unit, memory.asked.get(unit.name)) === 'launched'
    yield* note(board.latest, manager.units(), config.machine, isLaunched)
    const isNew = session.lease !== board.lease
    if (isNew) {
      board.lease = session.lease
      board.writer = undefined
      board.published.clear() // etcd deletes these states with the old lease
    }
    if (isNew || board.isInDoubt) {
      yield* spawn('state-writer', begin(board, config.machine, wake, isNew ? 'now' : 'later'))
      board.isInDoubt = false
    }
    yield* publish(board, wake)
    yield* receive(wake)
  }
}

/** Gets the right to write under the present lease. */
function* begin(board: Publication, machine: MachineId, wake: Wake, first: 'now' | 'later'): Program<void> {
  const { lease } = board
  if (first === 'later') yield* board.backOff.wait()
  while (lease !== undefined && board.lease === lease) {
    const writer = yield* becomeWriter(machine, lease)
    if (writer.kind === 'ok' && (yield* sweep(board, machine)) && board.lease === lease) {
      board.writer = writer.value
      return yield* wakeUp(wake)
    }
    yield* board.backOff.wait()
  }
}

/** Reads what an earlier agent of this machine published, so that the states of units that are gone get deleted. */
function* sweep(board: Publication, machine: MachineId): Program<boolean> {
  if (board.swept) return true
  const read = yield* readStates({ machine })
  if (read.kind !== 'ok') return false
  for (const { unit } of read.value.states) board.published.set(unit, UNSURE)
  board.swept = true
  return true
}

/** Begins to write every unit's state that is due and is not being written. */
function* publish(board: Publication, wake: Wake): Program<void> {
  if (board.writer === undefined) return
  for (const name of [...new Set([...board.latest.keys(), ...board.published.keys()])].sort()) {
    if (board.writing.has(name) || !isDue(board, name)) continue
    board.writing.add(name)
    yield* spawn('write-state', write(board, name, wake))
  }
}

function isDue(board: Publication, name: UnitName): boolean {
  const latest = board.latest.get(name)
  const published = board.published.get(name)
  return latest === undefined ? published !== undefined : published !== textOf(latest)
}

/** Writes a unit's newest state until what is written is the newest, or until nothing can be written. */
function* write(board: Publication, name: UnitName, wake: Wake): Program<void> {
  while (board.writer !== undefined && isDue(board, name)) {
    const { writer } = board
    const state = board.latest.get(name)
    board.published.set(name, UNSURE)
    const outcome = yield* state ? publishState(writer, state) : removeState(writer, name)
    if (board.lease !== writer.lease) continue
    if (outcome.kind === 'ok' && outcome.value === 'published') {
      board.backOff.reset()
      if (state) board.published.set(name, textOf(state))
      else board.published.delete(name)
    } else if (board.writer === writer) {
      board.writer = undefined
      board.isInDoubt = true
      yield* wakeUp(wake)
    }
  }
  board.writing.delete(name)
}
