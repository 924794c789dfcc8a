// Records which members are up, which one leads, and whether there is a quorum. It polls each member five times a second, and at
// once when the state of a machine changes or its boot is good.

import type { MachineId, StoreFact } from '../../../history/event.ts'
import { majorityOf } from '../../../machine/topology.ts'
import { electedBy, NO_LEADER, type Status } from './leader.ts'
import type { StatusLine } from './status-line.ts'

export interface WatchedMember {
  readonly machine: MachineId
  readonly line: StatusLine
  /** Its state according to its machine. */
  readonly expected: () => 'runs' | 'paused' | 'down'
}

type MemberHealth = Extract<StoreFact, { readonly kind: 'store.member' }>['health']

const EVERY_MS = 200

export class HealthWatch implements AsyncDisposable {
  readonly #members: readonly WatchedMember[]
  readonly #say: (fact: StoreFact) => void
  readonly #names = new Map<string, MachineId>()
  readonly #health = new Map<MachineId, MemberHealth>()
  /** Those that run, and know no leader while the others have one. */
  readonly #alone = new Set<MachineId>()
  readonly #stopped = new AbortController()
  readonly #polling: Promise<void>
  #leader: MachineId | null = null
  #term = 0
  #hasQuorum = false
  #wake: () => void = () => {}
  /** Ends with the poll that begins next. */
  #nextPoll = Promise.withResolvers<void>()
  #looked = Promise.resolve()

  constructor(members: readonly WatchedMember[], say: (fact: StoreFact) => void) {
    this.#members = members
    this.#say = say
    for (const { machine } of members) this.#health.set(machine, 'down')
    this.#polling = members.length === 0 ? Promise.resolve() : this.#poll()
  }

  /** Polls at once, since the state of a machine has changed. */
  checkNow(): void {
    this.#wake()
  }

  /**
   * The boot of this machine is good. Its member may have begun to serve since the last poll, and may be gone by the next:
   * the history would then say that it never served. So it is looked at now, and `looked` tells when.
   */
  bootIsGood(machine: MachineId): void {
    const health = this.#health.get(machine)
    const isSeenToServe = health === 'up' && !this.#alone.has(machine) && this.#leader !== null
    if (health === undefined || isSeenToServe) return
    this.#looked = this.#nextPoll.promise
    this.#wake()
  }

  /** To be waited for by whoever takes a member away. Mostly it has ended already; it takes two polls at most. */
  get looked(): Promise<void> {
    return this.#looked
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopped.abort()
    this.#wake()
    await this.#polling
    this.#nextPoll.resolve()
    for (const { line } of this.#members) line.hangUp()
  }

  async #poll(): Promise<void> {
    while (!this.#stopped.signal.aborted) {
      const woken = new Promise<void>((resolve) => (this.#wake = resolve))
      const polled = this.#nextPoll.resolve
      this.#nextPoll = Promise.withResolvers()
      const statuses = await Promise.all(this.#members.map((member) => this.#ask(member)))
      polled() // who waits for it goes on only after what follows is recorded
      if (this.#stopped.signal.aborted) return
      this.#judge(statuses.filter((status) => status !== undefined))
      let timer: NodeJS.Timeout | undefined
      const due = new Promise<void>((resolve) => (timer = setTimeout(resolve, EVERY_MS)))
      await Promise.race([due, woken])
      clearTimeout(timer)
    }
  }

  async #ask(member: WatchedMember): Promise<Status | undefined> {
    const { machine, line } = member
    if (member.expected() !== 'runs') {
      this.#setHealth(machine, member.expected() === 'paused' ? 'paused' : 'down')
      line.hangUp()
      return undefined
    }
    try {
      const status = await line.ask(this.#stopped.signal)
      this.#names.set(status.id, machine)
      // It may have been stopped since it answered; the next poll will show that.
      if (member.expected() === 'runs') this.#setHealth(machine, 'up')
      return status
    } catch {
      line.hangUp()
      const expected = member.expected()
      // A member that answers slowly is not down. One that has never answered is recorded as down already.
      if (expected !== 'runs') this.#setHealth(machine, expected)
      return undefined
    }
  }

  #judge(statuses: readonly Status[]): void {
    const majority = majorityOf(this.#members.length)
    const has = [...this.#health.values()].filter((health) => health === 'up').length >= majority
    if (has !== this.#hasQuorum) {
      this.#hasQuorum = has
      this.#say({ kind: 'store.quorum', has })
    }
    const elected = electedBy(statuses, majority)
    const leader = elected && this.#names.get(elected.id)
    if (elected && leader !== undefined && this.#health.get(leader) === 'up') {
      this.#setLeader(leader, elected.term)
      for (const { id, leader: followed } of statuses) this.#setAlone(this.#names.get(id), followed === NO_LEADER)
    } else if (this.#leader && this.#lost(statuses, this.#leader)) this.#setLeader(null, this.#term)
  }

  /** Whether the leader is really lost: a slow answer alone does not prove that. */
  #lost(statuses: readonly Status[], leader: MachineId): boolean {
    const up = this.#health.get(leader) === 'up'
    return !up || !this.#hasQuorum || statuses.some((status) => status.leader === NO_LEADER)
  }

  #setLeader(leader: MachineId | null, term: number): void {
    if (leader === this.#leader && term === this.#term) return
    this.#leader = leader
    this.#term = term
    this.#say({ kind: 'store.leader', leader, term })
  }

  #setHealth(machine: MachineId, health: MemberHealth): void {
    if (this.#health.get(machine) === health || this.#stopped.signal.aborted) return
    this.#health.set(machine, health)
    this.#alone.delete(machine)
    this.#say({ kind: 'store.member', machine, health })
  }

  #setAlone(machine: MachineId | undefined, alone: boolean): void {
    if (machine === undefined || this.#health.get(machine) !== 'up' || this.#alone.has(machine) === alone) return
    if (alone) this.#alone.add(machine)
    else this.#alone.delete(machine)
    this.#say({ kind: 'store.member', machine, health: 'up', ...(alone && { alone }) })
  }
}
