// A lock daemon of one's own need not know how writes of the lock get into the history. What it writes there with plain
// operations is recorded here, as `recorded` of locksmith/lock.ts does it for the reference: who meant to do what, from which
// revision on, and how it came out. So is the first read that fails after a refusal: it has asked again then.

import type { LockFact, LockOperation, MachineId } from '../history/event.ts'
import { ended } from '../locksmith/lock.ts'
import { decodeIfSound, FRESH, groupOfKey, type Semaphore, semaphoreKey } from '../locksmith/semaphore.ts'
import {
  Call,
  FirstOf,
  type Operation,
  type Outcome,
  type Program,
  Record,
  record,
  Spawn,
} from '../runtime/operation.ts'
import {
  type KeyValue,
  type Put,
  type PutAnswer,
  type RangeAnswer,
  STORE_PORT,
  type StoreEnvelope,
  type StoreRequest,
  type Txn,
  type TxnAnswer,
} from '../store/contract.ts'
import { inRange } from '../store/keys.ts'

/** A semaphore that a request writes if all goes well. */
interface LockWrite {
  readonly put: Put
  readonly group: string
  /** The revision that it follows, as far as the program knows. */
  readonly base: number
  /** What stands there. Undefined: the program has not read it. */
  readonly before: Semaphore | undefined
  readonly after: Semaphore
  /** Whoever compares the value takes the document for the same, whichever revision it has. */
  readonly sameValue: boolean
  /** Whether it is written where the transaction's compares hold, or where they do not. */
  readonly where: boolean
}

interface Documents {
  readonly kvs: readonly Pick<KeyValue, 'key' | 'value' | 'modRevision'>[]
}

/** Attempts that `recorded` numbers are below. */
const FIRST = 2 ** 31

/** One for all programs of a boot or a server, since it numbers their attempts. */
export class OwnLockWrites {
  readonly #machine: MachineId | undefined
  /** The documents that were read of each key, by revision. */
  readonly #read = new Map<string, Map<number, string>>()
  /** The revision of each key that was read last. */
  readonly #lastRead = new Map<string, number>()
  /** Groups of which it has recorded an attempt itself, whose write comes next. */
  readonly #told = new Set<string>()
  /** The revision of its last grant in each group. */
  readonly #granted = new Map<string, number>()
  /** The group in which each machine was refused, until a read of it fails. */
  readonly #refused = new Map<string, string>()
  #next = FIRST

  /** @param machine whose program it is; absent: a server's, which writes for whoever it lists */
  constructor(machine?: MachineId) {
    this.#machine = machine
  }

  /**
   * The same program, and all that it starts, with its writes in the history.
   * @param asker the machine for which it writes
   */
  *in<T>(program: Program<T>, asker = this.#machine): Program<T> {
    let step = program.next()
    let last: Operation<unknown> | undefined
    while (step.done !== true) {
      // the package's `acquire` tells of a refusal, and its caller may do so again
      if (tells(step.value, 'lock.busy') && tells(last, 'lock.busy')) {
        step = program.next()
        continue
      }
      last = step.value
      let answer: unknown
      try {
        answer = isOfLocks(step.value) ? yield* this.#perform(step.value, asker) : yield step.value
      } catch (error) {
        step = program.throw(error)
        continue
      }
      step = program.next(answer)
      const unread = this.#unread(last, answer, asker)
      if (unread && (step.done === true || !tells(step.value, 'lock.unread'))) yield* record(unread)
    }
    return step.value
  }

  /** What to record, if this was a failed read of a lock that was refused. */
  #unread(operation: Operation<unknown>, answer: unknown, asker: MachineId | undefined): LockFact | undefined {
    if (!(operation instanceof Call) || operation.port !== STORE_PORT) return undefined
    const outcome = answer as Outcome<unknown>
    if (outcome.kind === 'ok') return undefined
    const { request } = operation.request as StoreEnvelope
    for (const [by, group] of this.#refused) {
      if ((asker ?? by) !== by || !reads(request, semaphoreKey(group))) continue
      this.#refused.delete(by)
      return { kind: 'lock.unread', group, by, reason: outcome.reason }
    }
    return undefined
  }

  *#perform(operation: Operation<unknown>, asker: MachineId | undefined): Program<unknown> {
    if (operation instanceof Spawn)
      return yield new Spawn(operation.name, this.in(operation.program as Program<unknown>, asker))
    if (operation instanceof FirstOf) {
      const programs = Object.entries(operation.programs as { readonly [name: string]: Program<unknown> })
      return yield new FirstOf(Object.fromEntries(programs.map(([name, program]) => [name, this.in(program, asker)])))
    }
    if (operation instanceof Record) {
      const fact = operation.event as LockFact
      if (fact.kind === 'lock.attempt') this.#told.add(fact.group)
      if (fact.kind === 'lock.busy') this.#refused.set(fact.by, fact.group)
      if (fact.kind === 'lock.granted') return yield* this.#grant(fact)
    }
    if (operation instanceof Call) {
      return yield* this.#call(operation, (operation.request as StoreEnvelope).request, asker)
    }
    return yield operation
  }

  *#call(call: Call<unknown>, request: StoreRequest, asker: MachineId | undefined): Program<unknown> {
    const writes = this.#writesIn(request)
    const untold = writes.filter(({ group }) => !this.#told.has(group))
    for (const { group } of writes) this.#told.delete(group)
    const begun = untold.map((write) => ({ write, attempt: this.#next++, asked: askedBy(write, asker) }))
    for (const { write, attempt, asked } of begun) {
      const { group, base, sameValue } = write
      const by = asker ?? ('holder' in asked ? asked.holder : 'operator')
      const how = { group, by, base, ...(sameValue && { sameValue }) }
      yield* record<LockFact>({ kind: 'lock.attempt', attempt, ...how, ...asked })
    }
    const outcome = (yield call) as Outcome<RangeAnswer | TxnAnswer | PutAnswer | undefined>
    for (const { write, attempt, asked } of begun) {
      const end = ended(attempt, endOf(write, outcome as Outcome<TxnAnswer | PutAnswer>))
      yield* record(end)
      if (end.revision === undefined) continue
      const { put, group, before } = write
      this.#learn({ kvs: [{ ...put, modRevision: end.revision }] })
      if (asked.operation !== 'acquire' || before?.holders.includes(asked.holder) === true) continue
      yield* this.#grant({ kind: 'lock.granted', group, holder: asked.holder, revision: end.revision })
    }
    if (outcome.kind === 'ok') this.#learn(outcome.value)
    return outcome
  }

  /** Once, though the program may say it too, and only the machine's own: one that asks a server learns of its grant later. */
  *#grant(fact: Extract<LockFact, { readonly kind: 'lock.granted' }>): Program<void> {
    if (fact.holder !== this.#machine || this.#granted.get(fact.group) === fact.revision) return
    this.#granted.set(fact.group, fact.revision)
    yield* record(fact)
  }

  #writesIn(request: StoreRequest): readonly LockWrite[] {
    if (request.kind === 'put') return this.#writeOf(request, [], true)
    if (request.kind !== 'txn') return []
    const { compares, then, otherwise } = request
    if (!then.some(putsSemaphore) && !otherwise.some(putsSemaphore)) return []
    return [
      ...then.flatMap((each) => this.#writeOf(each, compares, true)),
      ...otherwise.flatMap((each) => this.#writeOf(each, [], false)),
    ]
  }

  /** None where no semaphore is written: a judge sees that by itself. */
  #writeOf(each: Txn['then'][number], compares: Txn['compares'], where: boolean): readonly LockWrite[] {
    const group = each.kind === 'put' ? groupOfKey(each.key) : undefined
    if (each.kind !== 'put' || group === undefined) return []
    const after = decodeIfSound(each.value)
    if (!after) return []
    const read = this.#read.get(each.key)
    let base = this.#lastRead.get(each.key) ?? 0
    let value: string | undefined
    for (const { key, relation, target, operand } of compares) {
      if (key !== each.key || relation !== '=') continue
      if (target === 'value') value = operand
      else if (target === 'mod-revision' || operand === 0) base = Number(operand)
    }
    const stood = value ?? read?.get(base)
    const before = stood === undefined ? undefined : decodeIfSound(stood)
    return [
      { put: each, group, base, before: base === 0 ? FRESH : before, after, sameValue: value !== undefined, where },
    ]
  }

  #learn(answer: Documents | TxnAnswer | PutAnswer | TxnAnswer['answers'][number] | undefined): void {
    if (typeof answer !== 'object') return
    if ('answers' in answer) for (const each of answer.answers) this.#learn(each)
    if (!('kvs' in answer)) return
    for (const { key, value, modRevision } of answer.kvs) {
      if (groupOfKey(key) === undefined) continue
      const read = this.#read.getOrInsertComputed(key, () => new Map())
      this.#lastRead.set(key, modRevision)
      read.set(modRevision, value)
    }
  }
}

const putsSemaphore = ({ kind, key }: Txn['then'][number]): boolean => kind === 'put' && groupOfKey(key) !== undefined

function reads(request: StoreRequest, key: string): boolean {
  if (request.kind === 'txn') return [...request.then, ...request.otherwise].some((each) => reads(each, key))
  return request.kind === 'range' && inRange(key, request.key, request.rangeEnd)
}

const tells = (operation: Operation<unknown> | undefined, kind: LockFact['kind']): boolean =>
  operation instanceof Record && operation.event.kind === kind

/** Whether it may write a semaphore, or start what may, or say that one is written. */
const isOfLocks = (operation: Operation<unknown>): boolean =>
  operation instanceof Call
    ? operation.port === STORE_PORT
    : operation instanceof Spawn || operation instanceof FirstOf || operation instanceof Record

/** What a write is about. Where it changes several slots, it is about that of the machine which writes. */
function askedBy({ before, after }: LockWrite, machine = ''): LockOperation {
  const one = (holders: readonly MachineId[]) => (holders.includes(machine) ? machine : holders[0])
  const added = one(after.holders.filter((holder) => before?.holders.includes(holder) !== true))
  if (added !== undefined && (before || added === machine)) return { operation: 'acquire', holder: added }
  const removed = before ? one(before.holders.filter((holder) => !after.holders.includes(holder))) : machine
  if (removed) return { operation: 'release', holder: removed }
  if (before?.max === after.max && after.holders.includes(machine)) return { operation: 'acquire', holder: machine }
  return { operation: 'set-max', max: after.max }
}

/** How the transaction came out for this write of it. */
function endOf({ where }: LockWrite, outcome: Outcome<TxnAnswer | PutAnswer>): Parameters<typeof ended>[1] {
  if (outcome.kind !== 'ok') return outcome
  const { value } = outcome
  return { ...outcome, value: { ...value, succeeded: !('succeeded' in value) || value.succeeded === where } }
}
