// Faults of networks: cuts, lost packets, delay, a narrow line. Each lasts through restarts of the containers that it is about.

import type { Readable } from 'node:stream'
import { CannotDo, type ContainerFault, type InForce, type Target } from '../../../containers/contract.ts'
import { oneLine } from '../engine/errors.ts'
import type { Making } from './hands-helper.ts'
import { type Rule, TargetNetwork } from './hands-network.ts'
import { hasEndedSince, type Inspected, JustEnded, lookAtRunning, refuseSharedNetwork } from './hands-target.ts'
import { findPartner, over, seen } from './hands-witness.ts'

export type LinkFault = Extract<ContainerFault, { readonly do: 'cut' | 'lose-packets' | 'slow' | 'narrow' }>

export class Links implements AsyncDisposable {
  readonly #making: Making
  readonly #table: string
  readonly #networks = new Map<string, TargetNetwork>()
  /** Why what was in force did not outlive a restart. */
  readonly #lost = new Map<TargetNetwork, unknown>()
  #lastId = 0
  #events: Promise<Readable> | undefined

  /** @param table what its rules are called in each network; nobody else's are */
  constructor(making: Making, table: string) {
    this.#making = making
    this.#table = table
  }

  async begin(fault: LinkFault, target: Target, peer: Target | undefined): Promise<InForce> {
    const { docker } = this.#making
    const found = await lookAtRunning(docker, target)
    refuseSharedNetwork(target, found)
    if (peer) refuseStrangers(target, found, peer, await lookAtRunning(docker, peer))
    await (this.#events ??= this.#heedRestarts().catch((error: unknown) => {
      this.#events = undefined // the next fault asks again
      throw error
    }))
    const network = this.#networkOf(target)
    const id = ++this.#lastId
    await network.add({ id, kind: 'leaving' }) // nothing yet, but from now on the network can be asked
    try {
      if (!network.isUp) throw new JustEnded(target)
      const partner = await findPartner(docker, network, peer)
      const rule = ruleOf(id, fault, peer)
      await network.add(rule)
      const witness = await seen(network, rule, partner)
      const { lapses } = network
      let isCutShort = false
      const mend = async (): Promise<string> => {
        await network.add({ id, kind: 'leaving' })
        isCutShort = network.lapses > lapses
        const told = isCutShort
          ? `something else has ended the container that kept the fault on ${target.service}`
          : await over(network, partner)
        await network.remove(id)
        const cause = this.#lost.get(network)
        if (cause === undefined) return told
        throw new Error(`${target.service} has restarted, and the fault was not in force again: ${oneLine(cause)}`, {
          cause,
        })
      }
      return { witness, mend, wasCutShort: () => isCutShort }
    } catch (error) {
      await network.remove(id)
      throw (await hasEndedSince(docker, found)) ? new JustEnded(target) : error
    }
  }

  /** To be called when a container has started, or is in another network. Ends once its faults are in force again. */
  async renew(id: string): Promise<void> {
    const renewed = this.#about(id).map((network) =>
      network.apply().then(
        () => void this.#lost.delete(network),
        (error: unknown) => void this.#lost.set(network, error),
      ),
    )
    await Promise.all(renewed)
  }

  /** Whether what is in force is about this container, so that it should not run before that is so again. */
  concern(id: string): boolean {
    return this.#about(id).length > 0
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const events = await this.#events?.catch(() => undefined)
    events?.destroy()
    await Promise.all([...this.#networks.values()].map((network) => network.close()))
  }

  #about(id: string): readonly TargetNetwork[] {
    return [...this.#networks.values()].filter((network) => !network.isFree && network.concerns(id))
  }

  #networkOf(target: Target): TargetNetwork {
    return this.#networks.getOrInsertComputed(target.id, () => new TargetNetwork(this.#making, target, this.#table))
  }

  /** Renews what is in force when somebody else restarts a container. */
  async #heedRestarts(): Promise<Readable> {
    const filters = { type: ['container', 'network'], event: ['start', 'connect', 'disconnect'] }
    const events = (await this.#making.docker.getEvents({ filters: JSON.stringify(filters) })) as Readable
    events.on('error', () => {}) // `close` follows
    events.once('close', () => (this.#events = undefined)) // the engine has ended: the next fault asks again
    let rest = ''
    events.on('data', (piece: Buffer) => {
      const lines = (rest + piece.toString('utf8')).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines) void this.renew(containerIn(line))
    })
    return events
  }
}

function ruleOf(id: number, fault: LinkFault, peer: Target | undefined): Rule {
  switch (fault.do) {
    case 'cut':
      return { id, kind: 'cut', peer, direction: fault.direction ?? 'both' }
    case 'lose-packets':
      return { id, kind: 'lose', share: fault.share }
    case 'slow':
      return { id, kind: 'leaving', delayMs: fault.delayMs }
    case 'narrow':
      return { id, kind: 'leaving', kbits: fault.kbits }
  }
}

/** @throws CannotDo when the two have no network in common, so that there is nothing to cut */
function refuseStrangers(target: Target, found: Inspected, peer: Target, other: Inspected): void {
  refuseSharedNetwork(peer, other)
  const theirs = new Set(Object.values(other.NetworkSettings.Networks).map(({ NetworkID }) => NetworkID))
  if (Object.values(found.NetworkSettings.Networks).some(({ NetworkID }) => theirs.has(NetworkID))) return
  throw new CannotDo(`${target.service} and ${peer.service} have no network in common`)
}

/** The id of the container that an event is about. */
function containerIn(line: string): string {
  const { Type: type, Actor: actor } = JSON.parse(line) as EngineEvent
  return (type === 'network' ? actor?.Attributes?.['container'] : actor?.ID) ?? ''
}

interface EngineEvent {
  readonly Type?: string
  readonly Actor?: { readonly ID?: string; readonly Attributes?: Readonly<Record<string, string>> }
}
