// The methods of etcd that we call: what each takes and what it answers with.

import * as messages from './messages.ts'
import type { Message, Received, Sent } from './protobuf.ts'

const { Done, Empty, LeaseId, LeaseLeft } = messages

export const METHODS = {
  'KV/Range': { request: messages.RangeRequest, answer: messages.RangeResponse },
  'KV/Put': { request: messages.PutRequest, answer: Done },
  'KV/DeleteRange': { request: messages.DeleteRangeRequest, answer: messages.DeleteRangeResponse },
  'KV/Txn': { request: messages.TxnRequest, answer: messages.TxnResponse },
  'KV/Compact': { request: messages.CompactionRequest, answer: Done },
  'Lease/LeaseGrant': { request: messages.LeaseGrantRequest, answer: LeaseLeft },
  'Lease/LeaseRevoke': { request: LeaseId, answer: Done },
  'Lease/LeaseTimeToLive': { request: messages.LeaseTimeToLiveRequest, answer: messages.LeaseTimeToLiveResponse },
  'Auth/Authenticate': { request: messages.AuthenticateRequest, answer: messages.AuthenticateResponse },
  'Cluster/MemberList': { request: Empty, answer: messages.MemberListResponse },
  'Cluster/MemberAdd': { request: messages.MemberAddRequest, answer: Done },
  'Cluster/MemberRemove': { request: messages.MemberRemoveRequest, answer: Done },
  'Maintenance/Alarm': { request: messages.AlarmRequest, answer: messages.AlarmResponse },
  'Maintenance/Status': { request: Empty, answer: messages.StatusResponse },
  'Maintenance/Defragment': { request: Empty, answer: Done },
  'Watch/Watch': { request: messages.WatchRequest, answer: messages.WatchResponse },
  'Lease/LeaseKeepAlive': { request: LeaseId, answer: LeaseLeft },
} as const

type All = typeof METHODS

/** These go on, both ways, until somebody ends them. */
export type Stream = 'Watch/Watch' | 'Lease/LeaseKeepAlive'
/** These have one answer. */
export type Method = Exclude<keyof All, Stream>

export type RequestOf<M extends keyof All> = Sent<All[M]['request']>
export type AnswerOf<M extends keyof All> = Received<All[M]['answer']>

/** What gRPC must know of a method. */
interface Definition<M extends keyof All> {
  readonly path: string
  readonly encode: (request: RequestOf<M>) => Buffer
  readonly decode: (answer: Buffer) => AnswerOf<M>
}

/** Is told the revision that an answer's header names: the store has come that far. */
export type OnRevision = (revision: number) => void

export function definitionOf<M extends keyof All>(method: M, onRevision?: OnRevision): Definition<M> {
  const { request, answer } = METHODS[method] as { readonly request: Message<never>; readonly answer: Message<never> }
  return {
    path: `/etcdserverpb.${method}`,
    encode: (message) => request.encode(message as never),
    decode: (bytes) => {
      const decoded = answer.decode(bytes) as AnswerOf<M> & Received<typeof Done>
      onRevision?.(decoded.header.revision)
      return decoded
    },
  }
}
