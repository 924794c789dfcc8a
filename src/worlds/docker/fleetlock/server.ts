// The harness's handle on the run's FleetLock server: it starts it, kills, pauses and slows it down, and asks it as a machine would.

import type { CutId, LockServerFault } from '../../world.ts'
import { FLEETLOCK_PROXY_PORT } from '../in-container/config.ts'
import { MachineContainer, unexpectedExit } from '../machines/container.ts'
import type { MachineLog } from '../machines/log.ts'
import { ServerProcess, statusOf } from '../theirs/server-process.ts'
import type { LoggedContainer } from '../trial/harness-monitor.ts'
import type { LockServerPod } from './pod.ts'

export interface LockServerOptions {
  readonly pod: LockServerPod
  /** Of whatever writes events: the platform's own server, or the witness of somebody else's. */
  readonly log: MachineLog
  /** A number that no other cut has. */
  readonly newId: () => CutId
  /** Called when the platform's own server ended, or the witness. */
  readonly fault: (what: string, evidence: string) => void
  /** Called when somebody else's server ended by itself. It is started again. */
  readonly crashed: (program: string, how: string) => void
}

const LOG_LINES = 25
const SLOW_MS = 500

export class LockServer implements Disposable {
  /** What writes events. */
  readonly logged: LoggedContainer
  readonly #options: LockServerOptions
  readonly #process: ServerProcess
  readonly #mends = new Map<CutId, () => Promise<void>>()
  #closed = false

  constructor(options: LockServerOptions) {
    this.#options = options
    const { pod, log, fault, crashed } = options
    const container = new MachineContainer(pod.server)
    this.logged = { log, container: pod.theirs ? new MachineContainer(pod.theirs.witness) : container }
    this.#process = new ServerProcess({
      ...{ container, what: 'the FleetLock server', fault },
      ...(!pod.theirs && { listen: () => log.open() }),
      theirs: pod.theirs && {
        ...{ program: pod.theirs.program, mayEnd: pod.theirs.program.needsStore, crashed },
        ask: (withinMs) => this.#ask(withinMs),
      },
    })
  }

  /** Where its links to the store are, and whether anything uses them. */
  get pod(): Pick<LockServerPod, 'url'> {
    return this.#options.pod
  }
  get machine(): { readonly running: boolean } {
    return { running: this.#process.runs }
  }

  /** It is somebody else's, and `startOnStore` starts it. */
  get needsStore(): boolean {
    return this.#options.pod.theirs?.program.needsStore === true
  }

  /** Resolves once somebody else's server is ready; machines find the platform's own by asking again. @throws PlatformUnfit */
  async start(): Promise<void> {
    const { pod, log, fault } = this.#options
    if (pod.theirs) {
      const witness = await this.logged.container.start(log.open())
      void witness.exited.then((status) => {
        if (!this.#closed) fault(...unexpectedExit('the witness of the FleetLock server', status, log.tail(LOG_LINES)))
      })
    }
    if (!this.needsStore) await this.#process.start()
  }

  /** Called once the store serves. Resolves once the server is ready. @throws PlatformUnfit */
  startOnStore(): Promise<void> {
    return this.#process.start()
  }

  async impair(how: LockServerFault): Promise<CutId> {
    const id = this.#options.newId()
    this.#mends.set(id, await this.#impair(how))
    return id
  }

  /** Ends a fault. Does nothing if it has ended already. */
  async mend(id: CutId): Promise<void> {
    const mend = this.#mends.get(id)
    this.#mends.delete(id)
    await mend?.()
  }

  /** How long it takes to answer anything at all; undefined: longer than that. */
  async time(withinMs: number): Promise<number | undefined> {
    const from = performance.now()
    return typeof (await this.#ask(withinMs)) === 'string' ? undefined : performance.now() - from
  }

  [Symbol.dispose](): void {
    this.#closed = true
    this.#process[Symbol.dispose]()
  }

  async #impair(how: LockServerFault): Promise<() => Promise<void>> {
    switch (how) {
      case 'down':
        return this.#process.kill()
      case 'hung':
        return this.#process.hang()
      case 'slow': {
        const attributes = { latency: SLOW_MS, jitter: 0 }
        const toxic = await this.#options.pod.proxy.addToxic({
          ...{ name: how, type: 'latency', stream: 'downstream', toxicity: 1, attributes },
        })
        return () => toxic.remove()
      }
    }
  }

  /** The status of its answer to a request that asks for nothing; a text: why there was none. */
  #ask(withinMs: number): Promise<number | string> {
    const { pod } = this.#options
    // ours answers this path before a platform's own piece, which need not expect what no machine sends
    const path = pod.theirs ? (pod.theirs.program.ready ?? '/') : '/-/healthy'
    return statusOf(pod.url(FLEETLOCK_PROXY_PORT) + path, withinMs)
  }
}
