// What a lock daemon does to its semaphore, told from what it says to etcd's v2 store and what comes back: the same facts that
// the reference records of itself, so that the same promises judge both.

import type { LockFact, LockOperation, MachineId } from '../../../../history/event.ts'
import { decodeIfSound, groupOfKey, lists, type Semaphore } from '../../../../locksmith/semaphore.ts'
import type { Outcome } from '../../../../runtime/operation.ts'

/** One request to the keys of the v2 store. */
export interface KeyRequest {
  readonly method: string
  readonly key: string
  readonly query: URLSearchParams
  /** What it writes; empty for a read. */
  readonly value: string
}

const CONFLICTS: readonly unknown[] = [101, 105] // compare failed; the key exists
/** From here on the member says that the write may have happened. */
const RAFT_INTERNAL = 300

export class Witness {
  readonly #machine: MachineId
  readonly #record: (fact: LockFact) => void
  /** What was read, by its revision. */
  readonly #read = new Map<number, Semaphore>()
  #attempts = 0
  /** The first look after that is for a slot to give back, and says nothing about a wait. */
  #hasJustCreated = false
  /** The revision of the semaphore in which the machine saw itself as a holder last; null: it held none. */
  holding: number | null = null

  constructor(machine: MachineId, record: (fact: LockFact) => void) {
    this.#machine = machine
    this.#record = record
  }

  /** A request is about to be sent. Returns who is to be told of its answer's text. */
  asks(request: KeyRequest): (answer: Outcome<string>) => void {
    const group = groupOfKey(request.key)
    if (group === undefined) return () => {}
    return request.method === 'GET' ? (answer) => this.#reads(group, answer) : this.#writes(group, request)
  }

  #reads(group: string, answer: Outcome<string>): void {
    const isFirstLook = this.#hasJustCreated
    this.#hasJustCreated = false
    const by = this.#machine
    const { semaphore, revision, why } = contentOf(answer)
    if (semaphore === undefined) return this.#record({ kind: 'lock.unread', group, by, reason: why })
    this.#read.set(revision, semaphore)
    this.#sees(semaphore, revision)
    if (semaphore.free > 0 || semaphore.holders.includes(by) || isFirstLook) return
    this.#record({ kind: 'lock.busy', group, by, holders: semaphore.holders, revision })
  }

  #writes(group: string, { query, value }: KeyRequest): (answer: Outcome<string>) => void {
    const base = Number(query.get('prevIndex') ?? 0)
    const asked = this.#operation(base, value)
    this.#hasJustCreated = asked.operation === 'create'
    const attempt = ++this.#attempts
    this.#record({ kind: 'lock.attempt', attempt, group, by: this.#machine, base, ...asked })
    return (answer) => {
      const ended = { kind: 'lock.attempt-ended', attempt } as const
      const { semaphore, revision, why, errorCode } = contentOf(answer)
      if (semaphore !== undefined) {
        this.#record({ ...ended, outcome: 'ok', revision })
        this.#sees(semaphore, revision)
        this.#tell(group, asked, revision)
      } else if (asked.operation === 'create' && CONFLICTS.includes(errorCode)) {
        this.#record({ ...ended, outcome: 'fail', reason: 'there is one already' })
      } else if (CONFLICTS.includes(errorCode)) this.#record({ ...ended, outcome: 'conflict' })
      else {
        const isKnown = answer.kind === 'fail' || (errorCode !== undefined && errorCode < RAFT_INTERNAL)
        this.#record({ ...ended, outcome: isKnown ? 'fail' : 'unknown', reason: why })
      }
    }
  }

  #operation(base: number, value: string): LockOperation {
    if (base === 0) return { operation: 'create' }
    const holder = this.#machine
    const held = this.#read.get(base)?.holders.includes(holder) === true
    const holds = lists(value, holder) === true
    return { operation: held && !holds ? 'release' : 'acquire', holder }
  }

  #sees({ holders }: Semaphore, revision: number): void {
    this.holding = holders.includes(this.#machine) ? revision : null
  }

  #tell(group: string, { operation }: LockOperation, revision: number): void {
    const what = { group, holder: this.#machine, revision }
    if (operation === 'acquire') this.#record({ kind: 'lock.granted', ...what })
    if (operation === 'release') this.#record({ kind: 'lock.released', ...what })
  }
}

interface Content {
  /** Undefined: the answer has none. */
  readonly semaphore: Semaphore | undefined
  readonly revision: number
  readonly why: string
  readonly errorCode?: number
}

/** What the store answers: a node with its value, or an error. */
function contentOf(answer: Outcome<string>): Content {
  if (answer.kind !== 'ok') return { semaphore: undefined, revision: 0, why: answer.reason }
  const { node, errorCode, message = 'no semaphore came back' } = parsed(answer.value)
  const { value = '', modifiedIndex: revision = 0 } = node ?? {}
  return { semaphore: decodeIfSound(value), revision, why: message, ...(errorCode !== undefined && { errorCode }) }
}

/** As the v2 store answers. Whoever else does has none of it. */
interface Said {
  readonly node?: { readonly value?: string; readonly modifiedIndex?: number }
  readonly errorCode?: number
  readonly message?: string
}

function parsed(text: string): Said {
  try {
    return { ...(JSON.parse(text) as Said | null) }
  } catch {
    return {}
  }
}
