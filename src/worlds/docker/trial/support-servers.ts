// The servers that a trial needs beside its machines: update server, FleetLock server, gateway. They start before the machines
// do. If one ends by itself, that is a harness fault, unless it is somebody else's.

import { FLEETLOCK_HOST, UPDATES_HOST } from '../../../machine/topology.ts'
import type { CutId } from '../../world.ts'
import type { LockServerPod } from '../fleetlock/pod.ts'
import { LockServer } from '../fleetlock/server.ts'
import type { GatewayContainer } from '../gateway/gateway-container.ts'
import type { MachineLog } from '../machines/log.ts'
import { MachineContainer, unexpectedExit } from '../machines/container.ts'
import type { UpdatesPod } from '../provisioning/pods.ts'
import type { LoggedContainer } from './harness-monitor.ts'
import { HeldWrites } from './held-writes.ts'
import type { Releases } from '../updates/releases.ts'
import { ServerProcess } from '../theirs/server-process.ts'
import { theirUpdateServer } from '../updates/their-server.ts'
import { UpdateServerHandle } from '../updates/update-server.ts'

/** Undefined: no machine needs one. */
export interface SupportPods {
  readonly fleetlock: LockServerPod | undefined
  readonly updates: { readonly pod: UpdatesPod; readonly releases: Releases } | undefined
  /** It runs already. */
  readonly gateway: GatewayContainer | undefined
}

export interface SupportServersOptions extends SupportPods {
  readonly logOf: (host: string) => MachineLog
  /** Called when one of them ended. */
  readonly fault: (what: string, evidence: string) => void
  /** Called when a server that is somebody else's ended by itself. @param host where it runs */
  readonly crashed: (host: string, program: string, how: string) => void
  /** A number that no other cut has. */
  readonly newId: () => CutId
}

/** How many lines of its log are shown when a server has ended. */
const LOG_LINES = 25

export class SupportServers implements Disposable {
  readonly updates: UpdateServerHandle | undefined
  readonly fleetlock: LockServer | undefined
  readonly writes: HeldWrites
  /** Those that write events. */
  readonly containers: LoggedContainer[] = []
  readonly #options: SupportServersOptions
  /** The platform's own update server, or the witness of somebody else's. */
  readonly #loggedUpdates: LoggedContainer | undefined
  readonly #updatesProcess: ServerProcess | undefined

  constructor(options: SupportServersOptions) {
    this.#options = options
    const { fleetlock, updates, newId, logOf, fault, crashed } = options
    const crashedAt = (host: string) => (program: string, how: string) => crashed(host, program, how)
    this.fleetlock =
      fleetlock &&
      new LockServer({
        ...{ pod: fleetlock, log: logOf(FLEETLOCK_HOST), newId, fault },
        crashed: crashedAt(FLEETLOCK_HOST),
      })
    if (this.fleetlock) this.containers.push(this.fleetlock.logged)
    this.writes = new HeldWrites({ [FLEETLOCK_HOST]: fleetlock, [UPDATES_HOST]: updates?.pod }, newId)
    if (!updates) return
    const { releases, pod } = updates
    const [container, log] = [new MachineContainer(pod.server), logOf(UPDATES_HOST)]
    this.containers.push((this.#loggedUpdates = { container, log }))
    const process =
      theirUpdateServer(pod, fault, crashedAt(UPDATES_HOST)) ??
      new ServerProcess({ container, what: 'the update server', fault, listen: () => log.open(), theirs: undefined })
    this.#updatesProcess = process
    this.updates = new UpdateServerHandle({ ...pod, releases, process, newId })
  }

  /**
   * Resolves once all serve but the platform's own FleetLock server: machines find that by asking again.
   * @throws PlatformUnfit when somebody else's does not
   */
  async start(): Promise<void> {
    const { gateway, fault } = this.#options
    const ended = (evidence: string): void => fault('the gateway ended by itself', evidence)
    gateway?.ended().then(ended, (error: unknown) => ended(String(error)))
    await Promise.all([this.fleetlock?.start(), this.#startUpdates(), gateway?.ready()])
  }

  [Symbol.dispose](): void {
    this.fleetlock?.[Symbol.dispose]()
    this.#updatesProcess?.[Symbol.dispose]()
  }

  async #startUpdates(): Promise<void> {
    const [logged, process] = [this.#loggedUpdates, this.#updatesProcess]
    if (!this.updates || !logged || !process) return
    const isTheirs = this.updates.program !== undefined
    await (isTheirs ? this.#startWitness(logged) : process.start())
    await this.updates.ready()
    if (isTheirs) await process.start() // it is asked through its witness
  }

  async #startWitness({ container, log }: LoggedContainer): Promise<void> {
    const { exited } = await container.start(log.open())
    const who = 'the witness of the update server'
    void exited.then((status) => this.#options.fault(...unexpectedExit(who, status, log.tail(LOG_LINES))))
  }
}
