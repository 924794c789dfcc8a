// Calls of a machine that end in `unknown` though its store, its servers and the way to them are sound: the connection is reset
// while a request or its answer is on its way, to a disk as to a server. Or they end in `fail`: whoever is asked has too much to
// do, or the disk is failing. Or they only take long. Both worlds put this between a machine's programs and their ports.

import type { MachineFact, MachineId } from '../history/event.ts'
import type { Host, Port, Reply } from '../runtime/host.ts'
import { fail, ok, type Outcome, unknown } from '../runtime/operation.ts'
import { FAILURES, type StoreEnvelope } from '../store/contract.ts'
import { ASKED, type Asked } from './asked.ts'
import type { Calls } from './control.ts'

export interface LostAnswers {
  readonly calls: Calls
  /** True: what is asked for is done, and its answer is lost. False: the request itself is. */
  readonly applied: boolean
  /** What is asked for is done so many milliseconds after its caller was told that nobody knows; absent: before. */
  readonly lateMs?: number | undefined
  /** Nothing is lost: the answer, or without `applied` the request, is held up for so many milliseconds. */
  readonly heldMs?: number | undefined
  /** When a call that is held up is given up, unless its caller has said so itself. In milliseconds. */
  readonly callTimeoutMs?: number | undefined
  /** What is not done is turned away, so its caller knows that. */
  readonly refused?: true | undefined
  /** Chance takes one in so many; absent: each. */
  readonly oneIn?: number | undefined
  /** How many at most; absent: all. */
  readonly count?: number | undefined
}

/** What a program is told of such a call. */
export const RESET = 'the connection was reset'

/** And of one that is turned away. */
export const REFUSED = FAILURES.overloaded

/** Of a write that its disk refuses. Unlike a full disk it refuses one to the slot table too. */
export const DISK_FAILS = 'input/output error'

/** And of one that was held up for longer than it could wait. */
export const HELD = 'it was held up'

/** How long a connection takes to be reset, in milliseconds. */
const RESET_MS = 1

/** What a world knows of a machine's losses. It outlives boots. */
export interface Losses {
  /** What is being lost now, and how many calls have been; undefined: nothing. */
  readonly inForce: () => { readonly how: LostAnswers; readonly lost: number } | undefined
  /** One more was lost. */
  readonly count: () => void
  /** An integer from 0 up to, but not including, `bound`. */
  readonly random: (bound: number) => number
  readonly record: (fact: MachineFact) => void
  readonly later: (ms: number, then: () => void) => void
}

/** The ports of a machine, whose answers may be lost. */
export function losingPorts(machine: MachineId, ports: Host['ports'], losses: Losses): Host['ports'] {
  const losing = { ...ports }
  for (const [name, asked] of Object.entries(ASKED)) {
    const port = ports[name]
    if (port) losing[name] = new LosingPort(machine, port, asked, losses).port
  }
  return losing
}

class LosingPort {
  readonly #machine: MachineId
  readonly #port: Port
  readonly #asked: (raw: unknown) => Asked | undefined
  readonly #losses: Losses

  constructor(machine: MachineId, port: Port, asked: (raw: unknown) => Asked | undefined, losses: Losses) {
    this.#machine = machine
    this.#port = port
    this.#asked = asked
    this.#losses = losses
  }

  readonly port: Port = (raw, reply) => {
    const how = this.#losses.inForce()?.how
    const lateMs = how?.applied === true ? how.lateMs : undefined
    if (isDelegation(raw)) this.#delegate(raw, reply)
    else if (how?.heldMs !== undefined && this.#takes(raw, how.applied)) this.#hold(raw, reply, how, how.heldMs)
    else if (how && this.#loses(raw, lateMs !== undefined, lateMs)) this.#reset(raw, reply, how)
    else this.#port(raw, lateMs === undefined ? new Deaf(reply, () => this.#loses(raw, true)) : reply)
  }

  /** Its caller waits, but no longer than for any call. A request that has left arrives, whatever becomes of who made it. */
  #hold(raw: unknown, reply: Reply, { applied, callTimeoutMs }: LostAnswers, heldMs: number): void {
    const { later } = this.#losses
    const { isProbe, withinMs = callTimeoutMs } = this.#asked(raw) ?? {}
    if (isProbe === true) return later(RESET_MS, () => reply.answer(unknown(HELD)))
    if (withinMs !== undefined) later(withinMs, () => reply.answer(unknown(HELD)))
    const answer = (value: unknown): void => reply.answer(value)
    if (applied) this.#port(raw, { open: true, answer: (value) => later(heldMs, () => answer(value)) })
    else later(heldMs, () => this.#port(raw, { open: true, answer }))
  }

  /** The request arrives after its caller was told that nobody knows, or never. */
  #reset(raw: unknown, reply: Reply, { applied, lateMs, refused }: LostAnswers): void {
    const { later } = this.#losses
    later(RESET_MS, () => reply.answer(refused ? this.#refusal(raw) : unknown(RESET)))
    if (applied && lateMs !== undefined) later(RESET_MS + lateMs, () => this.#port(raw, NOBODY))
  }

  #refusal(raw: unknown): Outcome<unknown> {
    const { calls, refusedWith: status } = this.#asked(raw) ?? {}
    return status === undefined ? fail(calls === 'disk' ? DISK_FAILS : REFUSED) : ok({ status })
  }

  /** Keep-alives that may be lost are sent one by one. */
  #delegate(raw: StoreEnvelope & { readonly request: { readonly dueAt: number } }, reply: Reply): void {
    if (this.#losses.inForce()?.how.calls === 'writes') reply.answer(ok(raw.request.dueAt))
    else this.#port(raw, reply)
  }

  /** Whether this call is lost now. */
  #loses(raw: unknown, applied: boolean, lateMs?: number): boolean {
    return this.#losses.inForce()?.how.heldMs === undefined && this.#takes(raw, applied, lateMs)
  }

  /** Whether the fault takes this call. */
  #takes(raw: unknown, applied: boolean, lateMs?: number): boolean {
    const { inForce, count, random, record } = this.#losses
    const now = inForce()
    if (now === undefined || now.how.applied !== applied) return false
    const asked = this.#asked(raw)
    if (asked?.calls !== now.how.calls) return false
    if (asked.isProbe === true) return true
    if (now.lost >= (now.how.count ?? Infinity) || random(now.how.oneIn ?? 1) !== 0) return false
    count()
    const { refused, heldMs } = now.how
    const how = {
      ...(refused && { refused }),
      ...(lateMs !== undefined && { lateMs }),
      ...(heldMs !== undefined && { heldMs }),
    }
    record({ kind: 'answer.lost', machine: this.#machine, call: asked.words, applied, ...how })
    return true
  }
}

/** Whoever asked has gone on. */
export const NOBODY: Reply = { open: true, answer: () => undefined }

/** Does not hear of what was done. That a thing did not happen, it hears. */
class Deaf implements Reply {
  readonly #reply: Reply
  readonly #isLost: () => boolean

  constructor(reply: Reply, isLost: () => boolean) {
    this.#reply = reply
    this.#isLost = isLost
  }

  answer(value: unknown): void {
    const lost = this.#reply.open && (value as Outcome<unknown> | undefined)?.kind === 'ok' && this.#isLost()
    this.#reply.answer(lost ? unknown(RESET) : value)
  }

  get open(): boolean {
    return this.#reply.open
  }
}

const isDelegation = (raw: unknown): raw is StoreEnvelope & { readonly request: { readonly dueAt: number } } =>
  (raw as Partial<StoreEnvelope>).request?.kind === 'lease-delegate'
