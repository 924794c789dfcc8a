// The simulated etcd cluster: start here. It puts the parts together and is told by the world what happens to members
// and links. There are no heartbeats: while nothing is asked and nothing changes, there are no events.
//
//   client.ts    the port of a host, time-outs        server.ts       a member handles a request
//   call.ts      one request, both ends                replication.ts  the log, commit, apply, linearizable reads
//   election.ts  who leads                             leases.ts       the clocks of leases
//   watches.ts, news-line.ts   streams of events       command.ts      what an entry of the log does
//   delegated-leases.ts   leases that ports keep alive          races.ts        what is a matter of who is quicker
//   looks.ts, watch-looks.ts   when idle programs look again    observer.ts     what the world is told
//   maintenance.ts  what operators do to members; begin there for quota.ts, backend.ts, replacements.ts

import type { Port } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { unknown } from '../../../runtime/operation.ts'
import type { RandomStream } from '../../../runtime/random.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import type { Endpoints } from '../../../store/endpoints.ts'
import type { Network, Node } from '../network.ts'
import type { StoreCall } from './call.ts'
import { clientPort, timeoutsOfCalls } from './client.ts'
import { DelegatedLeases } from './delegated-leases.ts'
import type { DeadlinesByDelay } from './deadlines.ts'
import { Election } from './election.ts'
import { Leases } from './leases.ts'
import { Maintenance } from './maintenance.ts'
import { type Health, Member } from './member.ts'
import { type ClusterObserver, type Standing, tellChanges } from './observer.ts'
import { Races } from './races.ts'
import { Replication } from './replication.ts'
import { Server } from './server.ts'
import { WatchLooks } from './watch-looks.ts'
import { Watches } from './watches.ts'

export interface ClusterTuning {
  /** For real members only: the simulation has no heartbeats, and tells followers of each commit by a separate message. */
  readonly heartbeatMs: number
  readonly electionMs: number
  /** How long a member works on a request; by default etcd's own rule. */
  readonly requestTimeoutMs?: number
}

export interface ClusterOptions {
  readonly kernel: Kernel
  readonly timers: VirtualTimers
  readonly network: Network
  /** Draws for elections alone. */
  readonly random: RandomStream
  /** Draws for everything else. */
  readonly races: RandomStream
  /** The names of the members' machines. */
  readonly members: readonly string[]
  readonly tuning: ClusterTuning
  readonly observer: ClusterObserver
}

/**
 * In election time-outs: after one a member notices that it hears no leader, and after three more it ends its watches
 * (etcd, api/v3rpc/interceptor.go, monitorLeader).
 */
const LEADERLESS_FOR = 4

export class SimCluster {
  readonly maintenance: Maintenance
  readonly #timers: VirtualTimers
  readonly #network: Network
  readonly #observer: ClusterObserver
  readonly #electionMs: number
  readonly #members: readonly Member[]
  readonly #races: Races
  readonly #replication: Replication
  readonly #election: Election
  readonly #leases: Leases
  readonly delegated: DelegatedLeases
  readonly #watches: Watches
  readonly #watchLooks: WatchLooks
  readonly #server: Server
  readonly #timeouts: DeadlinesByDelay<StoreCall>
  #told: Standing

  constructor({ kernel, timers, network, random, races, members, tuning, observer }: ClusterOptions) {
    const { electionMs, requestTimeoutMs = 5000 + 2 * electionMs } = tuning
    this.#timers = timers
    this.#network = network
    this.#observer = observer
    this.#electionMs = electionMs
    this.#members = members.map((name, index) => new Member(name, index, timers, network, requestTimeoutMs))
    this.#leases = new Leases(timers, electionMs, (lease) => {
      const { leader } = this.#replication
      if (!leader?.running) return false
      this.#replication.propose({ kind: 'lease-revoke', lease }, undefined)
      return true
    })
    this.delegated = new DelegatedLeases(timers, this.#leases)
    this.#races = new Races(races)
    this.#replication = new Replication(this.#members, network, this.#leases, observer)
    this.#election = new Election(this.#members, network, timers, random, this.#replication, electionMs, () =>
      this.topologyChanged(),
    )
    this.#watches = new Watches(kernel, timers, network, this.#races)
    this.#watchLooks = new WatchLooks(timers, this.#watches)
    this.#server = new Server(
      timers,
      network,
      this.#replication,
      this.#election,
      this.#leases,
      this.#watches,
      this.#races,
      electionMs,
    )
    this.maintenance = new Maintenance(timers, this.#replication, (name) => this.#member(name), this)
    this.#timeouts = timeoutsOfCalls(timers)
    this.#told = { leader: undefined, term: 0, quorum: false }
  }

  /** Starts a member's process on the disk that it had. */
  start(name: string): void {
    const member = this.#member(name)
    if (member.health !== 'down') return
    this.#watches.memberStarted(member)
    this.#setHealth(member, 'up')
  }

  /**
   * Ends a member's process; its disk stays. `silent`: its machine is gone with it, so that clients hear nothing, not
   * even a refusal. A machine that loses its power later, or has it again, says so by calling this once more.
   */
  crash(name: string, how: { readonly silent: boolean }): void {
    const member = this.#member(name)
    member.silent = how.silent
    if (member.health === 'down') return
    const lost = member.loseMemory()
    this.#races.memberResumed(member, false, this.#timers.now())
    this.#watches.memberDied(member, how.silent)
    if (this.#replication.leader === member) this.#replication.end()
    if (!how.silent) {
      for (const call of lost) {
        this.#network.send(member.node, call.client.node, () => call.settle(unknown('connection lost')))
      }
    }
    this.#setHealth(member, 'down')
  }

  /** Ends a member's process in good order: a leader has another take over first. */
  stop(name: string): void {
    const ends = (): void => this.crash(name, { silent: false })
    if (this.#election.serving() === this.#member(name)) this.#election.handOver(ends)
    else ends()
  }

  /** The process stands still; what arrives is kept. */
  pause(name: string): void {
    const member = this.#member(name)
    if (member.health !== 'up') return
    member.pauses++
    if (this.#replication.leader === member) this.#races.leaderPaused(member, this.#leases.clocks())
    this.#watches.memberPaused(member)
    this.#setHealth(member, 'paused')
  }

  resume(name: string): void {
    const member = this.#member(name)
    if (member.health !== 'paused') return
    this.#setHealth(member, 'up')
    const leads = this.#replication.leader === member
    for (const lease of this.#races.memberResumed(member, !leads, this.#timers.now())) {
      this.#server.passOn({ kind: 'lease-revoke', lease }, member)
    }
    member.catchUpInbox()
    if (leads) this.#leases.resume()
  }

  /** To be called after every cut and mend of a link: nothing is looked at in between. */
  topologyChanged(): void {
    this.#watches.topologyChanged()
    this.#watchLooks.review()
    this.#election.review()
    this.#connect()
    this.#tell()
    this.delegated.review(this.#isFaultFree())
  }

  /** A client's machine stands still. */
  clientFrozen(node: Node): void {
    this.delegated.takeBack(node)
    this.#watches.clientFrozen(node)
  }

  /** A client's machine has stopped: nobody listens to its watches any more. */
  forgetClient(node: Node): void {
    this.#watches.forgetClient(node)
  }

  health(name: string): Health {
    return this.#member(name).health
  }

  /** The leader that can commit now. */
  leader(): string | undefined {
    return this.#election.serving()?.name
  }

  term(): number {
    return this.#replication.term
  }

  hasQuorum(): boolean {
    return this.#election.hasQuorum()
  }

  /** The revision that is committed. */
  revision(): number {
    return this.#replication.mvcc.revision
  }

  /** The revision that a member has applied. */
  appliedRevision(name: string): number {
    return this.#member(name).view.revision
  }

  /** A client's port; it may be used by many tasks at once. */
  client(node: Node, endpoints: Endpoints, defaultWithinMs: number): Port {
    return clientPort({
      end: { node, endpoints, network: this.#network },
      timeouts: this.#timeouts,
      defaultWithinMs,
      server: this.#server,
      watches: this.#watches,
      delegated: this.delegated,
      looks: (request) => this.#replication.looks.nextAt(request, this.#timers),
      watchLooks: this.#watchLooks,
      find: (name) => this.#members.find((member) => member.name === name),
    })
  }

  /** There is no fault: every request succeeds, whichever member is asked. */
  #isFaultFree(): boolean {
    const { leader } = this.#replication
    return (
      this.#network.isWhole &&
      leader !== undefined &&
      this.#members.every(
        (member) => member.running && !member.backend.locked && (member === leader || member.connected),
      )
    )
  }

  #member(name: string): Member {
    const member = this.#members.find((candidate) => candidate.name === name)
    if (!member) throw new Error(`the cluster has no member "${name}"`)
    return member
  }

  #setHealth(member: Member, health: Health): void {
    member.health = health
    member.alone = false
    this.#observer.memberChanged(member.name, health, false)
    this.topologyChanged()
  }

  /** Finds out whom the leader reaches, and brings those up to date that it did not reach before. */
  #connect(): void {
    const { leader } = this.#replication
    for (const member of this.#members) {
      if (member === leader) continue
      const before = member.connected
      member.connected = leader !== undefined && this.#election.canHear(leader, member)
      if (!member.connected) this.#fallSilent(member)
      else if (!before) this.#replication.bringUpToDate(member, () => this.#greeted(member))
    }
  }

  /** A member has word from the leader. That may be the last: the leader may have gone while it was on its way. */
  #greeted(member: Member): void {
    if (!member.connected) this.#fallSilent(member)
    this.#server.retry(member)
  }

  /** A member hears no leader from now on. Its watches end after a while, unless it hears of one before. */
  #fallSilent(member: Member): void {
    if (member.stalled || !member.losesContact(this.#timers.now())) return
    const since = member.silentSince
    const review = (): void => {
      if (member.silentSince === since) this.#watches.memberLeaderless(member)
    }
    this.#timers.callAt(since + LEADERLESS_FOR * this.#electionMs, () => member.receive(review))
  }

  #tell(): void {
    const before = this.#told
    const leader = this.#election.serving()
    const { term } = this.#replication
    this.#told = { leader, term, quorum: this.#election.hasQuorum() }
    if (!tellChanges(this.#observer, this.#members, before, this.#told) || !leader) return
    if (term !== before.term) this.#leases.promote()
    this.maintenance.replacements.retry()
    this.#server.retry(leader)
  }
}
