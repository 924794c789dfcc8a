// A port on etcd's two stores at once, for whoever does not know in which of them the lock is. The lock's programs run on it
// as they do on one store. It grants nothing from one while the other may grant too: before it writes, the other store has a
// signpost, so that also a client that looks there alone finds the semaphore full.

import type { Host, Port } from '../runtime/host.ts'
import type { Kernel } from '../runtime/kernel.ts'
import { Call, fail, ok, type Outcome, type Program } from '../runtime/operation.ts'
import { RandomStream } from '../runtime/random.ts'
import {
  type KeyValue,
  type RangeAnswer,
  type StoreEnvelope,
  type StoreRequest,
  type Txn,
  type TxnAnswer,
} from '../store/contract.ts'
import { groupOfKey } from './semaphore.ts'
import { otherStore, signpostTo, type StoreName, whereabouts } from './which-store.ts'

/** Why a v2 store's port fails where etcd has none to offer. */
export const NO_V2_STORE = 'etcd does not serve its v2 store there; up to 3.5 it does with --enable-v2'

export type StorePorts = Readonly<Record<StoreName, Port>>

/**
 * Takes reads and writes of a semaphore; all else goes to v3.
 * @param onV2Closed is told of a group that had nothing in v2, and has a signpost now: Flatcar's locksmith gets no slot of it
 */
export function bothStores(kernel: Kernel, ports: StorePorts, onV2Closed: (group: string) => void): Port {
  const name = 'both stores'
  const host: Host = {
    name,
    random: new RandomStream(0, name),
    ports,
    record: () => {},
    crashed: () => {},
    frozen: false,
  }
  return (envelope, reply) => {
    const { request } = envelope as StoreEnvelope
    const key = keyOf(request)
    const group = key === undefined ? undefined : groupOfKey(key)
    if (key === undefined || group === undefined) return ports.v3(envelope, reply)
    const program: Program<unknown> = request.kind === 'txn' ? write(key, request, () => onV2Closed(group)) : read(key)
    kernel.start(name, host, program, (ending) => {
      if (ending.kind === 'threw') throw ending.error
      if (ending.kind === 'returned') reply.answer(ending.value)
    })
  }
}

const keyOf = (request: StoreRequest): string | undefined =>
  request.kind === 'txn' ? request.compares[0]?.key : request.kind === 'range' ? request.key : undefined

const ask = <Answer>(store: StoreName, request: StoreRequest): Call<Outcome<Answer>> =>
  new Call(store, { request, options: {} } satisfies StoreEnvelope)

/** The lock's place, and what is there and in the other store. `other` is undefined where there is no other store. */
interface Found {
  readonly store: StoreName
  readonly answer: RangeAnswer
  readonly other: { readonly signed: boolean; readonly document: KeyValue | undefined } | undefined
}

function* find(key: string): Program<Found | Exclude<Outcome<never>, { readonly kind: 'ok' }>> {
  const v3 = yield* ask<RangeAnswer>('v3', { kind: 'range', key })
  if (v3.kind !== 'ok') return v3
  const v2 = yield* ask<RangeAnswer>('v2', { kind: 'range', key })
  if (v2.kind !== 'ok') {
    if (v2.reason === NO_V2_STORE) return { store: 'v3', answer: v3.value, other: undefined }
    return {
      kind: 'fail',
      reason: `cannot tell whether etcd's v2 store has the lock (${v2.reason}): say --store v3 if not`,
    }
  }
  const answers = { v2: v2.value, v3: v3.value }
  const documents = { v2: v2.value.kvs[0], v3: v3.value.kvs[0] }
  const place = whereabouts(documents)
  if (place.kind === 'unclear') return { kind: 'fail', reason: place.why }
  const { store, signed } = place
  return { store, answer: answers[store], other: { signed, document: documents[otherStore(store)] } }
}

function* read(key: string): Program<Outcome<RangeAnswer>> {
  const found = yield* find(key)
  return 'store' in found ? ok(found.answer) : found
}

/** Only the last step writes the lock, so whatever ends before it is a `fail`. */
function* write(key: string, request: Txn, onV2Closed: () => void): Program<Outcome<TxnAnswer>> {
  const found = yield* find(key)
  if (!('store' in found)) return fail(found.reason)
  const { store, other } = found
  if (other && !other.signed) {
    const elsewhere = otherStore(store)
    const signed = yield* ask<TxnAnswer>(elsewhere, {
      kind: 'txn',
      compares: [{ target: 'mod-revision', key, relation: '=', operand: other.document?.modRevision ?? 0 }],
      then: [{ kind: 'put', key, value: signpostTo(store) }],
      otherwise: [],
    })
    if (signed.kind !== 'ok') {
      const why = `cannot close the lock in etcd's ${elsewhere} store (${signed.reason})`
      return fail(`${why}: say --store ${store} if nobody uses it there`)
    }
    if (!signed.value.succeeded) return fail(`the lock in etcd's ${elsewhere} store changed meanwhile`)
    if (elsewhere === 'v2' && other.document === undefined) onV2Closed()
  }
  if (store === 'v3') return yield* ask<TxnAnswer>(store, request)
  // What hangs on keys of v3, as where airlock has a say, cannot be compared there. Airlock itself is shut out by then.
  if (request.then.length > 1)
    return fail("the lock is in etcd's v2 store, and what belongs to it in v3: say --store v3")
  return yield* ask<TxnAnswer>(store, { ...request, compares: request.compares.filter((each) => each.key === key) })
}
