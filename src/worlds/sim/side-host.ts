// The host of a server that stands beside the machines of a simulation: its way to the store and to the wire.

import type { Fact } from '../../history/event.ts'
import type { LateWrites } from '../../machine/late-writes.ts'
import { crash } from '../../machine/supervisor.ts'
import { membersOf } from '../../machine/topology.ts'
import type { Host, Port } from '../../runtime/host.ts'
import { RandomStream } from '../../runtime/random.ts'
import { WIRE_PORT } from '../../runtime/wire.ts'
import { STORE_PORT } from '../../store/contract.ts'
import { Endpoints } from '../../store/endpoints.ts'
import type { Node } from './network.ts'
import type { SimContext } from './sim-context.ts'

/**
 * Connects the host.
 * @param start how often the server has started, from 1: each has a source of its own in the history, as each boot of a machine has
 */
export function sideHost(
  context: SimContext,
  name: string,
  start: number,
  writes: LateWrites,
  wrap = (wire: Port): Port => wire,
): Host {
  const { cluster, recorder, seed, topology, tuning, wire } = context
  const source = recorder.source(`${name}.${start}`)
  const node: Node = `os:${name}`
  wire.up(node)
  return {
    name,
    random: new RandomStream(seed, start === 1 ? node : `${node}.${start}`),
    ports: {
      [STORE_PORT]: writes.before(cluster.client(node, new Endpoints(membersOf(topology)), tuning.callTimeoutMs)),
      [WIRE_PORT]: wrap(wire.port(node)),
    },
    record: (fact) => source.record(fact as Fact), // programs record facts only: see history/event.ts
    crashed: (program, error) => source.record(crash(program, error)),
    frozen: false,
  }
}
