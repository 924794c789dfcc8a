// The log that the members share: a leader proposes entries, the followers take them in, what a majority holds is
// committed, and each member applies it when it hears so. Raft, told by its outcome: there are no heartbeats and no log
// per member, only one log and, for each member, how much of it that member holds. Whoever becomes leader decides what
// the log is from there on; what others held beyond that is lost, and was never committed.
//
// Reads go through the leader too (ReadIndex): it notes what is committed and confirms by a round to a majority that it
// still leads, and the member that was asked answers when it has applied that much.

import type { RangeAnswer, TxnAnswer } from '../../../store/contract.ts'
import type { Outcome } from '../../../runtime/operation.ts'
import { Mvcc } from '../../../store/mvcc.ts'
import type { Network } from '../network.ts'
import type { StoreCall } from './call.ts'
import { type Command, type Entry, execute } from './command.ts'
import type { Leases } from './leases.ts'
import { Looks } from './looks.ts'
import type { Member } from './member.ts'
import type { ClusterObserver } from './observer.ts'
import { Quota } from './quota.ts'
import { newsOf } from './watch-messages.ts'

/** A read whose leader has yet to confirm that it leads. */
interface Confirmation {
  readonly call: StoreCall
  readonly index: number
}

export class Replication {
  readonly mvcc = new Mvcc()
  readonly looks = new Looks(this.mvcc)
  readonly quota = new Quota()
  leader: Member | undefined
  term = 0
  readonly #members: readonly Member[]
  readonly #network: Network
  readonly #observer: ClusterObserver
  readonly #leases: Leases
  readonly #majority: number
  /** The entry with index i is at i - 1 - #dropped. */
  readonly #log: Entry[] = []
  /** How many entries were removed from the log's beginning, since every member had applied them. */
  #dropped = 0
  /** The view of a member that has applied the removed entries, and no others. */
  #snapshot = this.mvcc.view
  #committed = 0
  readonly #confirmations = new Set<Confirmation>()

  constructor(members: readonly Member[], network: Network, leases: Leases, observer: ClusterObserver) {
    this.#members = members
    this.#network = network
    this.#leases = leases
    this.#observer = observer
    this.#majority = (members.length >> 1) + 1
  }

  /** A member wins an election: the log is what it holds. */
  begin(leader: Member): void {
    this.end()
    this.term++
    this.leader = leader
    this.#log.length = leader.match - this.#dropped
    for (const member of this.#members) {
      member.match = Math.min(member.match, leader.match)
      member.connected = false
      member.acknowledged = 0
    }
    leader.follow(leader)
    this.propose({ kind: 'new-term' }, undefined)
  }

  /** The leader leads no more: it crashed, stepped down, or another one was elected. */
  end(): void {
    this.leader?.forgetLeader()
    this.leader = undefined
    this.#confirmations.clear()
  }

  /** The leader appends an entry and sends it to whom it can reach. */
  propose(command: Command, call: StoreCall | undefined): void {
    const { leader } = this
    if (!leader) return
    this.#log.push({ command, call, result: undefined })
    leader.match = leader.acknowledged = this.#dropped + this.#log.length
    for (const member of this.#members) if (member.connected) this.#append(leader, member)
    this.#advance(leader)
  }

  /** Brings a member up to date that the leader can reach (again). `arrived` is called there. */
  bringUpToDate(member: Member, arrived: () => void): void {
    const { leader, term } = this
    if (!leader) return
    const { match } = leader
    const committed = this.#committed
    const greeted = (): void => {
      if (term !== this.term) return
      this.#stored(leader, member, match)
      if (leader !== this.leader) return
      member.follow(leader)
      this.#apply(member, committed)
      arrived()
    }
    this.#network.send(leader.node, member.node, () => member.receive(greeted))
    for (const confirmation of this.#confirmations) this.#confirm(leader, confirmation)
  }

  /** It has yet to apply what is committed. */
  isBehind(member: Member): boolean {
    return member.applied < this.#committed
  }

  /** A linearizable read that has arrived at the leader. */
  read(call: StoreCall): void {
    const { leader } = this
    if (!leader || call.answered) return
    const confirmation: Confirmation = { call, index: this.#committed }
    if (this.#majority === 1) {
      this.#confirmed(leader, confirmation)
      return
    }
    this.#confirmations.add(confirmation)
    this.#confirm(leader, confirmation)
  }

  #append(leader: Member, member: Member): void {
    const { term } = this
    const { match } = leader
    const taken = (): void => {
      if (term === this.term) this.#stored(leader, member, match)
    }
    this.#network.send(leader.node, member.node, () => member.receive(taken))
  }

  /** A follower stores entries and says so. */
  #stored(leader: Member, member: Member, index: number): void {
    const { term } = this
    if (index > member.match) member.match = index
    const acknowledged = (): void => {
      if (term !== this.term || leader !== this.leader || index <= member.acknowledged) return
      if (index > member.match) return // it has lost its disk since
      member.acknowledged = index
      if (index > this.#committed) this.#advance(leader)
    }
    this.#network.send(member.node, leader.node, () => leader.receive(acknowledged))
  }

  /**
   * Commits what a majority holds. All messages of a term carry at least its first entry, so an older term's entries
   * are never counted by themselves (Raft, 5.4.2).
   */
  #advance(leader: Member): void {
    let index = 0
    for (const { acknowledged } of this.#members) {
      if (acknowledged <= index) continue
      let holders = 0
      for (const member of this.#members) if (member.acknowledged >= acknowledged) holders++
      if (holders >= this.#majority) index = acknowledged
    }
    if (index <= this.#committed) return
    while (this.#committed < index) this.#commit()
    this.#apply(leader, index)
    for (const member of this.#members) if (member.connected) this.#announce(leader, member, index)
    this.#dropApplied()
  }

  #commit(): void {
    const entry = this.#entry(++this.#committed)
    const before = this.mvcc.revision
    const outcome = this.quota.refusal(entry.command) ?? execute(entry.command, this.mvcc, this.#leases)
    entry.result = { outcome, view: this.mvcc.view }
    const { revision } = this.mvcc
    if (revision > before) {
      this.#observer.committed(revision, this.mvcc.eventsAt(revision), entry.call?.client.node)
    }
  }

  #announce(leader: Member, member: Member, index: number): void {
    const { term } = this
    const announced = (): void => {
      if (term !== this.term) return
      if (index > member.match) member.match = index
      this.#apply(member, index)
    }
    this.#network.send(leader.node, member.node, () => member.receive(announced))
  }

  /** A member applies committed entries: it answers the calls made at it, and tells its watches. */
  #apply(member: Member, index: number): void {
    if (member.backend.locked) {
      member.backend.later(() => this.#apply(member, index))
      return
    }
    if (member.applied < this.#dropped) {
      member.applied = this.#dropped
      member.view = this.#snapshot
    }
    while (member.applied < index) {
      const { call, result } = this.#entry(++member.applied)
      if (!result) throw new Error(`entry ${member.applied} is applied before it is committed`)
      const isNew = result.view.revision > member.view.revision
      member.view = result.view
      if (isNew && !member.watches.isEmpty) member.watches.tell(newsOf(this.mvcc, result.view.revision))
      if (call?.member === member) call.respond(result.outcome)
    }
    if (member.reads.length === 0) return
    const ready = member.reads.filter((read) => read.index <= member.applied)
    member.reads = member.reads.filter((read) => read.index > member.applied)
    for (const { call } of ready) this.#answerRead(call)
  }

  /**
   * A round to a majority, told by its outcome: one event. Where the majority is lost by then the read stays open, and the
   * leader asks again when it reaches somebody anew.
   */
  #confirm(leader: Member, read: Confirmation): void {
    const others = this.#members.filter(({ connected }) => connected).map(({ node }) => node)
    if (others.length < this.#majority - 1) return
    const heard = (): void => {
      if (!this.#confirmations.has(read) || this.#reached() < this.#majority - 1) return
      this.#confirmations.delete(read)
      this.#confirmed(leader, read)
    }
    this.#network.exchange(leader.node, others, this.#majority - 1, () => leader.receive(heard))
  }

  /** How many others the leader can exchange messages with. */
  #reached(): number {
    let others = 0
    for (const member of this.#members) if (member.connected) others++
    return others
  }

  #confirmed(leader: Member, { call, index }: Confirmation): void {
    const { member } = call
    const settled = (): void => {
      if (member.applied >= index) this.#answerRead(call)
      else member.reads.push({ index, call })
    }
    if (member === leader) settled()
    else call.travel(leader.node, member.node, () => member.receive(settled), 2)
  }

  #answerRead(call: StoreCall): void {
    if (!call.answered) call.respond(this.readAt(call.member, call.request))
  }

  /** Answers a read from what a member has applied. */
  readAt(member: Member, request: StoreCall['request']): Outcome<RangeAnswer | TxnAnswer> {
    if (request.kind === 'range') return this.mvcc.range(request, member.view)
    if (request.kind === 'txn') return this.mvcc.readTxn(request, member.view)
    throw new Error(`a ${request.kind} is no read`)
  }

  #entry(index: number): Entry {
    return this.#log[index - 1 - this.#dropped] as Entry
  }

  #dropApplied(): void {
    if (this.#log.length < 2000) return
    let low = this.#committed
    for (const { applied } of this.#members) low = Math.min(low, applied)
    if (low - this.#dropped < 1000) return
    this.#snapshot = this.#entry(low).result?.view ?? this.#snapshot
    this.#log.splice(0, low - this.#dropped)
    this.#dropped = low
  }
}
