// The network links between machines. Whatever a machine sends to an etcd member, its own included, goes through a Toxiproxy in
// the machine's own network namespace. A link is blocked, per direction, for as long as there is any reason for that: a cut, or a
// machine without power.
//
// A blocked direction has two toxics. `timeout` drops all data, but passes on that a connection was closed. `slow_close` holds
// that back as well, since a machine that lost its power closes nothing. Behind each proxy there is a second, inner one. It
// accepts every connection, so that a new connection to a machine without power gets no answer, instead of being refused. When
// a direction is unblocked, the connections that were open meanwhile are closed: data was lost, so both ends must reconnect.

import type { MachineId } from '../../../history/event.ts'
import type { CutDirection, CutId, Slowness } from '../../world.ts'
import type { AddedToxic, Toxics } from './toxics.ts'

type Direction = 'upstream' | 'downstream'

/** The proxy from a machine to the etcd member on another machine or its own, for clients or for peers. */
export interface LinkProxy {
  readonly machine: MachineId
  readonly member: MachineId
  readonly kind: 'client' | 'peer'
  readonly proxy: Toxics
}

/** Longer than any run. */
const FOREVER_MS = 7 * 24 * 3_600_000

const bothWays: readonly Direction[] = ['upstream', 'downstream']

const WAYS: Readonly<Record<CutDirection, readonly Direction[]>> = { both: bothWays, answers: ['downstream'] }

interface Link extends LinkProxy {
  readonly upstream: BlockableStream
  readonly downstream: BlockableStream
}

export class Links {
  readonly #links: readonly Link[]
  readonly #cuts = new Map<CutId, () => Promise<void>>()
  readonly #newId: () => CutId

  /** @param newId a number that no other cut has */
  constructor(proxies: readonly LinkProxy[], newId: () => CutId) {
    this.#newId = newId
    this.#links = proxies.map((link) => ({
      ...link,
      upstream: new BlockableStream(link.proxy, 'upstream'),
      downstream: new BlockableStream(link.proxy, 'downstream'),
    }))
  }

  /** Nothing reaches the machine or leaves it, and no connection is closed. */
  async powerLost(machine: MachineId): Promise<void> {
    const { links, reason } = this.#powerOf(machine)
    await Promise.all(links.flatMap((link) => bothWays.map((way) => link[way].block(reason))))
  }

  async powerBack(machine: MachineId): Promise<void> {
    const { links, reason } = this.#powerOf(machine)
    await Promise.all(links.flatMap((link) => bothWays.map((way) => link[way].unblock(reason))))
  }

  /** @throws when the machine has no link to such a member */
  async cut(machine: MachineId, member: MachineId, direction: CutDirection): Promise<CutId> {
    return this.#cut([this.#find('client', machine, member)], WAYS[direction])
  }

  /** From every member, as one cut. */
  async cutFromStore(machine: MachineId, direction: CutDirection): Promise<CutId> {
    return this.#cut(
      this.#links.filter((link) => link.kind === 'client' && link.machine === machine),
      WAYS[direction],
    )
  }

  /** @throws when the machine has no link to such a member */
  async slow(machine: MachineId, member: MachineId, how: Slowness): Promise<CutId> {
    return this.#slow([this.#find('client', machine, member)], how)
  }

  /**
   * Slows what two members say to each other, in both proxies, for the reason that `cutPeers` has.
   * @throws when one of the machines has no member
   */
  async slowPeers(machine: MachineId, peer: MachineId, how: Slowness): Promise<CutId> {
    return this.#slow([this.#find('peer', machine, peer), this.#find('peer', peer, machine)], how)
  }

  /**
   * Cuts two members from each other, in both proxies: each member also sends over connections that the other has opened.
   * @throws when one of the machines has no member
   */
  async cutPeers(machine: MachineId, peer: MachineId): Promise<CutId> {
    return this.#cut([this.#find('peer', machine, peer), this.#find('peer', peer, machine)], bothWays)
  }

  /** Ends a cut. Does nothing if it has ended already. */
  async mend(cut: CutId): Promise<void> {
    const unblock = this.#cuts.get(cut)
    this.#cuts.delete(cut)
    await unblock?.()
  }

  #find(kind: LinkProxy['kind'], machine: MachineId, member: MachineId): Link {
    const found = this.#links.find((link) => link.kind === kind && link.machine === machine && link.member === member)
    if (!found) throw new Error(`there is no link from ${machine} to etcd on ${member}`)
    return found
  }

  async #slow(links: readonly Link[], { delayMs, jitterMs }: Slowness): Promise<CutId> {
    const id = this.#newId()
    const spread = Math.floor(jitterMs / 2) // Toxiproxy goes as far below as above
    const attributes = { latency: delayMs + spread, jitter: spread }
    const toxics = await Promise.all(
      links.flatMap(({ proxy }) =>
        bothWays.map((stream) =>
          proxy.addToxic({ name: `slow-${id}-${stream}`, type: 'latency', stream, toxicity: 1, attributes }),
        ),
      ),
    )
    this.#cuts.set(id, async () => {
      await Promise.all(toxics.map((toxic) => toxic.remove()))
    })
    return id
  }

  async #cut(links: readonly Link[], ways: readonly Direction[]): Promise<CutId> {
    const id = this.#newId()
    const reason = `cut ${id}`
    const streams = links.flatMap((link) => ways.map((way) => link[way]))
    this.#cuts.set(id, async () => {
      await Promise.all(streams.map((stream) => stream.unblock(reason)))
    })
    await Promise.all(streams.map((stream) => stream.block(reason)))
    return id
  }

  #powerOf(machine: MachineId): { readonly links: readonly Link[]; readonly reason: string } {
    const links = this.#links.filter((link) => link.machine === machine || link.member === machine)
    return { links, reason: `power of ${machine}` }
  }
}

/** One direction of a proxy. It is blocked while there is a reason for that. */
class BlockableStream {
  readonly #proxy: Toxics
  readonly #direction: Direction
  readonly #reasons = new Set<string>()
  #toxics: readonly AddedToxic[] = []
  /** The changes run one after the other. If one fails, only its caller is told. */
  #last: Promise<void> = Promise.resolve()

  constructor(proxy: Toxics, direction: Direction) {
    this.#proxy = proxy
    this.#direction = direction
  }

  block(reason: string): Promise<void> {
    this.#reasons.add(reason)
    return this.#update()
  }

  unblock(reason: string): Promise<void> {
    this.#reasons.delete(reason)
    return this.#update()
  }

  #update(): Promise<void> {
    const updated = this.#last.then(() => this.#apply())
    this.#last = updated.catch(() => {})
    return updated
  }

  async #apply(): Promise<void> {
    const isBlocked = this.#toxics.length > 0
    if (isBlocked === this.#reasons.size > 0) return
    if (isBlocked) {
      // `slow_close` first: that closes the connections which it held open; removing `timeout` closes all others.
      for (const toxic of this.#toxics.toReversed()) await toxic.remove()
      this.#toxics = []
      return
    }
    const timeout = await this.#add('timeout', { timeout: 0 })
    this.#toxics = [timeout, await this.#add('slow_close', { delay: FOREVER_MS })]
  }

  #add(type: 'timeout' | 'slow_close', attributes: object): Promise<AddedToxic> {
    const name = `${type}-${this.#direction}`
    return this.#proxy.addToxic({ name, type, stream: this.#direction, toxicity: 1, attributes })
  }
}
