// Wrong on purpose: a watch that is told that the store has forgotten what comes next goes on after that, and nobody reads what was
// missed.

import type { RegistryCache } from '../../src/fleet/registry/cache.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import { Call, type Operation, type Program, Receive, type Received } from '../../src/runtime/operation.ts'
import { STORE_PORT, type StoreEnvelope, type WatchMessage } from '../../src/store/contract.ts'
import { VariedCache } from './varied-parts.ts'

const platform: Platform = {
  ...reference,
  name: 'compaction-skipped',
  fleet: { ...FLEET, openCache: (config) => skipping(FLEET.openCache(config)) },
}

export default platform

const skipping = (cache: RegistryCache): RegistryCache => new VariedCache(cache, { run: () => run(cache.run()) })

function* run(program: Program<void>): Program<void> {
  let from = 0
  for (let step = program.next(); step.done !== true;) {
    const answer = yield watchedFrom(from, step.value)
    const forgotten = step.value instanceof Receive ? compactionIn(answer as Received<WatchMessage>) : undefined
    if (forgotten !== undefined) from = forgotten + 1
    step = program.next(forgotten === undefined ? answer : BROKEN)
  }
}

/** To the cache it looks as if the watch had merely ended. */
const BROKEN: Received<WatchMessage> = { kind: 'message', message: { kind: 'broken', reason: 'compacted' } }

const compactionIn = (received: Received<WatchMessage>): number | undefined =>
  received.kind === 'message' && received.message.kind === 'compacted' ? received.message.compactRevision : undefined

function watchedFrom(from: number, operation: Operation<unknown>): Operation<unknown> {
  if (!(operation instanceof Call) || operation.port !== STORE_PORT) return operation
  const { request, options } = operation.request as StoreEnvelope // the store's port is handed nothing else
  if (request.kind !== 'watch' || (request.fromRevision ?? from) >= from) return operation
  return new Call(STORE_PORT, { request: { ...request, fromRevision: from }, options } satisfies StoreEnvelope)
}
