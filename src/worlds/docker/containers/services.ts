// Runs the services of a compose file on the Docker engine. Start here: `startServices` for one trial, `prepareServices` for many.

import { randomBytes } from 'node:crypto'
import type Dockerode from 'dockerode'
import type { Project } from '../../../containers/compose/project.ts'
import { isAwaitedJob, isOptional } from '../../../containers/compose/roles.ts'
import type { CommandRunner, RunningServices } from '../../../containers/contract.ts'
import { ServiceFailed } from '../../../containers/service-failed.ts'
import { jobLabel } from '../cleanup/jobs.ts'
import { RUN_LABEL, runLabels } from '../cleanup/run-labels.ts'
import { sweepLeftovers, sweepRun } from '../cleanup/sweep-runs.ts'
import type { Engine } from '../engine/find-engine.ts'
import { LOOPBACK, portHostOf } from '../engine/port-host.ts'
import { allOf } from '../provisioning/pods.ts'
import { ServiceContainer } from './service-container.ts'
import { hearingServices } from './sdk-file.ts'
import { withSignal } from '../images/registry.ts'
import { ensureServiceImages } from './services-images.ts'
import { createNetworks } from './services-networks.ts'
import { copiesOf, type Run, volumeOptions } from './services-options.ts'
import { excused, startInOrder } from './start-order.ts'

export interface ServicesOptions {
  /** Runs the commands in a folder of a container. */
  readonly commandsIn: (container: Dockerode.Container, folder: string) => CommandRunner
  /** A line for each thing that takes long. */
  readonly onProgress?: (line: string) => void
  /** A line for each thing that is not as the file has it: once, however many starts there are. */
  readonly onNote?: (line: string) => void
  readonly signal?: AbortSignal
}

/** Where a port of a container is reached from here. */
export interface PublishedPort {
  readonly service: string
  /** That of the container. */
  readonly port: number
  readonly protocol: string
  readonly host: string
  readonly hostPort: number
}

export interface Services extends RunningServices {
  readonly ports: readonly PublishedPort[]
  /** Commands that run elsewhere, and also tell what the services assert. */
  hearing(commands: CommandRunner): CommandRunner
  /** Waits, for a while, until those that run are as ready as when the trial began. */
  recovered(signal: AbortSignal): Promise<void>
  /** Which do not run or were left out, in words; but for jobs that others have waited for. */
  gone(): Promise<readonly string[]>
  /** How often its restart policy has started it, since it was last started by hand. */
  restartsOf(service: string): Promise<number>
}

/** What trials have in common: images, and networks, which go when it is disposed of. */
export interface PreparedServices extends AsyncDisposable {
  /** New containers and empty volumes. @throws ServiceFailed when one does not come up; nothing of this start is left then */
  start(signal?: AbortSignal): Promise<Services>
}

/**
 * The services of a compose file, once all are healthy or run.
 * @throws ServiceFailed when one does not come up; nothing is left then
 */
export async function startServices(engine: Engine, project: Project, options: ServicesOptions): Promise<Services> {
  const prepared = await prepareServices(engine, project, options)
  try {
    const services = await prepared.start()
    const dispose = async (): Promise<void> => {
      await services[Symbol.asyncDispose]()
      await prepared[Symbol.asyncDispose]()
    }
    return { ...services, [Symbol.asyncDispose]: dispose }
  } catch (error) {
    await prepared[Symbol.asyncDispose]()
    throw error
  }
}

/** @throws ServiceFailed when an image cannot be had */
export async function prepareServices(
  engine: Engine,
  project: Project,
  options: ServicesOptions,
): Promise<PreparedServices> {
  const { onProgress: say = () => {} } = options
  const tell = onceEach(options.onNote)
  const { docker } = engine
  await sweepLeftovers(engine)
  const runId = `seatrial-${project.name}-${randomBytes(4).toString('hex')}`
  const labels = { ...runLabels(runId), ...(await jobLabel(docker)) }
  const portHost = await portHostOf(engine).catch(() => LOOPBACK)
  const run: Run = { runId, networksOf: runId, labels, project, portHost }
  const remove = (id: string): Promise<void> =>
    sweepRun(engine, id, (why) => tell(`something is left in Docker: ${why}`))
  let starts = 0
  try {
    const [images] = await allOf([
      withSignal(engine, options.signal, (it) => ensureServiceImages(it, project.services, project.name, say)),
      createNetworks(docker, run, tell),
    ])
    return {
      start: async (signal) => {
        starts += 1
        const id = `${runId}-${starts}`
        const started: Run = { ...run, runId: id, labels: { ...labels, [RUN_LABEL]: id } }
        const all = project.services.flatMap((service) =>
          copiesOf(service).map((copy) => new ServiceContainer(docker, started, copy, images.get(service.name) ?? '')),
        )
        try {
          const services = await startAll(docker, started, all, { ...options, tell }, signal)
          return { ...services, [Symbol.asyncDispose]: () => remove(id) }
        } catch (error) {
          if (error instanceof ServiceFailed) error.with(await logsOf(all))
          await remove(id)
          throw error
        }
      },
      [Symbol.asyncDispose]: () => remove(runId),
    }
  } catch (error) {
    await remove(runId)
    throw error
  }
}

type Tell = (line: string, about?: string) => void

function onceEach(note: ServicesOptions['onNote']): Tell {
  const told = new Set<string>()
  return (line, about = line) => {
    if (!told.has(about)) note?.(line)
    told.add(about)
  }
}

async function startAll(
  docker: Dockerode,
  run: Run,
  all: readonly ServiceContainer[],
  { commandsIn, tell, signal: outer }: ServicesOptions & { readonly tell: Tell },
  inner?: AbortSignal,
): Promise<Omit<Services, typeof Symbol.asyncDispose>> {
  const { services, volumes } = run.project
  const failed = new AbortController()
  const signal = AbortSignal.any([failed.signal, ...[outer, inner].filter((each) => each !== undefined)])
  await allOf(volumes.map((volume) => docker.createVolume(volumeOptions(run, volume))))
  await startInOrder(services, all, signal, { abort: (error) => failed.abort(error), tell })
  // some may have ended while others were still starting
  const states = await Promise.all(
    all.map((each) =>
      each
        .awaitReady(signal)
        .then(() => each.look())
        .catch(excused(isOptional(each.copy.service, services))),
    ),
  )
  const running = all.filter((_, at) => states[at] === 'runs')
  const leftOut = all.filter((_, at) => states[at] instanceof ServiceFailed)
  if (running.length === 0) throw new ServiceFailed(all.map(({ copy }) => copy.name).join(', '), 'all have ended')
  for (const [at, { copy, movedPorts }] of all.entries()) {
    const state = states[at]
    if (state === 'done') tell(`${copy.name} has done its work and ended`)
    if (state instanceof ServiceFailed)
      tell(`not on trial, since no service requires it: ${state.firstLine}`, copy.name)
    for (const { line, about } of movedPorts) tell(line, about)
  }
  // one that is not healthy may answer all the same
  const reachable = await those(all, async (each) => running.includes(each) || (leftOut.includes(each) && each.runs()))
  const containers = all.map(({ container }) => container)
  const find = (name: string): ServiceContainer => {
    const found = all.find(({ copy }) => copy.name === name) ?? all.find(({ copy }) => copy.service.name === name)
    if (!found) throw new Error(`no service is called ${name}`)
    return found
  }
  const withCommands = new Set<ServiceContainer>()
  return {
    targets: running.map(({ copy, container }) => ({ service: copy.name, id: container.id })),
    ports: reachable.flatMap(({ copy, ports }) =>
      ports.map(({ container: port, protocol, host: hostPort }) => ({
        ...{ service: copy.name, port, protocol },
        ...{ host: run.portHost.host, hostPort },
      })),
    ),
    down: async (until) => {
      const down = (await Promise.all(running.map((each) => each.down(until)))).flatMap((one) => one ?? [])
      if (down.length === 0) for (const each of withCommands) await each.mustRun()
      return down
    },
    recovered: async (until) => {
      await allOf(running.map((each) => each.awaitRecovered(until)))
    },
    gone: async () => {
      const others = all.filter((each) => !leftOut.includes(each) && !isAwaitedJob(each.copy.service, services))
      const ended = await those(others, async (each) => !(await each.runs()))
      return [
        ...leftOut.map(({ copy }) => `${copy.name} did not come up`),
        ...ended.map(({ copy }) => `${copy.name} has ended`),
      ]
    },
    restartsOf: (name) => find(name).restarts(),
    logOf: (name, lines) => find(name).log(lines),
    commandsIn: (name, folder) => {
      const { container } = find(name)
      withCommands.add(find(name))
      return hearingServices(
        commandsIn(container, folder),
        containers.filter((other) => other !== container),
      )
    },
    hearing: (commands) => hearingServices(commands, containers),
  }
}

/** Of all: why one has failed may be in the log of another. */
const logsOf = async (all: readonly ServiceContainer[]): Promise<Readonly<Record<string, string>>> =>
  Object.fromEntries(await Promise.all(all.map(async (each) => [each.copy.name, await each.wholeLog()] as const)))

async function those<T>(all: readonly T[], isSo: (each: T) => Promise<boolean>): Promise<readonly T[]> {
  const answers = await Promise.all(all.map(isSo))
  return all.filter((_, at) => answers[at])
}
