// The FleetLock server of a simulation, which faults kill, stop and slow down.

import { answer as ours } from '../../locksmith/fleetlock/server.ts'
import { fleetLockConfig, type FleetLockPost, fleetLockService } from '../../machine/fleetlock.ts'
import type { LateWrites } from '../../machine/late-writes.ts'
import type { Platform } from '../../machine/platform.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import type { Reply } from '../../runtime/host.ts'
import type { Outcome } from '../../runtime/operation.ts'
import type { Json } from '../../runtime/wire.ts'
import type { LockServerFault } from '../world.ts'
import type { Node } from './network.ts'
import { SideServer } from './side-server.ts'
import type { SimContext } from './sim-context.ts'

/** How much longer each answer of a slow server takes, in milliseconds. */
const SLOW = { delayMs: 500, jitterMs: 0 } as const

/** A request that asks for nothing: whatever comes back shows that the server is there. */
const ANYTHING: FleetLockPost & Json = { path: '/-/healthy', body: '', headers: {} }

type Answer = Platform['answerFleetLock']

/**
 * The probe waits in line with the machines' requests, but a platform's own piece never gets it: what that makes of a request which no
 * machine sends must not decide a trial. The reference is left as it is, since the server knows it by its identity (`inItsOrder`).
 */
const sparedTheProbe = (answer: Answer): Answer =>
  answer === ours ? ours : (request, config) => (request.path === ANYTHING.path ? ours : answer)(request, config)

export class LockServer {
  readonly #context: SimContext
  readonly #server: SideServer

  constructor(context: SimContext) {
    const { platform, topology, tuning } = context
    this.#context = context
    this.#server = new SideServer(context, {
      name: FLEETLOCK_HOST,
      program: () => fleetLockService(sparedTheProbe(platform.answerFleetLock), fleetLockConfig(topology, tuning)),
    })
  }

  get writes(): LateWrites {
    return this.#server.writes
  }

  /** Impairs it until what this returns is called. */
  impair(how: LockServerFault): () => void {
    switch (how) {
      case 'down':
        return this.#server.kill()
      case 'hung':
        return this.#server.hang()
      case 'slow': {
        const { network, topology } = this.#context
        const clients: readonly Node[] = ['operator', ...topology.machines.map(({ id }): Node => `os:${id}`)]
        const mends = clients.map((client) => network.slow(this.#server.node, client, SLOW))
        return () => mends.forEach((mend) => mend())
      }
    }
  }

  /** Answers how long it took to answer; undefined: longer than that. */
  time(withinMs: number, reply: Reply): void {
    const { timers, wire } = this.#context
    const from = timers.now()
    const answer = (outcome: unknown): void =>
      reply.answer((outcome as Outcome<Json>).kind === 'ok' ? timers.now() - from : undefined)
    wire.port('operator')(
      { kind: 'request', host: FLEETLOCK_HOST, service: FLEETLOCK_HOST, body: ANYTHING, withinMs },
      { open: true, answer },
    )
  }
}
