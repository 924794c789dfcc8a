// The leases' clocks. Only the leader keeps them: it proposes to revoke what has run out, and a new leader starts every
// lease at its full time again and an election time-out more, because it cannot know of the last keep-alives.

import { type Outcome, fail, ok } from '../../../runtime/operation.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import { FAILURES, type LeaseAnswer, type LeaseId, type LeaseStatus } from '../../../store/contract.ts'
import { leastTtlSeconds } from '../../../store/least-lease.ts'
import { DeadlinesByDelay } from './deadlines.ts'
import type { LeaseClocks } from './races.ts'

interface LeaseClock {
  readonly lease: LeaseId
  readonly ttlSeconds: number
  expiresAt: number
  /** The leader of this term has proposed to revoke it. */
  revoking: boolean
  /** Who is told when it is revoked. */
  waiting: (() => void)[]
  keeper: Keeper | undefined
}

/** Keeps a lease alive without sending keep-alives: see delegated-leases.ts. */
interface Keeper {
  /** When the lease would expire after the keep-alives that were due by now, in milliseconds since the run began. */
  readonly validUntil: () => number
  /** The lease is gone. */
  readonly revoked: () => void
}

/** When a lease expires, as reckoned when its clock was started; void if the clock was started again since. */
interface Expiry {
  readonly clock: LeaseClock
  readonly at: number
}

export class Leases {
  readonly #timers: VirtualTimers
  readonly #electionMs: number
  readonly #leastTtlSeconds: number
  /** Proposes to revoke; false: there is no leader that could. */
  readonly #revoke: (lease: LeaseId) => boolean
  readonly #clocks = new Map<LeaseId, LeaseClock>()
  readonly #expiries: DeadlinesByDelay<Expiry>
  #granted = 0

  /** @param electionMs etcd grants no less than one and a half election time-outs, in whole seconds */
  constructor(timers: VirtualTimers, electionMs: number, revoke: (lease: LeaseId) => boolean) {
    this.#timers = timers
    this.#electionMs = electionMs
    this.#leastTtlSeconds = leastTtlSeconds(electionMs)
    this.#revoke = revoke
    this.#expiries = new DeadlinesByDelay(
      timers,
      ({ clock, at }) => clock.expiresAt !== at || clock.keeper !== undefined || !this.#counts(clock),
      ({ clock }) => this.#check(clock),
    )
  }

  nextId(): LeaseId {
    return String(++this.#granted)
  }

  /** Starts the clock of a lease whose grant is committed; returns the time that it got. */
  granted(lease: LeaseId, askedSeconds: number): number {
    const ttlSeconds = Math.max(askedSeconds, this.#leastTtlSeconds)
    const clock: LeaseClock = { lease, ttlSeconds, expiresAt: 0, revoking: false, waiting: [], keeper: undefined }
    this.#clocks.set(lease, clock)
    this.#restart(clock)
    return ttlSeconds
  }

  revoked(lease: LeaseId): void {
    const clock = this.#clocks.get(lease)
    this.#clocks.delete(lease)
    clock?.keeper?.revoked()
    for (const tell of clock?.waiting ?? []) tell()
  }

  /** False: there is no such lease, or somebody keeps it already. */
  delegate(lease: LeaseId, keeper: Keeper): boolean {
    const clock = this.#alive(lease)
    if (!clock || clock.keeper) return false
    clock.keeper = keeper
    return true
  }

  /** The keeper gives the lease back: it now expires at `validUntil`, unless its holder sends keep-alives. */
  giveBack(lease: LeaseId, validUntil: number): void {
    const clock = this.#clocks.get(lease)
    if (!clock) return
    clock.keeper = undefined
    clock.expiresAt = Math.max(clock.expiresAt, validUntil)
    this.#timers.callAt(clock.expiresAt, () => this.#check(clock))
  }

  /**
   * @param revoked called once a lease that has expired is revoked. Until then there is no answer, since the revocation may be
   * lost with the leader
   */
  keepAlive(lease: LeaseId, revoked: () => void): Outcome<LeaseAnswer> | undefined {
    const clock = this.#clocks.get(lease)
    if (!clock) return fail(FAILURES.leaseNotFound)
    if (expiryOf(clock) <= this.#timers.now()) {
      clock.waiting.push(revoked)
      return undefined
    }
    this.#restart(clock)
    return ok({ lease, ttlSeconds: clock.ttlSeconds })
  }

  status(lease: LeaseId, keys: readonly string[]): Outcome<LeaseStatus> {
    const clock = this.#alive(lease)
    if (!clock) return ok({ lease, ttlSeconds: -1, grantedTtlSeconds: 0, keys: [] })
    const ttlSeconds = Math.floor((expiryOf(clock) - this.#timers.now()) / 1000)
    return ok({ lease, ttlSeconds, grantedTtlSeconds: clock.ttlSeconds, keys })
  }

  /** As the present leader's clocks have it. */
  clocks(): LeaseClocks {
    const now = [...this.#clocks.values()]
    return new Map(now.map((clock) => [clock.lease, { expiresAt: expiryOf(clock), ttlSeconds: clock.ttlSeconds }]))
  }

  /** A new leader has begun its term. */
  promote(): void {
    for (const clock of this.#clocks.values()) {
      clock.revoking = false
      clock.waiting = []
      this.#restart(clock, this.#electionMs)
    }
  }

  /** The leader runs again after a pause: what ran out meanwhile is revoked now. */
  resume(): void {
    for (const clock of this.#clocks.values()) this.#check(clock)
  }

  #alive(lease: LeaseId): LeaseClock | undefined {
    const clock = this.#clocks.get(lease)
    return clock && expiryOf(clock) > this.#timers.now() ? clock : undefined
  }

  #counts(clock: LeaseClock): boolean {
    return this.#clocks.get(clock.lease) === clock
  }

  #restart(clock: LeaseClock, moreMs = 0): void {
    const delayMs = clock.ttlSeconds * 1000 + moreMs
    clock.expiresAt = this.#timers.now() + delayMs
    this.#expiries.add({ clock, at: clock.expiresAt }, delayMs)
  }

  #check(clock: LeaseClock): void {
    if (clock.revoking || !this.#counts(clock) || expiryOf(clock) > this.#timers.now()) return
    clock.revoking = this.#revoke(clock.lease)
  }
}

const expiryOf = ({ expiresAt, keeper }: LeaseClock): number =>
  keeper === undefined ? expiresAt : Math.max(expiresAt, keeper.validUntil())
