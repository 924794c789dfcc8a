// Wrong on purpose: the update server takes a write whose outcome is not known for done, and answers by it.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { type Call, ok, type Outcome, type Program } from '../../src/runtime/operation.ts'
import { STORE_PORT, type StoreEnvelope, type TxnAnswer } from '../../src/store/contract.ts'
import { serverWithCalls } from './server-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'answers-unstored',
  openUpdates: serverWithCalls(takenForDone),
}

export default platform

function takenForDone(call: Call<unknown>): Program<unknown> | undefined {
  if (call.port !== STORE_PORT) return undefined
  const { request } = call.request as StoreEnvelope // the store is handed nothing else
  const isWrite = request.kind === 'txn' && request.then.some(({ kind }) => kind !== 'range')
  return isWrite ? written(call as Call<Outcome<TxnAnswer>>) : undefined
}

function* written(call: Call<Outcome<TxnAnswer>>): Program<Outcome<TxnAnswer>> {
  const outcome = yield* call
  return outcome.kind === 'unknown' ? ok({ revision: 0, succeeded: true, answers: [] }) : outcome
}
