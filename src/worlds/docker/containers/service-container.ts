// One container of a service: made, started, and watched until it is as others need it.

import { setTimeout as pause } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import { markOfServer } from '../../../containers/compose/roles.ts'
import type { Down } from '../../../containers/contract.ts'
import { ServiceFailed } from '../../../containers/service-failed.ts'
import { oneLine } from '../engine/errors.ts'
import { linesOf } from '../machines/container.ts'
import { TAR_END, tarEntries } from '../updates/tar-file.ts'
import { HealthProbe } from './health-probe.ts'
import { execHint } from './exec-hint.ts'
import { bothEnds } from './log-ends.ts'
import { EMPTY_SDK_FILES } from './sdk-file.ts'
import { ageing, endOf, GIVE_UP_MS, hasEnded, howItEnded, type Inspected, unhealthy } from './service-end.ts'
import { containerOptions, type Copy, endpoint, type HostPorts, networkName, type Run } from './services-options.ts'
import { freePort, takenPort } from './services-ports.ts'

/** How often the engine is asked how it is. */
const EVERY_MS = 100
/** One without a health check is taken for well when it has run for so long. */
const STAYS_MS = 500
/** The last command waits no longer for one that started quickly at first: that command may be what makes it well. */
const RECOVERY_MS = 20_000
const LOG_LINES = 20
/** Of one that does not come up all is kept, unless it prints without end. */
const MOST_LINES = 10_000

type State = 'runs' | 'done'

export class ServiceContainer {
  readonly copy: Copy
  readonly #docker: Dockerode
  readonly #run: Run
  readonly #image: string
  /** Why it may not end; undefined: it may. */
  readonly #mark: string | undefined
  #container: Dockerode.Container | undefined
  #ports: HostPorts = []
  #sharedWith: string | undefined
  #ready: Promise<State> | undefined
  #readyAfterMs = 0
  /** Of the start that was last seen before the trial. */
  #startedAt = ''

  constructor(docker: Dockerode, run: Run, copy: Copy, image: string) {
    this.#docker = docker
    this.#run = run
    this.copy = copy
    this.#image = image
    this.#mark = markOfServer(copy.service, run.project.services)
  }

  get container(): Dockerode.Container {
    if (this.#container === undefined) throw new Error(`${this.copy.name} has no container yet`)
    return this.#container
  }

  /** Where its ports are on the host. */
  get ports(): HostPorts {
    return this.#ports
  }

  /** A line for each port that is not where the file wants it, with what it is about: the next start finds yet another. */
  get movedPorts(): readonly { readonly line: string; readonly about: string }[] {
    const { service, name } = this.copy
    return this.#ports.flatMap(({ container, host }, at) => {
      const wanted = service.ports[at]?.host
      if (wanted === undefined || wanted === host) return []
      const port = `port ${container} of ${name}`
      return [{ line: `${port} is at ${host} on this host, since ${wanted} is taken`, about: `${port} at ${wanted}` }]
    })
  }

  /** @param sharedWith the container whose network it has, if it has none of its own */
  async create(sharedWith?: string): Promise<void> {
    const { service, number } = this.copy
    // chosen here and not by the engine, which would choose others when the container starts again
    const chosen = (sharedWith === undefined ? service.ports : []).map(async (port) => ({
      ...port,
      host: (number === 1 ? port.host : undefined) ?? (await freePort()),
    }))
    this.#ports = await Promise.all(chosen)
    this.#sharedWith = sharedWith
    await this.#create().catch((error: unknown) => this.#refused(error))
  }

  async start(): Promise<void> {
    for (let tries = this.#ports.length + 3; ; tries -= 1) {
      try {
        await this.container.start()
        return
      } catch (error) {
        const taken = takenPort(oneLine(error))
        if (taken === undefined || tries === 0) this.#refused(error)
        const others = this.#ports.map(async (port) =>
          port.host === taken || taken === 0 ? { ...port, host: await freePort() } : port,
        )
        this.#ports = await Promise.all(others)
        await this.container.remove({ force: true, v: true })
        await this.#create().catch((again: unknown) => this.#refused(again))
      }
    }
  }

  /** Waits until it has run for a moment, or is well if it has a health check; a job that ends with 0 has done its work. */
  awaitReady(signal: AbortSignal): Promise<State> {
    return (this.#ready ??= this.#becomesReady(signal))
  }

  async awaitHealthy(signal: AbortSignal): Promise<void> {
    if (!(await this.#probe())) throw this.#failure('others wait until it is healthy, and it has no healthcheck')
    if ((await this.awaitReady(signal)) === 'done') throw await this.#withLog('ended before it was healthy')
  }

  async awaitCompleted(signal: AbortSignal): Promise<void> {
    await this.#await(signal, async () => false, Number.POSITIVE_INFINITY)
  }

  /** @throws ServiceFailed when it has ended with anything but 0, or is no job */
  look(): Promise<State> {
    return this.#await(new AbortController().signal, async () => true)
  }

  /** Waits until it is as ready as a trial needs it to begin. Where it does not come to that, `down` says why. */
  async awaitRecovered(signal: AbortSignal): Promise<void> {
    const [probe, age] = [await this.#probe(), ageing()]
    const giveUpAt = performance.now() + Math.max(RECOVERY_MS, 2 * this.#readyAfterMs)
    for (; !signal.aborted && performance.now() < giveUpAt; await pause(EVERY_MS)) {
      const { State: state } = await this.container.inspect()
      const stays = !state.Restarting && (state.StartedAt === this.#startedAt || age(state) >= STAYS_MS)
      if (hasEnded(state) || (probe ? await probe.isWell(state) : stays)) return
    }
  }

  /** Undefined: it runs, is healthy, and that not only for a moment between two ends; or it has done its work. */
  async down(signal: AbortSignal): Promise<Down | undefined> {
    const probe = await this.#probe()
    const isServer = probe !== undefined || this.#ports.length > 0
    const [age, giveUpAt] = [ageing(), performance.now() + Math.max(GIVE_UP_MS, 2 * this.#readyAfterMs)]
    let wellSince: string | undefined
    for (; ; await pause(EVERY_MS, undefined, { signal })) {
      const { State: state, RestartCount: restarts } = await this.container.inspect()
      // the engine's clock may be ahead of this one
      const ageMs = Math.max(age(state), Date.now() - Date.parse(state.StartedAt))
      if (wellSince !== state.StartedAt && (await probe?.isWell(state))) wellSince = state.StartedAt
      const isWell = probe && wellSince === state.StartedAt
      const [isAgain, leftMs] = [state.StartedAt !== this.#startedAt, giveUpAt - performance.now()]
      const end = endOf({
        state,
        restarts,
        isAgain,
        ageMs,
        isWell,
        isServer,
        mustStay: this.#mark !== undefined,
        leftMs,
      })
      if (end.kind === 'up') return undefined
      if (end.kind === 'down') return { service: this.copy.name, how: end.how, output: await this.log(LOG_LINES) }
    }
  }

  /** By its restart policy, since it was last started by hand. */
  async restarts(): Promise<number> {
    return (await this.container.inspect()).RestartCount
  }

  async runs(): Promise<boolean> {
    return !hasEnded((await this.container.inspect()).State)
  }

  /** @throws ServiceFailed when it has ended with 0, which is no fault of a service, and leaves commands nowhere to run */
  async mustRun(): Promise<void> {
    const { State: state } = await this.container.inspect()
    if (!hasEnded(state) || state.ExitCode !== 0) return
    throw this.#failure(
      'has ended, and the commands run in it: it must stay up, with "command: sleep infinity" for example',
    )
  }

  async log(lines: number): Promise<string> {
    const { Config: config } = await this.container.inspect()
    const written = await this.container.logs({ stdout: true, stderr: true, tail: lines })
    // without a terminal both streams come in frames
    return config.Tty ? written.toString('utf8').trimEnd() : linesOf(written).join('\n')
  }

  /** Empty where it has no container, or the engine keeps no log of it. */
  wholeLog(): Promise<string> {
    return this.log(MOST_LINES).catch(() => '')
  }

  async #create(): Promise<void> {
    const { service } = this.copy
    const options = containerOptions(this.#run, this.copy, this.#image, this.#ports, this.#sharedWith)
    const container = await this.#docker.createContainer(options)
    this.#container = container
    const others = service.network.kind === 'networks' ? service.network.networks.slice(1) : []
    for (const membership of others) {
      const network = this.#docker.getNetwork(networkName(this.#run, membership.network))
      await network.connect({ Container: container.id, EndpointConfig: endpoint(this.#run, membership, this.copy) })
    }
    const written = service.files.flatMap((file) =>
      'content' in file ? [{ ...file, path: file.target.slice(1), content: Buffer.from(file.content) }] : [],
    )
    const files = [...(service.readOnly ? [] : EMPTY_SDK_FILES), ...written]
    if (files.length > 0) await container.putArchive(Buffer.concat([tarEntries(files), TAR_END]), { path: '/' })
  }

  async #becomesReady(signal: AbortSignal): Promise<State> {
    const [probe, age, begun] = [await this.#probe(), ageing(), performance.now()]
    return this.#await(signal, async (state) => {
      if (!probe) return age(state) >= STAYS_MS && !state.Restarting
      this.#readyAfterMs = performance.now() - begun
      if (await probe.isWell(state)) return true
      // it may install the program as it starts
      if (probe.missing === undefined || this.#readyAfterMs < GIVE_UP_MS) return false
      throw this.#failure(`its healthcheck cannot be run in its image: ${probe.missing}`)
    })
  }

  async #probe(): Promise<HealthProbe | undefined> {
    const { Config: config } = await this.container.inspect()
    return HealthProbe.of(this.container, config)
  }

  /** @returns whether it runs, or has ended with 0 */
  async #await(
    signal: AbortSignal,
    isSo: (state: Inspected) => Promise<boolean>,
    giveUpMs = GIVE_UP_MS,
  ): Promise<State> {
    const begun = performance.now()
    for (;;) {
      signal.throwIfAborted()
      const { State: state } = await this.container.inspect()
      if (hasEnded(state)) {
        if (state.ExitCode !== 0) throw await this.#withLog(howItEnded(state))
        if (this.#mark === undefined) return 'done'
        throw await this.#withLog(`ended with 0, though it has ${this.#mark} and nothing waits for it to complete`)
      }
      if (state.Health?.Status === 'unhealthy') throw await this.#withLog(unhealthy(state))
      this.#startedAt = state.StartedAt
      if (await isSo(state)) return 'runs'
      if (state.Restarting && performance.now() - begun > giveUpMs) {
        throw await this.#withLog(howItEnded(state))
      }
      await pause(EVERY_MS, undefined, { signal })
    }
  }

  #refused(error: unknown): never {
    throw new ServiceFailed(
      this.copy.name,
      `${oneLine(error)}${execHint(oneLine(error))} (${this.copy.service.at})`,
      error,
    )
  }

  async #withLog(why: string): Promise<ServiceFailed> {
    const log = bothEnds(await this.wholeLog())
    return this.#failure(log === '' ? `${why}, and has printed nothing` : why + execHint(log), log)
  }

  #failure(why: string, log = ''): ServiceFailed {
    return new ServiceFailed(this.copy.name, `${why} (${this.copy.service.at})${log === '' ? '' : `\n${log}`}`)
  }
}
