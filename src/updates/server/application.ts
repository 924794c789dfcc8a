// A store holds the releases of one application. The first server says which, so that one for another application does not
// offer them to its machines. A store may be wiped or restored under a server that runs, so that asks again and again.

import type { Program } from '../../runtime/operation.ts'
import { range, txn } from '../../store/contract.ts'
import { isSameApplication } from '../names.ts'
import { APPLICATION_KEY as key } from './keys.ts'
import type { UpdateService } from './service.ts'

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
  return claimOf(appId, (read?.kind === 'range' ? read.kvs[0]?.value : undefined) ?? appId)
}

function claimOf(appId: string, by: string): Claim {
  const isOurs = by.split(',').some((one) => appId.split(',').some((other) => isSameApplication(one, other)))
  return isOurs ? { kind: 'ours' } : { kind: 'taken', by }
}

/**
 * A service that begins anew when its store may be another one. What it has cached is told from newer things by revisions alone, and
 * those come a second time after a restore.
 */
export class ClaimingService implements UpdateService {
  readonly #appId: string
  readonly #open: () => UpdateService
  #service: UpdateService
  /** Of the store when it was last asked; Infinity: it did not answer then, as none does while it is restored. */
  #revision = 0
  readonly omaha: UpdateService['omaha'] = (request) => this.#service.omaha(request)
  readonly admin: UpdateService['admin'] = (what, body) => this.#service.admin(what, body)

  constructor(appId: string, open: () => UpdateService) {
    this.#appId = appId
    this.#open = open
    this.#service = open()
  }

  /** Only reads, as long as the store says whose it is. */
  *claim(): Program<Claim> {
    const read = yield* range({ key })
    const revision = read.kind === 'ok' ? read.value.revision : Infinity
    if (revision < this.#revision) this.#service = this.#open()
    this.#revision = revision
    if (read.kind !== 'ok') return { kind: 'unsure', why: read.reason }
    const [kv] = read.value.kvs
    return kv === undefined ? yield* claimStore(this.#appId) : claimOf(this.#appId, kv.value)
  }
}
