// A machine's session: start here. It registers under a lease, keeps that alive, and registers anew when it was lost.
// registration.ts: one attempt to register; held-lease.ts: a lease by its holder's clock.
//
// A daemon that crashed finds its lease in the boot's memory and goes on with it: nothing that hangs on it is lost. Until
// the store has confirmed it, the session knows of no lease.

import type { FleetFact } from '../../history/event.ts'
import { Mailbox } from '../../runtime/mailbox.ts'
import { firstOf, now, type Program, receive, record, send } from '../../runtime/operation.ts'
import type { HeldLease, LeaseId } from '../../store/contract.ts'
import type { FleetConfig, FleetTuning } from '../config.ts'
import { BackOff } from './back-off.ts'
import { endLease, keepLease, type LeaseHolder } from './held-lease.ts'
import { register, withdraw } from './registration.ts'
import type { Session, SessionMemory } from './session.ts'

/** @param memory of this boot: what an earlier daemon of it left there */
export const openSession = (config: FleetConfig, memory: SessionMemory): Session => new LeaseSession(config, memory)

/**
 * After one lifetime of a lease a lost host has killed its units, and an engine gives it up. But only a machine that is registered
 * can lead: if the one that waits for the id is the last, nobody does.
 */
const LOST_FOR_LIFETIMES = 2

/**
 * What a lease is kept alive by. It is asked for when a third of this is over, and that has to be well before the fence closes: with a
 * long fence, when half of the time until then is.
 */
function lifetimeMs({ ttlSeconds, fenceMs }: FleetTuning): number {
  const ttlMs = 1000 * ttlSeconds
  return Math.min(ttlMs, 1.5 * (ttlMs - fenceMs))
}

class LeaseSession implements Session {
  /** The lease under which the machine is registered, once the store has confirmed it. */
  #held: HeldLease | undefined
  /** `validUntil` while no lease is held. */
  #validUntil = -Infinity
  readonly #config: FleetConfig
  readonly #memory: SessionMemory
  readonly #subscribers: { readonly mailbox: Mailbox<'changed'>; readonly marginMs: number }[] = []
  #mostMarginMs = 0
  readonly #left = new Mailbox<'left'>()
  readonly #backOff: BackOff
  readonly #holder: LeaseHolder = { lease: undefined }

  constructor(config: FleetConfig, memory: SessionMemory) {
    this.#config = config
    this.#memory = memory
    const ttlMs = 1000 * config.tuning.ttlSeconds
    this.#backOff = new BackOff(ttlMs / 30, ttlMs / 3)
  }

  get lease(): LeaseId | undefined {
    return this.#held?.id
  }

  get validUntil(): number {
    return this.#held ? this.#sureOf(this.#held) : this.#validUntil
  }

  /** The engine waits for the lifetime that was asked for. If the store granted a longer one, the rest does not count. */
  #surplusMs({ ttlMs }: HeldLease): number {
    return Math.max(0, ttlMs - 1000 * this.#config.tuning.ttlSeconds)
  }

  #sureOf(lease: HeldLease): number {
    return lease.validUntil() - this.#surplusMs(lease)
  }

  subscribe(mailbox = new Mailbox<'changed'>(), marginMs = 0): Mailbox<'changed'> {
    this.#subscribers.push({ mailbox, marginMs })
    this.#mostMarginMs = Math.max(this.#mostMarginMs, marginMs)
    return mailbox
  }

  *run(): Program<void> {
    yield* firstOf({ holds: this.#hold(), left: this.#untilLeft() })
    yield* receive(new Mailbox<never>())
  }

  *leave(): Program<void> {
    const { callTimeoutMs, machine } = this.#config
    const lease = this.#memory.lease ?? this.#holder.lease?.id
    yield* this.#forget()
    this.#validUntil = -Infinity
    yield* send(this.#left, 'left')
    const deadline = (yield* now()) + callTimeoutMs
    if (lease === undefined || (yield* endLease(lease, callTimeoutMs))) yield* withdraw(this.#config, deadline)
    yield* record<FleetFact>({ kind: 'fleet.left', machine })
  }

  *#untilLeft(): Program<void> {
    yield* receive(this.#left)
  }

  *#hold(): Program<never> {
    let remembered = this.#remembered()
    for (;;) {
      const lease = remembered ?? (yield* this.#register())
      const prolonged = (leftMs: number) => this.#holds(lease, leftMs - this.#surplusMs(lease))
      yield* keepLease(lease, this.#config.callTimeoutMs, prolonged, lifetimeMs(this.#config.tuning))
      remembered = undefined
      yield* this.#forget()
      yield* this.#backOff.wait()
    }
  }

  /** The lease of an earlier daemon of this boot. It counts for nothing until it has been kept alive once. */
  #remembered(): HeldLease | undefined {
    const id = this.#memory.lease
    return id === undefined
      ? undefined
      : { id, ttlMs: 1000 * this.#config.tuning.ttlSeconds, validUntil: () => -Infinity }
  }

  /** Tries until the machine is registered. Says once that another host has its place. */
  *#register(): Program<HeldLease> {
    const { machine, tuning } = this.#config
    let told: string | undefined
    let lost: { readonly as: number; readonly until: number } | undefined
    for (;;) {
      const givenUp = lost !== undefined && lost.until <= (yield* now()) ? lost.as : undefined
      const attempt = yield* register(this.#config, this.#holder, givenUp)
      if (attempt.kind === 'registered') {
        const { lease } = attempt
        this.#holder.lease = undefined
        this.#backOff.reset()
        yield* record<FleetFact>({ kind: 'fleet.joined', machine, session: lease.id })
        yield* this.#holds(lease, -Infinity)
        return lease
      }
      if (attempt.kind === 'taken' && attempt.other !== told) {
        told = attempt.other
        yield* record<FleetFact>({ kind: 'fleet.duplicate', machine, other: told })
      }
      if (attempt.kind === 'taken' && attempt.lostAs !== undefined && attempt.lostAs !== lost?.as) {
        lost = { as: attempt.lostAs, until: (yield* now()) + LOST_FOR_LIFETIMES * 1000 * tuning.ttlSeconds }
      }
      yield* this.#backOff.wait()
    }
  }

  /** @param leftMs how long the session would have held it still */
  *#holds(lease: HeldLease, leftMs: number): Program<void> {
    if (leftMs > this.#mostMarginMs) return // prolonged in good time: nobody has to know
    this.#memory.lease = lease.id
    this.#held = lease
    yield* this.#tell(leftMs)
  }

  /** There is no lease any more. The memory forgets it first: the boot's next daemon must not believe in it. */
  *#forget(): Program<void> {
    this.#memory.lease = undefined
    this.#validUntil = this.validUntil
    this.#held = undefined
    yield* this.#tell(-Infinity)
  }

  /** @param leftMs how long the same lease would have been valid still */
  *#tell(leftMs: number): Program<void> {
    for (const { mailbox, marginMs } of this.#subscribers) {
      if (leftMs <= marginMs && mailbox.messages.length === 0) yield* send(mailbox, 'changed')
    }
  }
}
