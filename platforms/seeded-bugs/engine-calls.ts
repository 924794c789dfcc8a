// For seeded bugs of the update engine: the engine with some of its calls done in another way.

import { Call, type Program } from '../../src/runtime/operation.ts'

/** What is done in place of a call; undefined: the call itself. */
export type Instead = (call: Call<unknown>) => Program<unknown> | undefined

export function* withCalls<T>(program: Program<T>, instead: Instead): Program<T> {
  let step = program.next()
  while (step.done !== true) {
    let answer: unknown
    try {
      const other = step.value instanceof Call ? instead(step.value) : undefined
      answer = other === undefined ? yield step.value : yield* other
    } catch (error) {
      step = program.throw(error)
      continue
    }
    step = program.next(answer)
  }
  return step.value
}
