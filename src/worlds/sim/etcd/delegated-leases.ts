// Delegated keep-alives: leases that clients have handed to their port. While there is no fault every keep-alive would succeed,
// so none is simulated: their effect is computed when it is needed. As soon as a fault begins every client gets its lease back,
// in the state that it would be in, and sends the next keep-alives itself.

import type { Reply } from '../../../runtime/host.ts'
import { ok } from '../../../runtime/operation.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import { type DelegateLease, fixedAt } from '../../../store/contract.ts'
import type { Node } from '../network.ts'
import type { Leases } from './leases.ts'

interface Delegated {
  readonly request: DelegateLease
  readonly client: Node
  readonly reply: Reply
  /** As its holder knew it when it was handed over, in milliseconds since the run began. */
  readonly validUntil: number
}

export class DelegatedLeases {
  readonly #timers: VirtualTimers
  readonly #leases: Leases
  readonly #delegated = new Set<Delegated>()
  #calm = false

  constructor(timers: VirtualTimers, leases: Leases) {
    this.#timers = timers
    this.#leases = leases
  }

  take(request: DelegateLease, client: Node, reply: Reply): void {
    const { lease } = request
    const delegated = { request, client, reply, validUntil: lease.validUntil() }
    const back = (): void => this.#giveBack(delegated)
    const validUntil = (): number => this.#validUntil(delegated)
    if (!this.#calm || !this.#leases.delegate(lease.id, { validUntil, revoked: back })) {
      reply.answer(ok(request.dueAt))
      return
    }
    this.#delegated.add(delegated)
    lease.validUntil = validUntil
    reply.dropped = back
  }

  /** @param calm every member runs and hears the leader, and every link carries */
  review(calm: boolean): void {
    this.#calm = calm
    if (!calm) for (const delegated of this.#delegated) this.#giveBack(delegated)
  }

  /** The client's keep-alives may fail from now on: its machine is frozen, or its answers are lost. */
  takeBack(client: Node): void {
    for (const delegated of this.#delegated) if (delegated.client === client) this.#giveBack(delegated)
  }

  #giveBack(delegated: Delegated): void {
    if (!this.#delegated.delete(delegated)) return
    const { lease, dueAt, everyMs } = delegated.request
    const validUntil = this.#validUntil(delegated)
    lease.validUntil = fixedAt(validUntil)
    this.#leases.giveBack(lease.id, validUntil)
    delegated.reply.answer(ok(dueAt + everyMs * this.#sent(delegated)))
  }

  /** How many keep-alives the client would have sent by now. */
  #sent({ request: { dueAt, everyMs } }: Delegated): number {
    return Math.max(0, Math.floor((this.#timers.now() - dueAt) / everyMs) + 1)
  }

  #validUntil(delegated: Delegated): number {
    const { dueAt, everyMs, lease } = delegated.request
    const sent = this.#sent(delegated)
    return sent === 0 ? delegated.validUntil : dueAt + (sent - 1) * everyMs + lease.ttlMs
  }
}
