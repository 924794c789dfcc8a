// Where a run's machines and servers are reached from the host, while it lasts: all on 127.0.0.1, on ports that the engine
// chose.

import type { MachineId } from '../../../history/event.ts'

export interface MachineAddresses {
  readonly id: MachineId
  /** The machine's etcd member, past every link that a fault can cut. */
  readonly etcd?: string
  /** fleet's HTTP API of this machine. */
  readonly fleet?: string
  /** Where its units' app answers, while one runs there. */
  readonly app?: string
  /** Ports of the machine on which units have answered, each with its address on this host. */
  readonly ports?: Readonly<Record<number, string>>
}

/** URLs. A field is absent where there is no such server. */
export interface Addresses {
  /** In the topology's order. */
  readonly machines: readonly MachineAddresses[]
  /** The update server, for operators and machines alike, past every impairment. */
  readonly updates?: string
  /** Where the gateway is, for a `PortForwarder`. Only where machines run units. */
  readonly gateway?: string
}
