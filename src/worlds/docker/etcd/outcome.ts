// What became of a request that got no proper answer: it surely did not happen, or nobody knows. A wrong `fail` would
// let a program do a thing twice, so everything that is not known to be harmless is `unknown`.
//
// The wording is read from the status details, because gRPC has one code, UNAVAILABLE, for a refused connection and for
// a connection torn in the middle of a request. Where each text comes from (grpc-js 1.14, etcd 3.5 to 3.7):
//
//   nothing was sent yet
//     "No connection established…"           picker.js, load-balancer-pick-first.js: no subchannel is ready
//     "Name resolution failed for target…"   resolver-dns.js
//     "Channel closed before call started"   internal-channel.js, close(): still queued
//     "Channel has been shut down"           internal-channel.js, createCall: closed before the call was made
//     "Failed to start HTTP/2 stream…"       load-balancing-call.js, progress NOT_STARTED
//     "Request message serialization failure…"   client-interceptors.js: our own codec refused to write it
//   sent, but declared unprocessed by the server
//     "Stream refused by server"             subchannel-call.js: RST_STREAM REFUSED_STREAM, RFC 9113 section 8.7
//   sent, and then the connection went: it may have happened
//     "Connection dropped", "read ECONNRESET", "Write error…", "Received RST_STREAM…"   subchannel-call.js
//   said by etcd before the request was proposed, or as the refusal that was its application
//     api/v3rpc/rpctypes/error.go

import { fail, unknown, type Outcome } from '../../../runtime/operation.ts'
import { FAILURES, type StoreRequest } from '../../../store/contract.ts'
import { isTokenRefused } from './access.ts'

/** A call that ended with another gRPC status than OK. */
export class CallFailed extends Error {
  override readonly name = 'CallFailed'
  readonly code: number
  readonly details: string

  constructor(code: number, details: string, cause?: unknown) {
    super(`${code}: ${details}`, { cause })
    this.code = code
    this.details = details
  }
}

export const SILENT = 'no answer in time'
export const NO_ANSWER = unknown(SILENT)

/** The outcome, and whether the way to this member is bad: then its channel is dropped and the next member is tried. */
export interface Judgement {
  readonly outcome: Outcome<never>
  readonly member: 'fine' | 'turn away' | 'turn away and drop the channel'
}

/** The member knows the deadline, too, and ends the stream there: that may arrive before the caller's own time is up. */
const CANCELLED = 1
const INVALID_ARGUMENT = 3
const DEADLINE_EXCEEDED = 4

const NOT_SENT =
  /^(No connection established|Name resolution failed|Channel closed before call started|Channel has been shut down|Failed to start HTTP\/2 stream|Stream refused by server)/

const REFUSED_BY_ETCD: readonly (readonly [text: string, reason: string])[] = [
  ['etcdserver: mvcc: required revision has been compacted', FAILURES.compacted],
  ['etcdserver: mvcc: required revision is a future revision', FAILURES.futureRevision],
  ['etcdserver: requested lease not found', FAILURES.leaseNotFound],
  ['etcdserver: too large lease TTL', FAILURES.invalid],
  ['etcdserver: request is too large', FAILURES.tooLarge],
  ['mvcc: watcher range is empty', FAILURES.invalid],
  ['etcdserver: permission denied', FAILURES.forbidden],
  ['etcdserver: authentication failed, invalid user ID or password', FAILURES.unauthenticated],
]

/** Refused for want of a leader. A proposal dropped by raft on this member (raft.ErrProposalDropped) was not appended. */
const NO_LEADER: readonly string[] = ['etcdserver: no leader', 'etcdserver: not leader', 'raft proposal dropped']

/** The member's gRPC has read the message's length, and nothing else of it (grpc-go, rpc_util.go). */
const TOO_LARGE_FOR_GRPC = /^grpc: received message larger than max/

/** A number that etcd's messages cannot hold, for example. */
const NOT_WRITTEN = /^Request message serialization failure/

/** The member is too far behind with what is committed to propose anything (v3_server.go, processInternalRaftRequestOnce). */
const OVERLOADED = 'etcdserver: too many requests'

/** What a member says at its own time limit, and at the caller's deadline too. */
const TIMED_OUT = 'etcdserver: request timed out'

/**
 * Judges what a call rejected with.
 * @param isOverdue its deadline has come: on a busy host the member's word of that can be heard before the caller's own timer
 */
export function judge(error: unknown, kind: StoreRequest['kind'], isOverdue = false): Judgement {
  const { code, details } = statusOf(error)
  if (NOT_SENT.test(details)) return { outcome: fail(FAILURES.unreachable), member: 'turn away and drop the channel' }
  if (code === DEADLINE_EXCEEDED || code === CANCELLED || (isOverdue && details.startsWith(TIMED_OUT)))
    return { outcome: NO_ANSWER, member: 'turn away and drop the channel' }
  if (NOT_WRITTEN.test(details)) return { outcome: fail(FAILURES.invalid), member: 'fine' }
  if (TOO_LARGE_FOR_GRPC.test(details)) return { outcome: fail(FAILURES.tooLarge), member: 'fine' }
  if (details === OVERLOADED) return { outcome: fail(FAILURES.overloaded), member: 'turn away' }
  const refusal = REFUSED_BY_ETCD.find(([text]) => details === text)
  if (refusal) return { outcome: fail(refusal[1]), member: 'fine' }
  // the channel has the token, so a stream's next one begins with a new channel
  if (isTokenRefused(details)) {
    return { outcome: fail(FAILURES.unauthenticated), member: 'turn away and drop the channel' }
  }
  if (code === INVALID_ARGUMENT) return { outcome: fail(FAILURES.invalid), member: 'fine' }
  if (NO_LEADER.includes(details)) {
    // A keep-alive is not proposed but passed on to the leader, perhaps to several in turn before the member gives up.
    const outcome = kind === 'lease-keep-alive' ? unknown(FAILURES.noLeader) : fail(FAILURES.noLeader)
    return { outcome, member: 'turn away' }
  }
  // "etcdserver: request timed out", "leader changed", "server stopped", "mvcc: database space exceeded" came over a sound
  // connection, and say that the request may be done. Of the last one that is easily missed: a write that arrives before
  // etcd's quota is reached and is applied after that is there, and refused (etcdserver/apply, quotaApplierV3).
  if (details.startsWith('etcdserver: ')) return { outcome: unknown(details), member: 'turn away' }
  return { outcome: unknown(details), member: 'turn away and drop the channel' }
}

function statusOf(error: unknown): { readonly code: number | undefined; readonly details: string } {
  if (error instanceof CallFailed) return error
  if (!(error instanceof Error)) return { code: undefined, details: String(error) }
  // a stream's error is grpc-js's own, with both fields
  if ('code' in error && 'details' in error) return { code: Number(error.code), details: String(error.details) }
  return { code: undefined, details: error.message }
}
