// Wrong on purpose: the update server takes itself for the only one who writes of a track's machines, and does not ask whether they
// are still as it has counted them. But a write that it has given up may still come, after newer ones.

import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { Call, type Program } from '../../src/runtime/operation.ts'
import { STORE_PORT, type StoreEnvelope } from '../../src/store/contract.ts'
import { ROLLOUTS_PREFIX } from '../../src/updates/server/keys.ts'
import { serverWithCalls } from './server-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'only-writer',
  openUpdates: serverWithCalls(unguarded),
}

export default platform

function* unguarded(call: Call<unknown>): Program<unknown> {
  if (call.port !== STORE_PORT) return yield* call
  const { request, options } = call.request as StoreEnvelope // the store is handed nothing else
  if (request.kind !== 'txn') return yield* call
  const compares = request.compares.filter(({ key }) => !key.startsWith(ROLLOUTS_PREFIX))
  return yield* new Call(STORE_PORT, { request: { ...request, compares }, options })
}
