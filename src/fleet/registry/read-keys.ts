// Several keys as they stand at one revision.

import { ok, type Outcome, type Program } from '../../runtime/operation.ts'
import { type KeyValue, type RangeAnswer, txn } from '../../store/contract.ts'

/** In the order of the keys; undefined: there is no such key. */
export function* readKeys(...keys: readonly string[]): Program<Outcome<readonly (KeyValue | undefined)[]>> {
  const read = yield* txn({ compares: [], then: keys.map((key) => ({ kind: 'range', key })), otherwise: [] })
  if (read.kind !== 'ok') return read
  return ok(read.value.answers.map((answer) => (answer as RangeAnswer).kvs[0])) // all are ranges
}
