// For seeded bugs that ask the store something else than the reference does: a program with its requests changed on their
// way, and with them those of every program that it starts.

import type { RegistryCache } from '../../src/fleet/registry/cache.ts'
import type { Session } from '../../src/fleet/session/session.ts'
import { Call, FirstOf, type Operation, type Program, Spawn } from '../../src/runtime/operation.ts'
import { STORE_PORT, type StoreEnvelope, type StoreRequest } from '../../src/store/contract.ts'
import { VariedCache, VariedSession } from './varied-parts.ts'

export type Change = (request: StoreRequest) => StoreRequest

export function* withStoreCalls<T>(program: Program<T>, change: Change): Program<T> {
  let step = program.next()
  while (step.done !== true) {
    let answer: unknown
    try {
      answer = yield changed(step.value, change)
    } catch (error) {
      step = program.throw(error)
      continue
    }
    step = program.next(answer)
  }
  return step.value
}

/** A cache of the registry whose requests are changed so. */
export const withCacheCalls = (cache: RegistryCache, change: Change): RegistryCache =>
  new VariedCache(cache, {
    fresh: () => withStoreCalls(cache.fresh(), change),
    run: () => withStoreCalls(cache.run(), change),
  })

/** A session whose requests are changed so, until it is left. */
export const withSessionCalls = (session: Session, change: Change): Session =>
  new VariedSession(session, { run: () => withStoreCalls(session.run(), change) })

function changed(operation: Operation<unknown>, change: Change): Operation<unknown> {
  if (operation instanceof Spawn) return new Spawn(operation.name, withStoreCalls(operation.program, change))
  if (operation instanceof FirstOf) {
    const programs = Object.entries(operation.programs as Record<string, Program<unknown>>)
    return new FirstOf(Object.fromEntries(programs.map(([name, program]) => [name, withStoreCalls(program, change)])))
  }
  if (!(operation instanceof Call) || operation.port !== STORE_PORT) return operation
  const { request, options } = operation.request as StoreEnvelope // the store's port is handed nothing else
  return new Call(STORE_PORT, { request: change(request), options } satisfies StoreEnvelope)
}
