// The unit states that machines publish; they are read on demand, not watched. Each machine has a key of its own for each
// unit: fleet had one key for a unit, where the old machine's last state overwrote the new one's, and removing a state
// removed those of all machines (coreos/fleet #722). The keys are on the lease of the machine's session, so that no state
// says that a unit runs on a machine that is gone (coreos/fleet #783).

import type { MachineId } from '../../history/event.ts'
import { ok, type Outcome, type Program } from '../../runtime/operation.ts'
import { type Delete, type KeyValue, type LeaseId, prefixEnd, put, type Put, txn } from '../../store/contract.ts'
import type { Job, Snapshot } from '../snapshot.ts'
import type { TargetState, UnitName } from '../unit.ts'
import { decodeUnitState, encodeUnitState, type UnitState } from './codecs.ts'
import { stateKey, STATES, stateWriterKey } from './keys.ts'
import { parseKey } from './parse-key.ts'
import { readRange } from './read-range.ts'
import { Unreadables } from './unreadables.ts'

export interface UnitStates {
  readonly revision: number
  /** By unit, then by machine. */
  readonly states: readonly UnitState[]
  readonly unreadable: Snapshot['unreadable']
  /** What they were read from. */
  readonly kvs: readonly KeyValue[]
}

/** Reads what is said of all units by all machines, or of one unit, or by one machine. */
export function* readStates(
  only: { readonly unit?: UnitName; readonly machine?: MachineId } = {},
): Program<Outcome<UnitStates>> {
  const prefix = only.unit === undefined ? STATES : `${STATES}${only.unit}/`
  const read = yield* readRange(prefix, prefixEnd(prefix))
  if (read.kind !== 'ok') return read
  const unreadables = new Unreadables()
  const states: UnitState[] = []
  const end = only.machine === undefined ? '' : `/${only.machine}`
  for (const { key, value } of read.value.kvs) {
    if (!key.endsWith(end)) continue // each of a thousand machines reads the states of all
    const subject = parseKey(key)
    if (subject?.kind !== 'state' || (only.machine !== undefined && subject.machine !== only.machine)) continue
    const state = unreadables.attempt(key, () => decodeUnitState(key, subject.unit, subject.machine, value))
    if (state !== undefined) states.push(state)
  }
  return ok({
    revision: read.value.revision,
    states: states.sort(byUnitThenMachine),
    unreadable: unreadables.current(),
    kvs: read.value.kvs,
  })
}

/** The right to write the states of a machine's units. */
export interface StateWriter {
  readonly machine: MachineId
  readonly lease: LeaseId
  /** The fencing token, a mod revision: a later writer of the same machine has a higher one. */
  readonly token: number
}

/**
 * Makes the caller the machine's only writer: from now on the store refuses writes of earlier ones, even those already on
 * their way. Otherwise a delayed write could bring back a state that has been deleted. `fail` with `lease not found`: the
 * session has ended.
 */
export function* becomeWriter(machine: MachineId, lease: LeaseId): Program<Outcome<StateWriter>> {
  const written = yield* put({ key: stateWriterKey(machine), value: '', lease })
  return written.kind === 'ok' ? ok({ machine, lease, token: written.value.revision }) : written
}

/** `fenced`: nothing was written, since the machine has a later writer. */
export type Published = 'published' | 'fenced'

/** Says how a unit is on the writer's machine, on the writer's lease. */
export const publishState = (writer: StateWriter, state: UnitState): Program<Outcome<Published>> =>
  write(writer, {
    kind: 'put',
    key: stateKey(state.unit, writer.machine),
    value: encodeUnitState(state),
    lease: writer.lease,
  })

/** Says that the machine has no such unit any more. */
export const removeState = (writer: StateWriter, unit: UnitName): Program<Outcome<Published>> =>
  write(writer, { kind: 'delete', key: stateKey(unit, writer.machine) })

function* write({ machine, token }: StateWriter, change: Put | Delete): Program<Outcome<Published>> {
  const answered = yield* txn({
    compares: [{ target: 'mod-revision', key: stateWriterKey(machine), relation: '=', operand: token }],
    then: [change],
    otherwise: [],
  })
  return answered.kind === 'ok' ? ok(answered.value.succeeded ? 'published' : 'fenced') : answered
}

/**
 * The current state of a unit, which is stored nowhere. `loaded`: its target machine says something of it. `launched`: and
 * that machine has the claim; whether it does well is systemd's to say. One that is only to be loaded may keep a claim, since
 * other units there may start it: then it is launched while it runs. Undefined: it is global and has none, or unknown.
 */
export function currentState(
  { name, unit, target, targetState }: Job,
  claims: Snapshot['claims'],
  states: readonly UnitState[],
): TargetState | undefined {
  if (unit === undefined || unit.requirements.global) return undefined
  const reported = states.find((state) => state.unit === name && state.machine === target)
  if (target === undefined || !reported) return 'inactive'
  if (claims.get(name) !== target) return 'loaded'
  return targetState === 'loaded' && !reported.launched ? 'loaded' : 'launched'
}

const byUnitThenMachine = (a: UnitState, b: UnitState): number => order(a.unit, b.unit) || order(a.machine, b.machine)

const order = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
