// Waits until the Toxiproxy of a nic answers, and creates the machine's proxies in it.

import toxiproxyClient, { type Toxiproxy as ToxiproxyType } from 'toxiproxy-node-client' // CommonJS: no named exports
import { type MachineSpec, type Topology } from '../../../machine/topology.ts'
import { PortsOutOfReach } from '../engine/port-host.ts'
import { onceItListens } from '../http/once-it-listens.ts'
import type { LinkProxy } from '../machines/links.ts'
import { type Toxics, toxicsOf } from '../machines/toxics.ts'
import { clientProxyPort, ETCD_CLIENT_PORT, ETCD_PEER_PORT, peerProxyPort } from '../in-container/config.ts'
import { isMember, membersIn } from './machine-options.ts'

const { Toxiproxy } = toxiproxyClient

/** Each proxy has a second, inner one behind it, whose port is higher by this: see links.ts. */
const INNER_PORT_OFFSET = 1_000
const READY_WITHIN_MS = 10_000

interface ProxyOptions {
  readonly name: string
  readonly listen: string
  readonly upstream: string
}

/** @param api where the nic's Toxiproxy is published, such as `http://127.0.0.1:32768` */
export async function createProxies(
  api: string,
  topology: Topology,
  spec: Pick<MachineSpec, 'id' | 'roles'>,
): Promise<readonly LinkProxy[]> {
  const toxiproxy = new Toxiproxy(api)
  await untilAnswers(toxiproxy)
  const links = membersIn(topology).flatMap(({ machine: member, n }) => {
    const own = member === spec.id
    const client = {
      ...{
        member,
        kind: 'client' as const,
        listen: `0.0.0.0:${clientProxyPort(n)}`,
        innerPort: clientProxyPort(n) + INNER_PORT_OFFSET,
      },
      far: `${own ? '127.0.0.1' : member}:${ETCD_CLIENT_PORT}`,
    }
    const peer = {
      ...{
        member,
        kind: 'peer' as const,
        listen: `0.0.0.0:${peerProxyPort(n)}`,
        innerPort: peerProxyPort(n) + INNER_PORT_OFFSET,
      },
      far: `${member}:${ETCD_PEER_PORT}`,
    }
    return isMember(spec) && !own ? [client, peer] : [client]
  })
  if (links.length === 0) return []
  const wanted: readonly ProxyOptions[] = links.flatMap(({ member, kind, listen, innerPort, far }) => [
    { name: `${kind}-${member}`, listen, upstream: `127.0.0.1:${innerPort}` },
    { name: `${kind}-${member}-inner`, listen: `127.0.0.1:${innerPort}`, upstream: far },
  ])
  await toxiproxy.populate([...wanted])
  const proxies = await toxiproxy.getAll() // the client parses the answer of `populate` wrongly
  return links.map(({ member, kind }) => {
    const proxy = proxies[`${kind}-${member}`]
    if (!proxy) throw new Error(`Toxiproxy of ${spec.id} did not create the proxy to ${kind} ${member}`)
    return { machine: spec.id, member, kind, proxy: toxicsOf(proxy) }
  })
}

/** The proxy through which machines reach a server that listens in the same network namespace. */
export async function createServerProxy(api: string, name: string, port: number, listens: number): Promise<Toxics> {
  const toxiproxy = new Toxiproxy(api)
  await untilAnswers(toxiproxy)
  return toxicsOf(await toxiproxy.createProxy({ name, listen: `0.0.0.0:${port}`, upstream: `127.0.0.1:${listens}` }))
}

async function untilAnswers(toxiproxy: ToxiproxyType): Promise<void> {
  await onceItListens(READY_WITHIN_MS, () => toxiproxy.getVersion()).catch((error: unknown) => {
    throw new PortsOutOfReach(`nothing answers at ${toxiproxy.host}`, error)
  })
}
