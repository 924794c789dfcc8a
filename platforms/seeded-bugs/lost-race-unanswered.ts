// Wrong on purpose: an update server whose write lost its race does not try again, and the machine that asked is told of an internal
// error.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { type Call, fail, type Outcome, type Program } from '../../src/runtime/operation.ts'
import { STORE_PORT, type StoreEnvelope, type TxnAnswer } from '../../src/store/contract.ts'
import { serverWithCalls } from './server-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'lost-race-unanswered',
  openUpdates: serverWithCalls(onceOnly),
}

export default platform

function onceOnly(call: Call<unknown>): Program<unknown> | undefined {
  if (call.port !== STORE_PORT) return undefined
  const { request } = call.request as StoreEnvelope // the store is handed nothing else
  return request.kind === 'txn' && request.compares.length > 0 ? tried(call as Call<Outcome<TxnAnswer>>) : undefined
}

function* tried(call: Call<Outcome<TxnAnswer>>): Program<Outcome<TxnAnswer>> {
  const outcome = yield* call
  return outcome.kind === 'ok' && !outcome.value.succeeded ? fail('the group changed meanwhile') : outcome
}
