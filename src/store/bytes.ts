// Requests as bytes: their texts in UTF-8, and whether they are too large. etcd limits the size of a proposal
// (--max-request-bytes), and gRPC that of any message that a member receives.

import type { Delete, Put, Range, StoreRequest, Txn } from './contract.ts'
import { isReadOnly } from './txn.ts'

/** etcd's default: 1.5 MiB for what its members are to agree on. */
const MOST_AGREED_BYTES = 1.5 * 1024 * 1024
/** 512 KiB more for any message of a client. */
const MOST_TAKEN_BYTES = 2 * 1024 * 1024

/** What a message has around one key and one value. Each further operation of a transaction has less, and is not counted. */
const FRAME_BYTES = 24

/** The most UTF-8 bytes that one UTF-16 code unit of a string can take. */
const MOST_BYTES_OF_A_UNIT = 3

const utf8 = new TextEncoder()

type Request = Range | Put | Delete | Txn

/**
 * Whether etcd refuses a request for its size. What counts are the UTF-8 bytes of all its keys, values and ends of ranges,
 * on both branches of a transaction, and some for the message around them.
 */
export function isTooLarge(request: Request): boolean {
  const units = sumOf(request, (text) => text.length)
  if (units * MOST_BYTES_OF_A_UNIT < MOST_AGREED_BYTES - FRAME_BYTES) return false // as nearly all are
  const bytes = FRAME_BYTES + sumOf(request, (text) => utf8.encode(text).length)
  const isRead = request.kind === 'range' || (request.kind === 'txn' && isReadOnly(request))
  return bytes > (isRead ? MOST_TAKEN_BYTES : MOST_AGREED_BYTES)
}

/**
 * A request as it arrives. Half a surrogate pair is no character, and becomes U+FFFD: two keys that a program tells apart may
 * be one to the store.
 */
export function asUtf8<Sent extends StoreRequest>(request: Sent): Sent {
  if (!hasTexts(request) || sumOf(request, isIllFormed) === 0) return request
  const arrived = (_: string, part: unknown): unknown => (typeof part === 'string' ? part.toWellFormed() : part)
  return JSON.parse(JSON.stringify(request), arrived) as Sent
}

/** A watch has texts, too, but also a mailbox, which must not be copied: whoever sets up the watch converts its texts. */
const hasTexts = (request: StoreRequest): request is Request =>
  request.kind === 'range' || request.kind === 'put' || request.kind === 'delete' || request.kind === 'txn'

const isIllFormed = (text: string): number => (text.isWellFormed() ? 0 : 1)

/** Of all texts of a request. No list is made of them, since every request comes by here twice. */
function sumOf(request: Request, of: (text: string) => number): number {
  if (request.kind !== 'txn')
    return of(request.key) + of((request.kind === 'put' ? request.value : request.rangeEnd) ?? '')
  let sum = 0
  for (const each of request.compares) sum += of(each.key) + (each.target === 'value' ? of(each.operand) : 0)
  for (const each of request.then) sum += sumOf(each, of)
  for (const each of request.otherwise) sum += sumOf(each, of)
  return sum
}
