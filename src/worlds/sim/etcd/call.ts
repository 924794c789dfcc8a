// One request of a client, from the moment it leaves until its answer is there, or is not waited for any more. It has
// two ends that know nothing of each other: the client may have given up while the member still works on it.

import type { Reply } from '../../../runtime/host.ts'
import { type Outcome } from '../../../runtime/operation.ts'
import { FAILURES, type StoreRequest, type Txn } from '../../../store/contract.ts'
import type { Endpoints } from '../../../store/endpoints.ts'
import { isReadOnly } from '../../../store/txn.ts'
import type { Network, Node } from '../network.ts'
import type { Member } from './member.ts'

/** What etcd says of a read that was under way when its member heard of another leader. A write gets no answer then. */
export const LEADER_CHANGED = 'etcdserver: leader changed'

/** A client tries the next member after these. */
const TURNED_AWAY: readonly string[] = [FAILURES.unreachable, FAILURES.noLeader, LEADER_CHANGED]

const isSerializableRead = (operation: Txn['then'][number]): boolean =>
  operation.kind === 'range' && operation.serializable === true

/** Where a client is and how it chooses its member. */
export interface ClientEnd {
  readonly node: Node
  readonly endpoints: Endpoints
  readonly network: Network
}

export class StoreCall {
  readonly request: StoreRequest
  readonly client: ClientEnd
  readonly reply: Reply
  /** The member that was asked. It answers, whoever did the work. */
  readonly member: Member
  /** The client's end: it has its outcome. */
  settled = false
  /** The member's end: it has answered, or has forgotten the call in a crash. */
  answered = false
  /** How many of the next legs take no time: an event that covered several has taken it already (see `travel`). */
  #legsAhead = 0
  /** `waiting`: the member knows no leader yet. `sent`: handed to one. */
  stage: 'arriving' | 'waiting' | 'sent' = 'arriving'
  /** The term of the leader that it was handed to. */
  term = 0

  constructor(request: StoreRequest, client: ClientEnd, reply: Reply, member: Member) {
    this.request = request
    this.client = client
    this.reply = reply
    this.member = member
  }

  get isRead(): boolean {
    return this.request.kind === 'range' || (this.request.kind === 'txn' && isReadOnly(this.request))
  }

  /** Only the leader knows how long a lease has left, so the member asks again until a leader answers. */
  get isOfLease(): boolean {
    return this.request.kind === 'lease-keep-alive' || this.request.kind === 'lease-time-to-live'
  }

  /**
   * Whether the member that was asked answers from what it has applied, however old that is. That holds for a transaction of
   * serializable reads, too: etcd does not look at its compares (server/etcdserver/txn, IsTxnSerializable).
   */
  get isSerializable(): boolean {
    const { request } = this
    if (request.kind === 'range') return request.serializable === true
    if (request.kind !== 'txn') return false
    return request.then.every(isSerializableRead) && request.otherwise.every(isSerializableRead)
  }

  /** Whether the leader has to see it, whichever member was asked. */
  get isForLeader(): boolean {
    const { request } = this
    if (this.isSerializable) return false
    return request.kind !== 'watch' && request.kind !== 'cancel-watch' && request.kind !== 'progress'
  }

  /**
   * Takes a message about it to the next node.
   * @param legs how many legs one event covers: the nodes in between may do no more than pass the message on
   */
  travel(from: Node, to: Node, arrive: () => void, legs = 1): void {
    const { network } = this.client
    if (this.#legsAhead > 0) {
      this.#legsAhead--
      network.pass(from, to, arrive)
      return
    }
    if (network.isSlow) legs = 1 // each has a delay of its own
    const arrived = (): void => {
      this.#legsAhead = legs - 1
      arrive()
    }
    network.send(from, to, legs === 1 ? arrive : arrived, legs)
  }

  /** The member answers. */
  respond(outcome: Outcome<unknown>): void {
    if (this.member.backend.locked) {
      this.member.backend.later(() => this.respond(outcome))
      return
    }
    if (this.answered) return
    this.answered = true
    this.travel(this.member.node, this.client.node, () => this.settle(outcome))
  }

  /** The client has an outcome; whatever comes later is dropped. */
  settle(outcome: Outcome<unknown>): void {
    if (this.settled) return
    this.settled = true
    if (outcome.kind === 'unknown' || (outcome.kind === 'fail' && TURNED_AWAY.includes(outcome.reason))) {
      this.client.endpoints.failed(this.member.name)
    }
    this.reply.answer(outcome)
  }
}
