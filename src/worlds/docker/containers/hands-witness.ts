// How a fault of a network is seen to be in force, and to be over: by pings from the container's own network, and by what its
// kernel has counted where nobody answers them.

import type Dockerode from 'dockerode'
import type { Target } from '../../../containers/contract.ts'
import { burstOf, counterOf } from './hands-rules.ts'
import type { Rule, TargetNetwork } from './hands-network.ts'
import { addressesOf, type Inspected, look } from './hands-target.ts'

const WITHIN_MS = 500
/** A packet of this many bytes fits into any network. */
const PACKET = 1_300
const MOST_PINGS = 2_000
/** So many packets for each that should be lost: then one chance in a billion is left that none is. */
const PINGS_PER_LOSS = 20

/** Whom the container pings. */
export interface Partner {
  readonly name: string
  readonly address: string
  /** False: not before the fault either, and so counters must tell. */
  readonly answers: boolean
}

/** The first who answers; else the first; undefined: it is alone. */
export async function findPartner(
  docker: Dockerode,
  network: TargetNetwork,
  peer: Target | undefined,
): Promise<Partner | undefined> {
  const found = await look(docker, peer ?? network.target)
  const all =
    found === undefined ? [] : peer ? named(peer.service, addressesOf(found)) : await neighbours(docker, found)
  for (const each of all) if ((await ping(network, each.address)).received > 0) return { ...each, answers: true }
  return all[0] && { ...all[0], answers: false }
}

type Named = Pick<Partner, 'name' | 'address'>

const named = (name: string, addresses: readonly string[]): readonly Named[] =>
  addresses.map((address) => ({ name, address }))

async function neighbours(docker: Dockerode, { Id, NetworkSettings }: Inspected): Promise<readonly Named[]> {
  const networks = Object.values(NetworkSettings.Networks)
  const gateways = networks.flatMap(({ Gateway: gateway }) => (gateway ? named('its gateway', [gateway]) : []))
  if (gateways.length > 0) return gateways
  const inspected = await Promise.all(networks.map(({ NetworkID }) => docker.getNetwork(NetworkID).inspect()))
  return (inspected as readonly Dockerode.NetworkInspectInfo[]).flatMap(({ Containers: containers = {} }) =>
    Object.entries(containers).flatMap(([id, { Name, IPv4Address }]) =>
      id === Id || !IPv4Address ? [] : named(Name, [IPv4Address.replace(/\/.*/, '')]),
    ),
  )
}

/** @throws when the rule is there and does nothing */
export async function seen(network: TargetNetwork, rule: Rule, partner: Partner | undefined): Promise<string> {
  const { service } = network.target
  const who = partner?.name ?? 'anybody'
  switch (rule.kind) {
    case 'cut': {
      const { received } = partner ? await ping(network, partner.address) : { received: 0 }
      if (received > 0) throw new Error(`${service} was cut from ${who}, which still answers`)
      const dropped = await droppedBy(network, rule.id)
      return `no answer from ${who} to ${service} within ${WITHIN_MS} ms${dropped > 0 ? `, ${packets(dropped)} dropped` : ''}`
    }
    case 'lose': {
      const count = Math.min(MOST_PINGS, Math.ceil(PINGS_PER_LOSS / rule.share))
      const { received } = partner ? await ping(network, partner.address, { count, size: 56 }) : { received: 0 }
      if (partner?.answers !== true) return `${packets(await droppedBy(network, rule.id))} of ${service} dropped`
      if (received === count) throw new Error(`${service} should lose packets, and none of ${count} was lost`)
      return `${count - received} of ${count} pings from ${service} to ${who} lost`
    }
    case 'leaving':
      return rule.delayMs === undefined
        ? narrowed(network, rule.kbits ?? 0, partner)
        : delayed(network, rule.delayMs, partner)
  }
}

async function narrowed(network: TargetNetwork, kbits: number, partner: Partner | undefined): Promise<string> {
  const { service } = network.target
  // more than may leave at once, by what takes 100 ms
  const count = Math.min(MOST_PINGS, 2 + Math.ceil((burstOf(kbits) + kbits * 12.5) / PACKET))
  if (partner) await ping(network, partner.address, { count, size: PACKET, withinMs: 100 })
  const { output } = await network.ask('tc -s qdisc show')
  const waited = Math.max(0, ...[...output.matchAll(/overlimits (\d+)/g)].map(([, times]) => Number(times)))
  if (partner?.answers === true && waited === 0)
    throw new Error(`${service} should send ${kbits} kbit/s, and no packet had to wait`)
  return `${service} sends ${kbits} kbit/s: packets had to wait ${waited} times`
}

async function delayed(network: TargetNetwork, delayMs: number, partner: Partner | undefined): Promise<string> {
  const { service } = network.target
  if (partner?.answers !== true) return `the kernel holds what ${service} sends for ${delayMs} ms`
  const { received, ms } = await ping(network, partner.address, { withinMs: delayMs + WITHIN_MS })
  if (received > 0 && ms < delayMs)
    throw new Error(`${service} should be slower, and ${partner.name} answers in ${ms} ms`)
  return received > 0
    ? `${partner.name} answers ${service} after ${ms} ms`
    : `${partner.name} does not answer ${service}`
}

/** Once the rule is gone. Another fault may be in force, so that no answer is no mistake. */
export async function over(network: TargetNetwork, partner: Partner | undefined): Promise<string> {
  const { service } = network.target
  if (partner?.answers !== true) return `nothing keeps packets of ${service} any more`
  const { received, ms } = await ping(network, partner.address)
  if (received > 0) return `${partner.name} answers ${service} after ${ms} ms`
  if (!network.isUp) return `${service} does not run`
  return `nothing keeps packets of ${service} any more, though ${partner.name} does not answer`
}

interface Pings {
  readonly count?: number
  readonly size?: number
  readonly withinMs?: number
}

/** Pings all at once. `ms`: the slowest answer. */
async function ping(
  network: TargetNetwork,
  address: string,
  { count = 1, size = 56, withinMs = WITHIN_MS }: Pings = {},
): Promise<{ readonly received: number; readonly ms: number }> {
  const { output } = await network.ask(
    `ping -nq -i 0.002 -c ${count} -l ${count} -s ${size} -W ${withinMs / 1_000} ${address}`,
  )
  const [, received = 0] = /(\d+) received/.exec(output) ?? []
  const [, ms = 0] = /= [\d.]+\/[\d.]+\/([\d.]+)/.exec(output) ?? []
  return { received: Number(received), ms: Number(ms) }
}

async function droppedBy(network: TargetNetwork, id: number): Promise<number> {
  const { output } = await network.ask(`nft list counters | grep -A 1 '${counterOf(id)} '`)
  return Number(/packets (\d+)/.exec(output)?.[1] ?? 0)
}

const packets = (count: number): string => `${count} packet${count === 1 ? '' : 's'}`
