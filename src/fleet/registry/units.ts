// The changes of a unit that clients ask for: each is one transaction with guards, and returns whether they held. What the
// engine and the agents write is in engine/execute.ts and agent/claims.ts.
//
// fleet made several writes without any condition, and the last one won: a unit could exist by half, and replacing a unit
// could overwrite a newer one.

import type { FleetFact } from '../../history/event.ts'
import { ok, type Outcome, type Program, random, record } from '../../runtime/operation.ts'
import { type Compare, txn, type Txn, type TxnAnswer } from '../../store/contract.ts'
import { readUnit } from '../read-unit.ts'
import type { TargetState, UnitName } from '../unit.ts'
import { encodeJob } from './codecs.ts'
import { jobKey } from './keys.ts'

/** `revision`: that of the write; or, if nothing was written, one at which the reason (`kind`) held. */
export interface Written<Kind extends string> {
  readonly kind: Kind
  readonly revision: number
}

/**
 * Makes a unit, unless there is one of this name. `unknown`: the answer was lost, and another attempt may find it to exist.
 * @param text stored as it is
 * @throws UnitFileInvalid
 */
export function* createUnit(
  name: UnitName,
  text: string,
  target: TargetState,
): Program<Outcome<Written<'created' | 'exists'>>> {
  const { hash } = readUnit(name, text)
  const change: Change = { compares: [absent(name)], then: puts(name, text, target), otherwise: [] }
  return yield* said({ change: 'create', unit: name, hash, targetState: target }, change, ({ succeeded }) =>
    succeeded ? 'created' : 'exists',
  )
}

/** What a broken client does: a unit that nobody can read, unless there is one of this name. */
export function* createUnreadable(name: UnitName, garbage: string): Program<Outcome<Written<'created' | 'exists'>>> {
  const put = { kind: 'put', key: jobKey(name, 'object'), value: garbage } as const
  const change: Change = { compares: [absent(name)], then: [put], otherwise: [] }
  return yield* said({ change: 'create', unit: name, hash: null, targetState: null }, change, ({ succeeded }) =>
    succeeded ? 'created' : 'exists',
  )
}

/**
 * Gives a unit another file, if its object is still the one of `atRevision`. It is placed anew, since it may require
 * another machine by now (coreos/fleet #1509). `stale`: it was replaced, or destroyed and made again, since.
 * @param text stored as it is
 * @throws UnitFileInvalid
 */
export function* replaceUnit(
  name: UnitName,
  text: string,
  target: TargetState,
  atRevision: number,
): Program<Outcome<Written<'replaced' | 'stale' | 'missing'>>> {
  const key = jobKey(name, 'object')
  const { hash } = readUnit(name, text)
  const change: Change = {
    compares: [unchanged(name, atRevision), exists(name)],
    then: [...puts(name, text, target), { kind: 'delete', key: jobKey(name, 'target') }],
    otherwise: [{ kind: 'range', key }],
  }
  return yield* said({ change: 'replace', unit: name, hash, targetState: target }, change, (answer) =>
    answer.succeeded ? 'replaced' : whyNot(answer),
  )
}

/**
 * Sets a unit's target state. `stale`: its file is not the one of `atRevision` any more.
 * @param atRevision absent: the file does not matter
 */
export function* setTargetState(
  name: UnitName,
  state: TargetState,
  atRevision?: number,
): Program<Outcome<Written<'set' | 'stale' | 'missing'>>> {
  const change: Change = {
    compares: [...(atRevision === undefined ? [] : [unchanged(name, atRevision)]), exists(name)],
    then: [{ kind: 'put', key: jobKey(name, 'target-state'), value: state }],
    otherwise: [{ kind: 'range', key: jobKey(name, 'object') }],
  }
  return yield* said({ change: 'set', unit: name, hash: null, targetState: state }, change, (answer) =>
    answer.succeeded ? 'set' : whyNot(answer),
  )
}

/** Destroys a unit. Its claim stays until the machine that holds it has stopped the unit, and deletes the claim itself. */
export function* destroyUnit(name: UnitName): Program<Outcome<Written<'destroyed' | 'missing'>>> {
  const change: Change = {
    compares: [exists(name)],
    then: PARTS.map((part) => ({ kind: 'delete', key: jobKey(name, part) })),
    otherwise: [],
  }
  return yield* said({ change: 'destroy', unit: name, hash: null, targetState: null }, change, ({ succeeded }) =>
    succeeded ? 'destroyed' : 'missing',
  )
}

/** The keys of a unit that are deleted with it: all but the claim (`job-state`). */
const PARTS = ['object', 'target-state', 'target'] as const

type Change = Omit<Txn, 'kind'>

type Asked = Omit<Extract<FleetFact, { readonly kind: 'unit.asked' }>, 'kind' | 'request'>

/** Records that a change was requested, and that it was made: so the invariants know what must be stored, and what may be. */
function* said<Kind extends string>(
  asked: Asked,
  change: Change,
  kindOf: (answer: TxnAnswer) => Kind,
): Program<Outcome<Written<Kind>>> {
  const request = yield* random(2 ** 31)
  yield* record<FleetFact>({ kind: 'unit.asked', request, ...asked })
  const answered = yield* txn(change)
  if (answered.kind !== 'ok') return answered
  const [kind, { revision }] = [kindOf(answered.value), answered.value]
  if (MADE.has(kind)) yield* record<FleetFact>({ kind: 'unit.acknowledged', request, unit: asked.unit, revision })
  return ok({ kind, revision })
}

const MADE: ReadonlySet<string> = new Set(['created', 'replaced', 'set', 'destroyed'])

const unchanged = (name: UnitName, atRevision: number): Compare => ({
  target: 'mod-revision',
  key: jobKey(name, 'object'),
  relation: '=',
  operand: atRevision,
})

const whyNot = ({ answers: [found] }: TxnAnswer): 'stale' | 'missing' =>
  found?.kind === 'range' && found.kvs.length > 0 ? 'stale' : 'missing'

const exists = (name: UnitName): Compare => ({
  target: 'create-revision',
  key: jobKey(name, 'object'),
  relation: '>',
  operand: 0,
})

const absent = (name: UnitName): Compare => ({
  target: 'create-revision',
  key: jobKey(name, 'object'),
  relation: '=',
  operand: 0,
})

const puts = (name: UnitName, text: string, target: TargetState): Txn['then'] => [
  { kind: 'put', key: jobKey(name, 'object'), value: encodeJob({ name, hash: readUnit(name, text).hash, text }) },
  { kind: 'put', key: jobKey(name, 'target-state'), value: target },
]
