// A container as its engine keeps it: what it was made from, and whether it runs. It is where its program runs, so that what
// listens in it is reached by the ports that it publishes.

import type { Answering, Exit } from '../../../fleet/manager/processes.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import { ANY, type PortBinding, type Ports } from '../programs/ports.ts'
import type { Order, Place, Running, Watcher } from '../programs/running.ts'
import type { Publish } from './publish.ts'
import type { RestartPolicy } from './restart-policy.ts'

/** What a container is made from. */
export interface ContainerRequest {
  /** Undefined: the engine thinks of one. */
  readonly name: string | undefined
  readonly image: string
  /** Entry point and command, as far as they were said; none: the image's own. */
  readonly argv: readonly string[]
  /** Its `--entrypoint` is a program with arguments, and all of that is looked for as one file. */
  readonly hasNoProgram: boolean
  readonly environment: Readonly<Record<string, string>>
  readonly unit: UnitName
  readonly publishes: readonly Publish[]
  /** `--rm` */
  readonly removes: boolean
  readonly restart: RestartPolicy
  readonly network: string
  readonly hasInit: boolean
  /** `--tty` */
  readonly hasTerminal: boolean
  /** `--interactive` */
  readonly takesInput: boolean
  /** `key` or `key=value` */
  readonly labels: readonly string[]
  /** Those that have a name: they are made with it. */
  readonly volumes: readonly string[]
  /** Other containers, by the names that it was given for them. */
  readonly needs: readonly string[]
  /** Those of them that have to run when it starts. */
  readonly joins: readonly string[]
  /** How long it is between two looks at its health, where it has a check for that; milliseconds. */
  readonly healthMs: number | undefined
  readonly stopSignal: string
  readonly stopMs: number
}

export interface Starter {
  readonly unit: UnitName
  readonly isMain: boolean
  readonly detaches: boolean
}

/** The first port that an engine assigns where none was asked for. */
const FIRST_FREE_PORT = 32_768

export class Container implements Place {
  readonly id: string
  name: string
  readonly made: ContainerRequest
  readonly madeAt: number
  /** The one that it was made for, and those that it was connected to. */
  readonly networks = new Set<string>()
  state: 'created' | 'running' | 'exited' = 'created'
  /** Its start was asked for, and is not over. */
  isStarting = false
  /** It has ended, and is to run again: by its policy, or by `docker restart`. */
  comesBack: 'by policy' | 'by order' | undefined
  exitCode = 0
  /** How its last run has ended, once its watchers were told. */
  toldEnd: Exit | undefined
  /** It was stopped by a command, and did not end by itself. */
  stoppedByHand = false
  /** Its unit was past its deadline after its last start was asked for. */
  isFenced = false
  /** It is being removed, or gone. */
  isRemoved = false
  /** Whether it is expected to run until it is stopped. An image of which nothing is known does what is expected. */
  isDaemon = true
  isJob: boolean | undefined
  /** By which the unit of its client is stopped: the client passes it on. */
  signalOfUnit: string | undefined
  /** Who has last asked for its start. */
  starter: Starter | undefined
  /** The unit, if that was its main process. It is kept over a power cut. */
  mainOf: UnitName | undefined
  /** How often in a row its policy has started it again. */
  restarts = 0
  /** Undefined while it does not run. */
  program: Running | undefined
  answering: Answering = null
  /** Told when it begins or stops to answer, and when it ends. */
  readonly watchers = new Set<Watcher>()
  readonly #ports: Ports
  #holds: readonly (PortBinding & { readonly inside: number })[] = []

  constructor(id: string, name: string, made: ContainerRequest, madeAt: number, ports: Ports) {
    this.id = id
    this.name = name
    this.made = made
    this.madeAt = madeAt
    if (!made.network.startsWith('container:')) this.networks.add(made.network)
    this.#ports = ports
  }

  /** The unit that has started it last, if that did not attach to it. */
  get detachedBy(): UnitName | undefined {
    return this.starter?.detaches ? this.starter.unit : undefined
  }

  /** Whoever asks a real engine about a container waits for the end of its start. */
  get isUpOrStarting(): boolean {
    return this.state === 'running' || this.isStarting
  }

  /** A client that is attached closes it with its own, which a unit has empty; but not a terminal. */
  get hasOpenInput(): boolean {
    return this.made.hasTerminal || (this.made.takesInput && this.starter?.detaches !== false)
  }

  get isInit(): boolean {
    return !this.made.hasInit
  }

  /** What is expected of a client that is attached to it is expected of its program. */
  runsAs({ isDaemon, isJob, stopSignal }: Order): void {
    this.isDaemon = isDaemon
    this.isJob = isJob
    this.signalOfUnit = stopSignal
  }

  /** Takes the ports that it publishes. Returns the first that somebody else has. */
  publish(): PortBinding | undefined {
    for (const { address, inside, port, protocol } of this.made.publishes) {
      const hold = { address, inside, port: port ?? FIRST_FREE_PORT, protocol, unit: this.made.unit }
      while (!this.#ports.take(hold)) {
        if (port !== undefined) {
          this.free()
          return hold
        }
        hold.port++
      }
      this.#holds = [...this.#holds, hold]
    }
    return undefined
  }

  hears(port: number | undefined): boolean {
    return port !== undefined || this.made.publishes.some(({ protocol }) => protocol === 'tcp')
  }

  listen(port: number | undefined): Answering | undefined {
    if (this.made.network === 'host' && port !== undefined) return this.#listenOnMachine(port)
    const open = this.#holds.filter(({ protocol }) => protocol === 'tcp')
    if (open.length === 0) return port === undefined ? null : { by: `port ${port} of its container` }
    const reached = open.filter(({ inside }) => port === undefined || inside === port)
    for (const hold of reached) this.#ports.serve(hold)
    const [first] = reached
    return first ? { by: `port ${first.port}` } : 'silent' // it listens where nothing is published
  }

  leave(): void {
    for (const hold of this.#holds) this.#ports.stopAnswering(hold)
  }

  /** Gives back the ports that it has. */
  free(): void {
    for (const hold of this.#holds) this.#ports.free(hold)
    this.#holds = []
  }

  /** Tells all clients that look on. */
  tell(how: Answering): void {
    this.answering = how
    for (const watcher of [...this.watchers]) watcher.answers(how)
  }

  /** Tells them of its end, and lets them go. */
  tellEnd(exit: Exit): void {
    this.toldEnd = exit
    const watchers = [...this.watchers]
    this.watchers.clear()
    for (const watcher of watchers) watcher.ended(exit)
  }

  /** The power went, and the engine with it. */
  loseAll(): void {
    if (this.state === 'running') {
      this.state = 'exited'
      this.exitCode = LOST_CODE
    }
    this.program = undefined
    this.isStarting = false
    this.comesBack = undefined
    this.isRemoved = false // what the engine still has was not removed
    this.starter = undefined
    this.answering = null
    this.watchers.clear()
    this.#holds = []
  }

  #listenOnMachine(port: number): Answering | undefined {
    const hold = { address: ANY, inside: port, port, protocol: 'tcp', unit: this.made.unit }
    if (!this.#ports.take(hold)) return undefined
    this.#holds = [...this.#holds, hold]
    this.#ports.serve(hold)
    return { by: `port ${port}` }
  }
}

/** The exit code that an engine notes for a container whose end it did not see. */
const LOST_CODE = 255
