// The store's port on real etcd members. Start here: which member is asked, how long, and what happens to a member that
// does not answer. `outcome.ts` decides what an error means, `perform.ts` and `watch.ts` talk to the member.

import type { Port, Reply } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import { fail, ok } from '../../../runtime/operation.ts'
import {
  FAILURES,
  type CallOptions,
  type StoreEnvelope,
  type Watch,
  type WatchId,
  type WatchMessage,
} from '../../../store/contract.ts'
import type { Endpoints } from '../../../store/endpoints.ts'
import type { EtcdAccess } from './access.ts'
import { DelayLine } from './delay-line.ts'
import { MemberChannel } from './member-channel.ts'
import { judge, type Judgement, NO_ANSWER, SILENT } from './outcome.ts'
import { type MemberRequest, perform, readsThePast } from './perform.ts'
import { EtcdWatch } from './watch.ts'

/**
 * A silent member is dialled anew no more often than this: gRPC keeps each connection that is neither made nor refused
 * until the silence ends, so impatient callers would pile them up.
 */
const REDIAL_MS = 200

export interface EtcdStoreOptions {
  /** Delivers what watches tell. */
  readonly kernel: Kernel
  readonly endpoints: Endpoints
  /** Where a member listens for clients, such as `http://127.0.0.1:2379`. */
  readonly urlOf: (member: string) => string
  /** How long a call waits that names no time of its own. */
  readonly defaultWithinMs: number
  /** How much later what a watch is told now is handed on. Absent: at once. */
  readonly watchDelayMs?: () => number
  /** Absent: the members are open to everybody. */
  readonly access?: EtcdAccess
  /** Is told in gRPC's own words why a member did not do as it was asked. */
  readonly onFailure?: (member: string, why: string) => void
  /** Is told of each revision that is newer than all that the members have named, before a program can act on it. */
  readonly onRevision?: (revision: number) => void
}

/** One member, asked once, with an end in time. */
interface Asking {
  readonly channel: MemberChannel
  readonly signal: AbortSignal
  readonly deadline: number
  /** Answers the call, the first time; later answers are dropped. Says whether it was the first. */
  answer(outcome: unknown): boolean
  /** Answers with what an error means, and turns away from a member that does not answer. */
  failed(error: unknown): void
}

export class EtcdStore implements Disposable {
  readonly port: Port
  readonly #options: EtcdStoreOptions
  readonly #channels = new Map<string, MemberChannel>()
  readonly #watches = new Map<WatchId, EtcdWatch>()
  /** Watches whose end has not been delivered, and that nobody has cancelled. What a slow one has told outlasts it. */
  readonly #wanted = new Set<WatchId>()
  readonly #askings = new Map<AbortController, NodeJS.Timeout>()
  #lastWatch = 0
  #newestRevision = 0

  constructor(options: EtcdStoreOptions) {
    this.#options = options
    this.port = (request, reply) => this.#serve(request as StoreEnvelope, reply)
  }

  /** Cancels what is under way and closes every connection. Nothing is answered or delivered any more. */
  [Symbol.dispose](): void {
    for (const [asking, timer] of this.#askings) {
      clearTimeout(timer)
      asking.abort()
    }
    for (const watch of this.#watches.values()) watch.cancel()
    for (const channel of this.#channels.values()) channel.close()
    this.#askings.clear()
    this.#watches.clear()
    this.#wanted.clear()
    this.#channels.clear()
  }

  #serve({ request, options }: StoreEnvelope, reply: Reply): void {
    switch (request.kind) {
      case 'cancel-watch':
        this.#wanted.delete(request.watch)
        this.#watches.get(request.watch)?.cancel()
        return reply.answer(ok(undefined))
      case 'progress': {
        const watch = this.#watches.get(request.watch)
        watch?.askProgress()
        return reply.answer(watch ? ok(undefined) : fail(FAILURES.invalid))
      }
      case 'lease-delegate': // each keep-alive is the caller's own
        return reply.answer(ok(request.dueAt))
      case 'next-look': {
        const dueAt = this.#options.kernel.timers.now() + (request.firstMs ?? request.everyMs)
        return reply.answer(ok(() => dueAt))
      }
      case 'watch':
        return this.#watch(request, options, reply)
      default:
        return this.#ask(request, options, reply)
    }
  }

  #ask(request: MemberRequest, options: CallOptions, reply: Reply): void {
    if (request.kind === 'txn' && readsThePast(request)) return reply.answer(fail(FAILURES.invalid))
    const asking = this.#begin(request.kind, options, reply)
    if (!asking) return
    const { channel, signal, deadline } = asking
    const via = channel.calls(signal, this.#sees)
    perform(request, { via, deadline, signal }).then(
      (outcome) => asking.answer(outcome),
      (error: unknown) => asking.failed(error),
    )
  }

  #watch(request: Watch, options: CallOptions, reply: Reply): void {
    const asking = this.#begin(request.kind, options, reply)
    if (!asking) return
    const id = ++this.#lastWatch
    const { kernel, watchDelayMs } = this.#options
    const { channel } = asking
    const ended = channel.use()
    this.#wanted.add(id)
    const cancel = (): void => {
      this.#wanted.delete(id)
      watch.cancel()
    }
    const line = new DelayLine((message: WatchMessage) => {
      if (!this.#wanted.has(id)) return
      if (message.kind === 'broken' || message.kind === 'compacted') this.#wanted.delete(id)
      kernel.deliver(request.mailbox, message)
    })
    const watch: EtcdWatch = new EtcdWatch(
      (message) => {
        channel.hear()
        line.send(message, watchDelayMs?.() ?? 0)
      },
      () => {
        this.#watches.delete(id)
        ended()
      },
    )
    asking.signal.addEventListener('abort', cancel, { once: true })
    const via = channel.calls(asking.signal, this.#sees)
    watch.open(request, via).then(
      () => {
        if (!watch.ended) this.#watches.set(id, watch)
        const wanted = reply.open
        if (!asking.answer(ok(id)) || !wanted) cancel() // nobody will ever know its number
      },
      (error: unknown) => {
        cancel()
        asking.failed(error)
      },
    )
  }

  #begin(kind: StoreEnvelope['request']['kind'], options: CallOptions, reply: Reply): Asking | undefined {
    const member = options.member ?? this.#options.endpoints.current()
    if (member === undefined) {
      reply.answer(fail(FAILURES.unreachable))
      return undefined
    }
    const withinMs = options.withinMs ?? this.#options.defaultWithinMs
    const channel = this.#channel(member)
    const ended = channel.use()
    const askedAt = performance.now()
    const abort = new AbortController()
    let open = true
    /** True once, and never after disposal. Clears up before the answer: that resumes the program, which may call again. */
    const close = (): boolean => {
      if (!open) return false
      open = false
      clearTimeout(timer)
      ended()
      return this.#askings.delete(abort)
    }
    /** Where others have been answered meanwhile the way to the member is good, and the call was merely slow. */
    const judged = (judgement: Judgement): void => {
      const isSlow = judgement.outcome === NO_ANSWER && channel.heardSince(askedAt)
      this.#judged(isSlow ? { ...judgement, member: 'turn away' } : judgement, member, channel)
    }
    const timer = setTimeout(() => {
      if (!close()) return
      this.#options.onFailure?.(member, SILENT)
      judged({ outcome: NO_ANSWER, member: 'turn away and drop the channel' })
      reply.answer(NO_ANSWER)
      abort.abort()
    }, withinMs)
    this.#askings.set(abort, timer)
    const deadline = Date.now() + withinMs
    return {
      channel,
      signal: abort.signal,
      deadline,
      answer: (outcome) => {
        channel.hear()
        if (!close()) return false
        reply.answer(outcome)
        return true
      },
      failed: (error) => {
        if (!close()) return
        this.#options.onFailure?.(member, error instanceof Error ? error.message : String(error))
        const judgement = judge(error, kind, Date.now() >= deadline)
        judged(judgement)
        reply.answer(judgement.outcome)
      },
    }
  }

  readonly #sees = (revision: number): void => {
    if (revision <= this.#newestRevision) return
    this.#newestRevision = revision
    this.#options.onRevision?.(revision)
  }

  #judged(judgement: Judgement, member: string, channel: MemberChannel): void {
    if (judgement.member === 'fine') return
    this.#options.endpoints.failed(member)
    if (judgement.member === 'turn away') return
    if (judgement.outcome.kind === 'unknown' && channel.ageMs < REDIAL_MS) return
    if (this.#channels.get(member) === channel) this.#channels.delete(member)
    channel.retire()
  }

  #channel(member: string): MemberChannel {
    const known = this.#channels.get(member)
    if (known) return known
    const channel = new MemberChannel(this.#options.urlOf(member), this.#options.access)
    this.#channels.set(member, channel)
    return channel
  }
}
