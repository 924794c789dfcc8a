// A server that stands beside the machines of a simulation: one process, which faults kill and make hang; one fault at a time has
// hold of it.

import { LateWrites } from '../../machine/late-writes.ts'
import type { Host, Port } from '../../runtime/host.ts'
import type { Program } from '../../runtime/operation.ts'
import type { Task } from '../../runtime/task.ts'
import type { Node } from './network.ts'
import { sideHost } from './side-host.ts'
import type { SimContext } from './sim-context.ts'

export interface SideServerOptions {
  /** Its host. */
  readonly name: string
  /** What its process runs, from its start on. */
  readonly program: () => Program<void>
  /** Its way to the wire. */
  readonly wrap?: (wire: Port) => Port
}

export class SideServer {
  readonly node: Node
  readonly writes: LateWrites
  readonly #context: SimContext
  readonly #options: SideServerOptions
  #starts = 0
  #running: { readonly host: Host; readonly task: Task<void> }

  constructor(context: SimContext, options: SideServerOptions) {
    this.node = `os:${options.name}`
    const { seed, timers, tuning } = context
    const later = (ms: number, then: () => void): void => timers.callAt(timers.now() + ms, then)
    this.writes = new LateWrites({ host: options.name, seed, callTimeoutMs: tuning.callTimeoutMs, later })
    this.#context = context
    this.#options = options
    this.#running = this.#start()
  }

  /** Kills it. What this returns starts it anew, without what it had in memory. */
  kill(): () => void {
    const { cluster, kernel, wire } = this.#context
    wire.down(this.node)
    cluster.forgetClient(this.node)
    kernel.drop(this.#running.task)
    return () => {
      this.#running = this.#start()
    }
  }

  /** It stands still, until what this returns is called. */
  hang(): () => void {
    const { cluster, kernel } = this.#context
    const { host } = this.#running
    host.frozen = true
    cluster.clientFrozen(this.node)
    return () => kernel.unfreeze(host)
  }

  #start(): { readonly host: Host; readonly task: Task<void> } {
    const { name, program, wrap } = this.#options
    const host = sideHost(this.#context, name, ++this.#starts, this.writes, wrap)
    return { host, task: this.#context.kernel.start(name, host, program()) }
  }
}
