// One etcd member: what it keeps on its disk, what it holds in memory, and whether its process runs.

import { unknown } from '../../../runtime/operation.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import { NEW_STORE } from '../../../store/mvcc.ts'
import type { Network, Node } from '../network.ts'
import { Backend } from './backend.ts'
import type { StoreCall } from './call.ts'
import { Deadlines } from './deadlines.ts'
import { WatchList } from './watch-list.ts'

export type Health = 'up' | 'down' | 'paused'

export class Member {
  readonly name: string
  readonly index: number
  readonly node: Node
  health: Health = 'down'
  /** While it is down: its machine is gone, too, so connections are not refused, and clients wait until they time out. */
  silent = false

  // On disk.
  /** The last entry of the cluster's log that it holds. */
  match = 0
  /** The last entry that it has applied, and what it therefore sees. */
  applied = 0
  view = NEW_STORE
  readonly backend = new Backend()
  /** Its fsyncs do not return: it is paused, but still answers serializable reads. */
  stalled = false

  // In memory.
  /** Whom it takes for the leader. */
  #leader: Member | undefined
  /** Since when it has heard of no leader; Infinity: it hears one. */
  silentSince = Infinity
  /** How often its process was stopped. */
  pauses = 0
  /** Requests of clients that it has not answered. */
  readonly calls: Deadlines<StoreCall>
  /** Reads that may be answered once an entry is applied. */
  reads: { readonly index: number; readonly call: StoreCall }[] = []
  readonly watches: WatchList
  /** What arrived while it was paused, and the requests of clients among it. */
  #inbox: (() => void)[] = []
  #unread: StoreCall[] = []
  /** Has heard of a leader since its process started. Before that it serves no client. */
  isReady = false
  #callers: (() => void)[] = []

  // What the leader of the present term knows of it.
  /** Both are running and can exchange messages. */
  connected = false
  acknowledged = 0
  /** The last that was told of it: it runs, and does not hear the leader that the others have. */
  alone = false

  constructor(name: string, index: number, timers: VirtualTimers, network: Network, requestTimeoutMs: number) {
    this.watches = new WatchList(network)
    this.name = name
    this.index = index
    this.node = `etcd:${name}`
    this.calls = new Deadlines<StoreCall>(
      timers,
      requestTimeoutMs,
      (call) => call.answered,
      (call) => this.receive(() => call.respond(unknown('etcdserver: request timed out'))),
    )
  }

  get running(): boolean {
    return this.health === 'up'
  }

  /** Something arrives: handled at once, kept for later while paused, lost while down. */
  receive(handle: () => void): void {
    if (this.health === 'up') handle()
    else if (this.health === 'paused') this.#inbox.push(handle)
  }

  /** A client's request arrives. The time that the member gives itself for it begins when it handles it. */
  receiveCall(call: StoreCall, handle: () => void): void {
    const begin = (): void => {
      this.calls.add(call)
      handle()
    }
    const admitted = (): void => {
      if (this.isReady) begin()
      else
        this.#callers.push(() => {
          if (!call.settled) begin()
        })
    }
    if (this.health === 'paused' || !this.isReady) this.#unread.push(call)
    this.receive(admitted)
  }

  /** The member has heard of a leader: it now handles the requests that came since its process started. */
  becomeReady(): void {
    if (this.isReady) return
    this.isReady = true
    const callers = this.#callers
    this.#callers = []
    this.#unread = []
    for (const begin of callers) begin()
  }

  /** Handles, in order, what arrived during a pause. */
  catchUpInbox(): void {
    const inbox = this.#inbox
    this.#inbox = []
    if (this.isReady) this.#unread = []
    for (const handle of inbox) this.receive(handle)
  }

  follow(leader: Member): void {
    this.#leader = leader
    this.silentSince = Infinity
  }

  /** The member does not hear its leader any more, and notices one election time-out later. False: that was so before. */
  losesContact(now: number): boolean {
    if (this.silentSince !== Infinity) return false
    this.silentSince = now
    return true
  }

  forgetLeader(): void {
    this.#leader = undefined
  }

  /** The leader that it would forward a request to now. */
  knownLeader(now: number, electionMs: number): Member | undefined {
    return now - this.silentSince < electionMs ? this.#leader : undefined
  }

  loseDisk(): void {
    this.match = this.acknowledged = 0
    this.applied = 0
    this.view = NEW_STORE
  }

  /** Loses what was in memory. Returns the calls that its clients still wait for. */
  loseMemory(): readonly StoreCall[] {
    const lost = [...this.calls.open(), ...this.#unread]
    for (const call of lost) call.answered = true
    this.backend.reset()
    this.stalled = false
    this.#inbox = []
    this.#unread = []
    this.#callers = []
    this.isReady = false
    this.reads = []
    this.#leader = undefined
    this.connected = false
    return lost
  }
}
