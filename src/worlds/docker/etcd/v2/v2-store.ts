// The port of etcd's v2 store, which members up to 3.5 serve over HTTP with `--enable-v2`. It takes what the lock's programs
// ask: a read of one key, and a write of it that compares its revision, which v2 calls its modified index.
//
// Every member is asked at once, by quorum reads. So one that is silent or cut off delays nothing, and one that was started
// without the flag does not hide the store that the others serve.

import { NO_V2_STORE } from '../../../../locksmith/both-stores.ts'
import type { Port } from '../../../../runtime/host.ts'
import { fail, ok, type Outcome } from '../../../../runtime/operation.ts'
import { FAILURES, type RangeAnswer, type StoreEnvelope, type Txn, type TxnAnswer } from '../../../../store/contract.ts'
import { TimeLimit } from '../../engine/time-limits.ts'
import type { EtcdAccess } from '../access.ts'
import { askMember, type KeyAnswer, type KeyRequest } from './ask-member.ts'

/** A healthy member answers in a few milliseconds. */
const OTHERS_WITHIN_MS = 300

export interface V2StoreOptions {
  /** Where members listen for clients, such as `http://127.0.0.1:2379`. */
  readonly urls: readonly string[]
  readonly withinMs: number
  /** When one member has said that it serves no v2 store, how long the others may still say that they do; absent: 300 ms. */
  readonly othersWithinMs?: number
  readonly access: EtcdAccess
  /** Is told why a member did not do as it was asked. */
  readonly onFailure: (url: string, why: string) => void
}

export class V2Store implements Disposable {
  readonly port: Port
  readonly #options: V2StoreOptions
  readonly #closing = new AbortController()
  /** Has answered a read last, and is asked to write. */
  #serving: string | undefined

  constructor(options: V2StoreOptions) {
    this.#options = options
    this.port = (envelope, reply) => {
      const { request } = envelope as StoreEnvelope
      const answered =
        request.kind === 'range'
          ? this.#read(request.key)
          : request.kind === 'txn'
            ? this.#write(request)
            : Promise.resolve(fail(FAILURES.invalid))
      void answered.then((outcome) => {
        if (!this.#closing.signal.aborted) reply.answer(outcome)
      })
    }
  }

  /** Ends what is under way; nothing is answered any more. */
  [Symbol.dispose](): void {
    this.#closing.abort()
  }

  async #read(key: string): Promise<Outcome<RangeAnswer>> {
    const answer = await this.#askAll({ method: 'GET', key, query: { quorum: 'true' } })
    if (answer.kind === 'absent') return ok({ kind: 'range', revision: answer.index, kvs: [], count: 0 })
    if (answer.kind !== 'node') return notDone(answer)
    const { value, createdIndex: createRevision, modifiedIndex: modRevision } = answer.node
    const version = modRevision === createRevision ? 1 : 2 // v2 does not count them
    return ok({
      kind: 'range',
      revision: answer.index,
      kvs: [{ key, value, createRevision, modRevision, version }],
      count: 1,
    })
  }

  async #write({ compares, then }: Txn): Promise<Outcome<TxnAnswer>> {
    const [compare, step] = [compares[0], then[0]]
    if (compare?.target !== 'mod-revision' || compare.relation !== '=' || step?.kind !== 'put')
      return fail(FAILURES.invalid)
    if (compares.length > 1 || then.length > 1) return fail(FAILURES.invalid) // v2 has no transactions
    const { operand } = compare
    const query = operand === 0 ? { prevExist: 'false' } : { prevIndex: String(operand) }
    const url = this.#serving ?? this.#options.urls[0] ?? ''
    const answer = await this.#ask(url, { method: 'PUT', key: step.key, query, value: step.value })
    // absent: it was deleted since it was read
    if (answer.kind === 'conflict' || answer.kind === 'absent') {
      return ok({ succeeded: false, revision: answer.index, answers: [] })
    }
    if (answer.kind !== 'node') return notDone(answer)
    const revision = answer.node.modifiedIndex
    return ok({ succeeded: true, revision, answers: [{ kind: 'put', revision }] })
  }

  /** The first proper answer. Else what a v2 store says, else that there is none, and only else that nobody answers. */
  #askAll(request: KeyRequest): Promise<KeyAnswer> {
    const { promise, resolve } = Promise.withResolvers<KeyAnswer>()
    const answers: KeyAnswer[] = []
    const best = (): KeyAnswer =>
      answers.find(({ kind }) => kind === 'refused') ??
      answers.find(({ kind }) => kind === 'no store') ??
      answers[0] ?? { kind: 'no store' }
    let late: TimeLimit | undefined
    const { urls, othersWithinMs = OTHERS_WITHIN_MS } = this.#options
    const asked = urls.map(async (url) => {
      const answer = await this.#ask(url, request)
      answers.push(answer)
      if (answer.kind === 'no store') late ??= new TimeLimit(othersWithinMs, () => resolve(best()))
      if (answer.kind !== 'node' && answer.kind !== 'absent') return
      this.#serving = url
      resolve(answer)
    })
    void Promise.all(asked).then(() => resolve(best()))
    return promise.finally(() => late?.cancel())
  }

  async #ask(url: string, request: KeyRequest): Promise<KeyAnswer> {
    const { access, withinMs, onFailure } = this.#options
    const signal = AbortSignal.any([this.#closing.signal, AbortSignal.timeout(withinMs)])
    const answer = await askMember(url, request, access, signal)
    if ('why' in answer) onFailure(url, answer.why)
    return answer
  }
}

const notDone = (answer: Exclude<KeyAnswer, { readonly kind: 'node' | 'absent' }>): Outcome<never> => {
  if (answer.kind === 'no store') return fail(NO_V2_STORE)
  return 'outcome' in answer ? answer.outcome : fail(FAILURES.invalid)
}
