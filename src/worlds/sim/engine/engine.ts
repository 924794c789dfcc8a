// The Docker engine of a simulated machine, as far as its clients can see it: containers by name, images, published ports.
// What it keeps outlives the power; what runs does not. Its words are the real one's.
//
// Source: what `docker` 20.10 says and exits with.

import type { Exit } from '../../../fleet/manager/processes.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import type { RandomStream } from '../../../runtime/random.ts'
import type { Clock } from '../power-timers.ts'
import type { Ports } from '../programs/ports.ts'
import { codeOf, exited, type Order, type Place, type Running, type Watcher } from '../programs/running.ts'
import type { Images } from './images.ts'
import { isName, Named, networkNotThere } from './named.ts'
import { portTaken } from './port-taken.ts'
import { startsWithEngine, waitBeforeRestart } from './restart-policy.ts'
import { Container, type ContainerRequest, type Starter } from './container.ts'

/** What an engine needs of its machine. */
export interface EngineParts {
  readonly clock: Clock
  readonly ports: Ports
  readonly random: RandomStream
  readonly images: Images
  /** Undefined: there is no such program. */
  readonly launch: (order: Order, place: Place, watcher: Watcher) => Running | undefined
  readonly observer: ContainerObserver
}

/** Is told of containers that a unit's main process has started, and of those that a unit has left to themselves. */
export interface ContainerObserver {
  mainContainer?(is: 'up' | 'down', unit: UnitName, container: Pick<Container, 'id' | 'name'>): void
  detached?(unit: UnitName, container: string): void
  /** Nobody had told it to end. */
  detachedEnded?(unit: UnitName, container: string, code: number): void
}

/** Called when a request is done, or with the engine's error message. */
export type Answered = (problem?: string) => void

/** How long it takes, in milliseconds: to start a container, and to take one away. */
const START_MS = [100, 300] as const
const REMOVE_MS = [5, 20] as const

const NETWORKS = ['bridge', 'host', 'none', 'default'] as const

export class Engine {
  readonly #parts: EngineParts
  readonly #containers = new Map<string, Container>()
  readonly images: Images
  readonly networks: Named
  readonly volumes: Named

  constructor(parts: EngineParts) {
    this.#parts = parts
    this.images = parts.images
    // a container that is stopped keeps its volumes, but not its networks
    this.networks = new Named(parts.clock, NETWORKS, (name) =>
      this.containers.some(({ isUpOrStarting, networks }) => isUpOrStarting && networks.has(name)),
    )
    this.volumes = new Named(parts.clock, [], (name) => this.containers.some(({ made }) => made.volumes.includes(name)))
  }

  /** In the order in which they were made. */
  get containers(): readonly Container[] {
    return [...this.#containers.values()]
  }

  now(): number {
    return this.#parts.clock.now()
  }

  /** By its name, its id or the beginning of that. */
  find(name: string): Container | undefined {
    const known = this.#containers.get(name.replace(/^\//, ''))
    return known ?? (/^[0-9a-f]+$/.test(name) ? this.containers.find(({ id }) => id.startsWith(name)) : undefined)
  }

  /** Returns the new container, or the engine's error message. */
  create(request: ContainerRequest): Container | string {
    const id = this.#newId()
    const name = request.name ?? `c${id}`
    const refused = this.#problemWith(name)
    if (refused !== undefined) return refused
    const missing = request.needs.find((needed) => !this.find(needed))
    if (missing !== undefined) return `No such container: ${missing}`
    const container = new Container(id, name, request, this.now(), this.#parts.ports)
    this.#containers.set(name, container)
    for (const volume of request.volumes) this.volumes.add(volume)
    return container
  }

  /** Returns the engine's error message. */
  rename(container: Container, name: string): string | undefined {
    const refused = this.#problemWith(name)
    if (refused !== undefined) return refused
    this.#forget(container)
    container.name = name
    this.#containers.set(name, container)
    return undefined
  }

  /** Starts a container, unless it runs. */
  start(container: Container, starter: Starter | undefined, answer: Answered): void {
    if (container.state === 'running') return answer()
    container.starter = starter
    if (starter) container.mainOf = starter.isMain ? starter.unit : undefined
    container.isFenced = false
    container.isStarting = true
    this.#parts.clock.after(this.#parts.random.between(...START_MS), () => {
      container.isStarting = false
      if (container.isRemoved) return answer('container is marked for removal and cannot be started')
      if (container.state === 'running') return answer()
      container.stoppedByHand = false
      answer(this.#startNow(container))
      if (container.isFenced) this.kill(container, 'KILL')
    })
  }

  /** Signals a container's program. */
  kill(container: Container, signal: string): string | undefined {
    if (container.comesBack === 'by policy') {
      this.#keepDown(container)
      return undefined
    }
    if (container.state !== 'running') {
      return `Cannot kill container: ${container.name}: Container ${container.id} is not running`
    }
    if (signal === 'KILL' || signal === container.made.stopSignal) container.stoppedByHand = true
    container.program?.signal(signal)
    return undefined
  }

  /** Kills whatever a unit has running, and what is being started for it as soon as that runs. */
  killAllOf(unit: UnitName): void {
    for (const container of this.containers) {
      if ((container.starter ?? container.made).unit !== unit) continue
      container.isFenced = true
      container.stoppedByHand = true // it may be waiting for its policy to restart it
      this.kill(container, 'KILL')
    }
  }

  /** Asks a container to end, and kills it when it takes longer than it may. @param withinMs below 0: as long as it takes */
  stop(container: Container, withinMs: number, answer: Answered): void {
    const { program } = container
    this.#keepDown(container)
    if (!program) return answer()
    container.watchers.add({ ended: () => answer(), answers: () => {} })
    program.signal(container.made.stopSignal)
    if (withinMs >= 0) this.#parts.clock.after(withinMs, () => program.signal('KILL'))
  }

  /** Stops a container and starts it again. One with `--rm` is not removed in between, and its client stays with it. */
  restart(container: Container, withinMs: number, answer: Answered): void {
    container.comesBack = 'by order'
    this.stop(container, withinMs, () =>
      this.start(container, container.starter, (problem) => {
        if (problem !== undefined) container.comesBack = undefined
        if (problem === undefined || !container.made.removes) return answer(problem)
        this.remove(container, true, () => container.tellEnd(exited(container.exitCode)))
        answer(problem)
      }),
    )
  }

  /** Takes a container away. @param force also one that runs */
  remove(container: Container, force: boolean, answer: Answered): void {
    if ((container.state === 'running' || container.comesBack) && !force) {
      return answer(
        `You cannot remove a running container ${container.id}. Stop the container before attempting removal or force remove`,
      )
    }
    container.stoppedByHand = true
    container.comesBack = undefined
    container.isRemoved = true
    container.program?.signal('KILL')
    this.#parts.clock.after(this.#parts.random.between(...REMOVE_MS), () => {
      this.#forget(container)
      answer()
    })
  }

  /** The engine starts with its machine: it restarts containers as their policies say, and removes those with `--rm`. */
  boot(): void {
    for (const container of this.containers) {
      const { removes, restart } = container.made
      if (container.state !== 'created' && startsWithEngine(restart, container)) this.#startNow(container)
      else if (removes) this.#forget(container)
    }
  }

  /** The power goes. */
  powerOff(): void {
    for (const container of this.#containers.values()) container.loseAll()
  }

  /** Its policy does not start it again. */
  #keepDown(container: Container): void {
    container.stoppedByHand = true
    if (container.comesBack === 'by policy') container.comesBack = undefined
  }

  #problemWith(name: string): string | undefined {
    if (!isName(name)) {
      return `Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`
    }
    const other = this.#containers.get(name)
    return (
      other &&
      `Conflict. The container name "/${name}" is already in use by container "${other.id}". You have to remove (or rename) that container to be able to reuse that name.`
    )
  }

  /** Returns why it cannot run. */
  #startNow(container: Container): string | undefined {
    const { argv, environment, image, unit } = container.made
    const lacking = this.#lackingFor(container)
    if (lacking !== undefined) return lacking
    const taken = container.publish()
    if (taken) return portTaken(container, taken, this.containers)
    container.state = 'running'
    container.comesBack = undefined
    container.toldEnd = undefined
    const watcher: Watcher = {
      ended: (exit) => this.#ended(container, exit),
      answers: (how) => container.tell(how),
    }
    const order: Order = {
      argv,
      environment,
      unit,
      image,
      healthMs: container.made.healthMs,
      isDaemon: container.isDaemon,
      isJob: container.isJob,
      input: container.hasOpenInput ? 'open' : undefined,
      stopSignal: container.made.stopSignal === 'TERM' ? container.signalOfUnit : container.made.stopSignal,
    }
    container.program = container.made.hasNoProgram ? undefined : this.#parts.launch(order, container, watcher)
    if (!container.program) {
      container.free()
      container.state = 'created'
      return `failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "${argv[0] ?? ''}": executable file not found in $PATH: unknown`
    }
    if (container.detachedBy !== undefined) this.#parts.observer.detached?.(container.detachedBy, container.name)
    if (container.mainOf !== undefined) this.#parts.observer.mainContainer?.('up', container.mainOf, container)
    container.program.begin()
    return undefined
  }

  #lackingFor({ made, networks }: Container): string | undefined {
    const isDown = (name: string): boolean => this.find(name)?.isUpOrStarting !== true
    const other = /^container:(.*)$/.exec(made.network)?.[1]
    if (other !== undefined && isDown(other)) return `cannot join network of a non running container: ${other}`
    const network = networks.values().find((name) => !this.networks.has(name))
    if (network !== undefined) return networkNotThere(network)
    const joined = made.joins.find(isDown)
    return joined && `Cannot link to a non running container: /${joined}`
  }

  #ended(container: Container, exit: Exit): void {
    container.free()
    container.state = 'exited'
    container.exitCode = codeOf(exit)
    container.program = undefined
    container.answering = null
    const { detachedBy, exitCode, name, stoppedByHand } = container
    if (detachedBy !== undefined && !stoppedByHand) this.#parts.observer.detachedEnded?.(detachedBy, name, exitCode)
    if (container.mainOf !== undefined) this.#parts.observer.mainContainer?.('down', container.mainOf, container)
    const told = exited(exitCode, exit.says)
    if (container.made.removes && !container.comesBack) {
      this.remove(container, false, () => container.tellEnd(told))
      return
    }
    container.tellEnd(told)
    this.#startAgain(container)
  }

  #startAgain(container: Container): void {
    const waitMs = waitBeforeRestart(container.made.restart, container)
    if (waitMs === undefined) return
    container.restarts++
    container.comesBack = 'by policy'
    this.#parts.clock.after(waitMs, () => {
      if (container.comesBack === 'by policy') container.comesBack = undefined
      if (container.stoppedByHand || this.#containers.get(container.name) !== container) return
      if (container.state !== 'running') this.#startNow(container)
    })
  }

  #forget(container: Container): void {
    if (this.#containers.get(container.name) === container) this.#containers.delete(container.name)
  }

  #newId(): string {
    return Array.from({ length: 12 }, () => this.#parts.random.below(16).toString(16)).join('')
  }
}
