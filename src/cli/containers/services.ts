// The services of a compose file, started anew for each run: with their workload, and with hands that do things to them.

import { randomBytes } from 'node:crypto'
import { namesOfCopies, type Project } from '../../containers/compose/project.ts'
import { ComposeInvalid } from '../../containers/compose/read.ts'
import { CannotDo, type CommandRunner } from '../../containers/contract.ts'
import { FaultScheduleInvalid } from '../../containers/trial/codec.ts'
import { ScheduleMisfit } from '../../containers/trial/conductor.ts'
import type { StartSubject } from '../../containers/trial/ports.ts'
import type { TriedServices } from '../../containers/trial/result.ts'
import { addressesOf, portsOf, unusualVariables } from '../../containers/workload/addresses.ts'
import { ofOneTemplate, readTemplate, WorkloadInvalid } from '../../containers/workload/template.ts'
import { printableLine } from '../../reporting/printable.ts'
import { UsageError } from '../exit.ts'
import { warn } from '../terminal.ts'
import type { ContainerFlags } from './flags.ts'
import { hostFiles } from './host-files.ts'
import { readInShell, type ReadProject } from './shell.ts'

const LOG_LINES = 200

/** @throws UsageError where no workload is named */
export function triedServices({ compose = [], workload }: ContainerFlags): TriedServices {
  if (workload === undefined) {
    throw new UsageError(
      '--compose: expected --workload too, a folder with commands that work the services: parallel_driver_…, finally_…',
    )
  }
  return { compose, workload }
}

/** Where the commands are: `service:/folder`, or a folder of this host. */
export function placeOf(workload: string): { readonly service?: string; readonly folder: string } {
  const [, service, folder] = /^([\w.-]{2,}|[^\W\d]):(\/.*)$/.exec(workload) ?? []
  return service === undefined || folder === undefined ? { folder: workload } : { service, folder }
}

/**
 * Reads what is to be tried, and finds mistakes that need no engine, so that nobody waits to hear of them.
 * @param profiles in place of those that the shell names
 * @throws what `toldPlainly` puts in plain words
 */
export async function projectOf(
  { compose, workload }: TriedServices,
  profiles?: readonly string[],
): Promise<ReadProject> {
  const [first, ...others] = compose.map((path) => hostFiles.resolve('.', path))
  if (first === undefined) throw new UsageError('--compose: expected a file')
  const read = readInShell([first, ...others], ownVariables(), profiles)
  const { project } = read
  for (const note of project.notes) warn(note)
  const { service, folder } = placeOf(workload)
  if (service === undefined) {
    const { HostCommands } = await import('../../worlds/docker/containers/commands-on-host.ts')
    await using commands = await HostCommands.open(folder, {})
    readTemplate(ofOneTemplate(await commands.list(), 0))
    for (const line of unusualVariables(portsOf(project.services))) warn(line)
    return read
  }
  const names = [...new Set(project.services.flatMap((each) => [each.name, ...namesOfCopies(each)]))]
  if (names.includes(service)) return read
  throw new UsageError(`--workload: no service is called ${service}, expected ${names.join(', ')}`)
}

export interface OpenServices extends AsyncDisposable {
  readonly start: StartSubject
}

/**
 * Images and networks are made once, and all is removed when this is disposed of.
 * @throws what `toldPlainly` puts in plain words
 */
export async function openServices(
  project: Project,
  { workload }: TriedServices,
  { say, signal }: { readonly say: (text: string) => void; readonly signal: AbortSignal },
): Promise<OpenServices> {
  const { findEngine } = await import('../../worlds/docker/engine/find-engine.ts')
  const { prepareServices } = await import('../../worlds/docker/containers/services.ts')
  const { containerHands } = await import('../../worlds/docker/containers/hands.ts')
  const { runLabels } = await import('../../worlds/docker/cleanup/run-labels.ts')
  const { ensureHandsImage } = await import('../../worlds/docker/images/ensure-images.ts')
  const { withSignal } = await import('../../worlds/docker/images/registry.ts')
  const { ContainerCommands } = await import('../../worlds/docker/containers/commands.ts')
  const { CommandKiller } = await import('../../worlds/docker/containers/kill-commands.ts')
  const { HostCommands } = await import('../../worlds/docker/containers/commands-on-host.ts')
  const engine = await findEngine()
  const labels = runLabels(`seatrial-hands-${randomBytes(4).toString('hex')}`)
  const { docker } = engine
  const killer = new CommandKiller({ docker, image: await withSignal(engine, signal, ensureHandsImage), labels })
  const prepared = await prepareServices(engine, project, {
    commandsIn: (container, inside) => new ContainerCommands(container, inside, killer),
    onProgress: say,
    onNote: (line) => warn(printableLine(line)),
    signal,
  })
  const { service, folder } = placeOf(workload)
  const ports = portsOf(project.services)
  return {
    start: async (until) => {
      await using made = new AsyncDisposableStack()
      const services = made.use(await prepared.start(until))
      const runner: CommandRunner =
        service === undefined
          ? services.hearing(
              made.use(await HostCommands.open(folder, { ...process.env, ...addressesOf(services.ports, ports) })),
            )
          : services.commandsIn(service, folder)
      const hands = made.use(await containerHands(engine, services.targets, { labels }))
      const kept = made.move()
      return {
        services: services.targets.map((target) => target.service),
        hands,
        runner,
        down: (signal) => services.down(signal),
        recovered: (signal) => services.recovered(signal),
        gone: () => services.gone(),
        restartsOf: (name) => services.restartsOf(name),
        logOf: (name) => services.logOf(name, LOG_LINES),
        [Symbol.asyncDispose]: () => kept.disposeAsync(),
      }
    },
    [Symbol.asyncDispose]: () => prepared[Symbol.asyncDispose](),
  }
}

export const ownVariables = (): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  )

/** What is wrong with what somebody wrote is theirs to mend: one line, and no stack. @param file that it is about */
export async function toldPlainly<T>(file: string | undefined, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (!(error instanceof Error) || !THEIRS.some((kind) => error instanceof kind)) throw error
    const isList = error instanceof CannotDo || error instanceof WorkloadInvalid
    const why = isList ? error.message.replaceAll('\n', '; ') : error.message
    throw new UsageError(file === undefined ? why : `${file}: ${why}`, { cause: error })
  }
}

const THEIRS = [ComposeInvalid, WorkloadInvalid, ScheduleMisfit, FaultScheduleInvalid, CannotDo]
