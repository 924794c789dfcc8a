// The calls to the store as the package hands them out: a wrong argument throws in the program that gave it, and not in the store.

import { checked, fieldOf, fields, is, listOf, MAILBOX, NUMBER, oneOf, optional } from '../runtime/shapes.ts'
import { type Shape, TEXT } from '../runtime/shapes.ts'
import * as plain from './contract.ts'

const KEYS = { key: TEXT, rangeEnd: optional(TEXT) }
const REQUESTS = {
  range: fields({ ...KEYS, revision: optional(NUMBER), limit: optional(NUMBER) }),
  put: fields({ key: TEXT, value: TEXT, lease: optional(TEXT) }),
  delete: fields(KEYS),
}

const KIND = fields({ kind: oneOf(...Object.keys(REQUESTS)) }, "a plain request, as { kind: 'put', key, value }")
const IN_TXN = listOf((value) => KIND(value) ?? REQUESTS[fieldOf(value, 'kind') as keyof typeof REQUESTS](value))

const compare = (operand: Shape): Shape =>
  fields({
    key: TEXT,
    target: oneOf('create-revision', 'mod-revision', 'version', 'value', 'lease'),
    relation: oneOf('=', '!=', '>', '<'),
    operand,
  })
const [OF_TEXTS, OF_NUMBERS] = [compare(TEXT), compare(is('a number', (value) => typeof value === 'number'))]
export const COMPARES = listOf((value) => {
  const target = fieldOf(value, 'target')
  return target === 'value' || target === 'lease' ? OF_TEXTS(value) : OF_NUMBERS(value)
})

const TXN = fields({ compares: COMPARES, then: IN_TXN, otherwise: IN_TXN })
const WATCH = fields({ ...KEYS, fromRevision: optional(NUMBER), mailbox: MAILBOX })

const OPTIONS = fields({ member: optional(TEXT), withinMs: optional(NUMBER) }, '{ member, withinMs }')
const options: Shape = (value) => (value === undefined ? undefined : OPTIONS(value))

export const range: typeof plain.range = checked(plain.range, { request: REQUESTS.range, options })
export const put: typeof plain.put = checked(plain.put, { request: REQUESTS.put, options })
export const remove: typeof plain.remove = checked(plain.remove, { request: REQUESTS.delete, options })
export const txn: typeof plain.txn = checked(plain.txn, { request: TXN, options })
export const watch: typeof plain.watch = checked(plain.watch, { request: WATCH, options })
export const compact: typeof plain.compact = checked(plain.compact, { revision: NUMBER, options })
export const leaseGrant: typeof plain.leaseGrant = checked(plain.leaseGrant, { ttlSeconds: NUMBER, options })
export const leaseKeepAlive: typeof plain.leaseKeepAlive = checked(plain.leaseKeepAlive, { lease: TEXT, options })
export const leaseRevoke: typeof plain.leaseRevoke = checked(plain.leaseRevoke, { lease: TEXT, options })
export const leaseTimeToLive: typeof plain.leaseTimeToLive = checked(plain.leaseTimeToLive, { lease: TEXT, options })
export const cancelWatch: typeof plain.cancelWatch = checked(plain.cancelWatch, { watch: NUMBER })
export const requestProgress: typeof plain.requestProgress = checked(plain.requestProgress, { watch: NUMBER })
export const prefixEnd: typeof plain.prefixEnd = checked(
  function prefixEnd(prefix: string) {
    return plain.prefixEnd(prefix)
  },
  { prefix: TEXT },
)
