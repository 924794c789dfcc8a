// Transactions, before and while they run: whether one may be run at all, and what its compares say.

import type { Compare, Delete, KeyValue, Put, Range, Txn } from './contract.ts'
import { compareKeys, inRange, OPEN_END } from './keys.ts'

const NO_LEASE = '0'

/** Lease ids are decimal strings of up to 64 bits: too wide for a number. */
const compareIds = (a: string, b: string): number => a.length - b.length || (a < b ? -1 : a > b ? 1 : 0)

const related = (order: number, relation: Compare['relation']): boolean => {
  switch (relation) {
    case '=':
      return order === 0
    case '!=':
      return order !== 0
    case '>':
      return order > 0
    case '<':
      return order < 0
  }
}

/** Evaluates one compare against the key's present value. */
export function holds(compare: Compare, kv: KeyValue | undefined): boolean {
  switch (compare.target) {
    case 'create-revision':
      return related((kv?.createRevision ?? 0) - compare.operand, compare.relation)
    case 'mod-revision':
      return related((kv?.modRevision ?? 0) - compare.operand, compare.relation)
    case 'version':
      return related((kv?.version ?? 0) - compare.operand, compare.relation)
    case 'value':
      return kv !== undefined && related(compareKeys(kv.value, compare.operand), compare.relation)
    case 'lease':
      return related(compareIds(kv?.lease ?? NO_LEASE, compare.operand), compare.relation)
  }
}

/**
 * A transaction may not put one key twice, nor put a key that it deletes. A delete without an end conflicts with nothing:
 * etcd's check takes its end, '\0', for an ordinary key, and no key sorts before that (api/v3rpc/key.go, checkIntervals).
 */
function disjoint(operations: Txn['then']): boolean {
  if (operations.length < 2) return true
  const written = new Set<string>()
  for (const { kind, key } of operations) {
    if (kind !== 'put') continue
    if (written.has(key)) return false
    written.add(key)
  }
  for (const operation of operations) {
    if (operation.kind !== 'delete' || operation.rangeEnd === OPEN_END) continue
    for (const key of written) if (inRange(key, operation.key, operation.rangeEnd)) return false
  }
  return true
}

const readsThePast = (operation: Txn['then'][number]): boolean =>
  operation.kind === 'range' && operation.revision !== undefined

/** etcd's --max-txn-ops. */
const MOST_OPERATIONS = 128

/**
 * What is refused before any state is looked at: an empty key, and of transactions, one that touches a key twice, one
 * that is too large, and one that reads at a revision (see Txn).
 */
export function isWellFormed(request: Range | Put | Delete | Txn): boolean {
  if (request.kind !== 'txn') return request.key !== ''
  const { compares, then, otherwise } = request
  return compares.length <= MOST_OPERATIONS && compares.every(hasKey) && isBranch(then) && isBranch(otherwise)
}

const hasKey = ({ key }: Compare): boolean => key !== ''

const isBranch = (operations: Txn['then']): boolean =>
  operations.length <= MOST_OPERATIONS && operations.every(isOperation) && disjoint(operations)

const isOperation = (operation: Txn['then'][number]): boolean => isWellFormed(operation) && !readsThePast(operation)

/** Whether a transaction can change nothing on either branch: etcd then serves it as a read. */
export const isReadOnly = (txn: Txn): boolean =>
  txn.then.every(({ kind }) => kind === 'range') && txn.otherwise.every(({ kind }) => kind === 'range')
