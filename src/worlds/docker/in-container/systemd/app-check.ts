// Checks whether a unit's app answers, without connecting to it: the engine's proxy accepts connections to a published port even
// before the app listens.

import { behaviourOf } from '../../../../machine/app.ts'
import { namesOfImage, type AppSpecs, specOf } from '../../../../machine/app-spec.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import { type CommandLine, containerOf, detaches, isEngineClient, startsContainer } from './container-of.ts'
import { type RunningContainer, runningContainers } from './engine.ts'
import { commandLine, processesOfContainer, processesOfUnit } from './cgroups.ts'
import { type Listening, listeningOf } from './listening-ports.ts'
import { isPreparing, scriptOf } from './preparing.ts'
import { reachablePorts } from './reachable-ports.ts'

/** By what is known that it answers, or why it does not; undefined: it has no port, health check or notification to tell. */
export type Answering = { readonly by: string } | { readonly silent: string } | undefined

export interface AppCheckResult {
  readonly answering: Answering
  /** The container that it runs, unless that is detached. */
  readonly container: RunningContainer | undefined
  /** It has started that container, and does not just look on, as by `docker logs`. */
  readonly hasStarted: boolean
  /** The ports of the machine on which it is reached. */
  readonly reached: () => readonly number[]
}

export interface AppCheckOptions {
  readonly unit: UnitName
  /** The unit's `ControlGroup`. */
  readonly group: string
  /** Unix time in milliseconds. */
  readonly startedAt: number
  /** It is of the type `notify`, and has notified systemd. */
  readonly notified: boolean
  readonly apps: AppSpecs
  /** Runs a command of the user's on the machine; true: it has ended well. */
  readonly check: (command: string) => Promise<boolean>
}

export async function checkApp({
  unit,
  group,
  startedAt,
  notified,
  apps,
  check,
}: AppCheckOptions): Promise<AppCheckResult> {
  const pids = processesOfUnit(group)
  const commands = pids.map(commandLine)
  const isContainer = commands.some(isEngineClient)
  // one that is being detached would be seen to answer only where a check falls into the moment before its command ends
  const attached = commands.filter((command) => !detaches(command))
  const container = isContainer ? containerOf(attached, await runningContainers(), startedAt) : undefined
  const spec = specOf(apps, unit, [...commands.flat(), ...(container ? namesOfImage(container.image) : [])])
  const scripts = (): readonly string[] => pids.map((pid, index) => scriptOf(pid, commands[index] ?? []))
  const isOnItsWay = (): boolean => commands.some(startsContainer) || (!notified && isPreparing(commands, scripts))
  const answering = async (): Promise<Answering> => {
    if (spec?.check !== undefined)
      return (await check(spec.check)) ? { by: 'its check' } : { silent: 'its check fails' }
    if (container && container.health !== 'none') {
      return container.health === 'healthy'
        ? { by: 'its health check' }
        : { silent: `its container is ${container.health}` }
    }
    if (!container && isOnItsWay()) return { silent: 'its container does not run yet' }
    const expected = spec?.port === undefined ? (container?.published ?? appPorts(commands)) : [spec.port]
    const listening = container
      ? listeningOf(processesOfContainer(container.id)).filter(({ local }) => !local)
      : isContainer
        ? [] // the ports of the `docker` command are not the unit's
        : listeningOf(pids)
    return byPort(expected, listening) ?? (notified ? { by: 'its word to systemd' } : undefined)
  }
  return {
    answering: await answering(),
    container,
    hasStarted:
      container !== undefined && containerOf(attached.filter(startsContainer), [container], startedAt) !== undefined,
    reached: () => reachablePorts(container, isContainer ? [] : pids),
  }
}

function byPort(expected: readonly number[], listening: readonly Listening[]): Answering {
  const found = listening.find(({ port }) => expected.length === 0 || expected.includes(port))
  if (found) return { by: `port ${found.port}` }
  return expected.length === 0 ? undefined : { silent: `nothing listens on port ${expected.join(' or ')}` }
}

/** The trial's own app says on which port it will answer. */
const appPorts = (commands: readonly CommandLine[]): readonly number[] =>
  commands.flatMap((command) => {
    const at = command.indexOf('/usr/bin/app') // an interpreter stands before it
    return at < 0 ? [] : (behaviourOf(command.slice(at))?.serves?.port ?? [])
  })
