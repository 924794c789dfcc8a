// A store holds the releases of one application. The first server says which, so that one for another application does not
// offer them to its machines.

import type { Program } from '../../runtime/operation.ts'
import { txn } from '../../store/contract.ts'
import { isSameApplication } from '../names.ts'
import { APPLICATION_KEY as key } from './keys.ts'

export type Claim =
  | { readonly kind: 'ours' }
  | { readonly kind: 'taken'; readonly by: string }
  | { readonly kind: 'unsure'; readonly why: string }

/** @param appId its id, its name, or both with a comma between: one in common will do */
export function* claimStore(appId: string): Program<Claim> {
  const outcome = yield* txn({
    compares: [{ target: 'create-revision', key, relation: '=', operand: 0 }],
    then: [{ kind: 'put', key, value: appId }],
    otherwise: [{ kind: 'range', key }],
  })
  if (outcome.kind !== 'ok') return { kind: 'unsure', why: outcome.reason }
  const [read] = outcome.value.answers
  const by = (read?.kind === 'range' ? read.kvs[0]?.value : undefined) ?? appId
  const isOurs = by.split(',').some((one) => appId.split(',').some((other) => isSameApplication(one, other)))
  return isOurs ? { kind: 'ours' } : { kind: 'taken', by }
}
