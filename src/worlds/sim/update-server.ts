// The update server of a simulation: its process, which has its state in the store, and what is wrong with it. The payloads that it
// serves are in `transfer.ts`.

import type { LateWrites } from '../../machine/late-writes.ts'
import { UPDATES_HOST } from '../../machine/topology.ts'
import { serviceOnTrial, updatesService } from '../../machine/updates.ts'
import type { Port } from '../../runtime/host.ts'
import type { WireRequest } from '../../runtime/wire.ts'
import type { Behaviour, DeclaredRelease, HostImpairment, Impairment, UpdatesProbe } from '../world.ts'
import type { Node } from './network.ts'
import { SideServer } from './side-server.ts'
import type { SimContext } from './sim-context.ts'
import { SLOW_ANSWER_MS } from './update-faults.ts'
import { probeUpdates } from './updates-probe.ts'

export class UpdateServer {
  readonly #context: SimContext
  readonly #server: SideServer

  constructor(context: SimContext) {
    const { platform, startsAt } = context
    this.#context = context
    this.#server = new SideServer(context, {
      name: UPDATES_HOST,
      program: () => updatesService(serviceOnTrial(platform, startsAt)),
      wrap: (wire) => this.#slowed(wire),
    })
  }

  get writes(): LateWrites {
    return this.#server.writes
  }

  build(version: string, behaviour: Behaviour): DeclaredRelease {
    return this.#context.payloadServer.payloads.build(version, behaviour)
  }

  probe(done: (probe: UpdatesProbe) => void): void {
    probeUpdates(this.#context, done)
  }

  /** Impairs it until what this returns is called. One that is down starts anew then. */
  impair(how: Impairment): () => void {
    const { network, payloadServer, topology } = this.#context
    const mends = [payloadServer.faults.impair(how)]
    if (how === 'down') {
      const { node } = this.#server
      // It refuses no connection: its host is gone.
      const clients: readonly Node[] = ['operator', ...topology.machines.map(({ id }): Node => `os:${id}`)]
      mends.push(
        this.#server.kill(),
        ...clients.flatMap((client) => [network.cut(node, client), network.cut(client, node)]),
      )
    }
    return () => mends.forEach((mend) => mend())
  }

  /** As `impair`, for its host. */
  impairHost(how: HostImpairment): () => void {
    if (how === 'hung') {
      const mends = [this.#context.payloadServer.faults.impair('down'), this.#server.hang()]
      return () => mends.forEach((mend) => mend())
    }
    const { cluster, members, network } = this.#context
    const nodes = members.map((id): Node => `etcd:${id}`)
    const mends = nodes.map((member) => network.cut(member, this.#server.node))
    if (how === 'cut-off') mends.push(...nodes.map((member) => network.cut(this.#server.node, member)))
    cluster.topologyChanged()
    return () => mends.forEach((mend) => mend())
  }

  /** A slow server's answers leave later; what it asks of the store takes no longer. */
  #slowed(wire: Port): Port {
    const { payloadServer, timers } = this.#context
    return (raw, reply) => {
      const late = (raw as WireRequest).kind === 'respond' && payloadServer.faults.has('slow')
      if (late) timers.callAt(timers.now() + SLOW_ANSWER_MS, () => wire(raw, reply))
      else wire(raw, reply)
    }
  }
}
