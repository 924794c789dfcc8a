// Finds the container that a unit runs. The unit's own process is only the `docker` command, so its arguments are parsed.

import { basename } from 'node:path'
import { type FlagSet, FlagsInvalid, OTHER_FLAGS, parseFlags, RUN_FLAGS, SHORT } from '../../../docker-flags.ts'
import type { RunningContainer } from './engine.ts'

export type CommandLine = readonly string[]

export const isEngineClient = ([program = '']: CommandLine): boolean => basename(program) === 'docker'

/** Whether it is a `docker run --detach` or a plain `docker start`, whose container is meant to outlive the command. */
export const detaches = (command: CommandLine): boolean => subjectOf(command).detaches === true

/** Whether the command starts a container. Until that runs, the unit cannot answer. */
export const startsContainer = (command: CommandLine): boolean => subjectOf(command).starts === true

/**
 * The container that a `docker run`, `start` or `attach` is about. It is named there, or else it is one of the image that is
 * named there, younger than the command.
 * @param since when the unit's main process started, Unix time in milliseconds
 */
export function containerOf(
  commands: readonly CommandLine[],
  containers: readonly RunningContainer[],
  since: number,
): RunningContainer | undefined {
  const subjects = commands.map(subjectOf)
  const names = new Set(subjects.flatMap((subject) => subject.names ?? []))
  const images = new Set(subjects.map((subject) => subject.image))
  return (
    containers.find(({ name, id }) => names.has(name) || names.has(id) || names.has(id.slice(0, 12))) ??
    containers.find(({ image, createdAt }) => images.has(image) && createdAt >= Math.floor(since / 1_000))
  )
}

/** What a command says of its own container. It may speak of others too, as in `--link` or to its app. */
interface Subject {
  readonly names?: readonly string[]
  /** Of one that has no name. */
  readonly image?: string | undefined
  readonly starts?: true
  readonly detaches?: boolean
}

const VERBS: ReadonlySet<string> = new Set(['run', 'start', 'attach', 'exec', 'logs', 'wait'])

function subjectOf(command: CommandLine): Subject {
  if (!isEngineClient(command)) return {}
  const at = command.findIndex((word) => VERBS.has(word))
  const [verb, args] = [command[at], command.slice(at + 1)]
  if (verb === undefined) return {}
  try {
    return verb === 'run' ? ofRun(args) : ofOther(verb, args)
  } catch (error) {
    if (error instanceof FlagsInvalid) return {} // the client refuses them too
    throw error
  }
}

function ofRun(args: CommandLine): Subject {
  const { values, on, rest } = parseFlags(args, withNewer(RUN_FLAGS))
  const names = values.get('name')?.slice(-1)
  return { ...(names ? { names } : { image: rest[0] }), starts: true, detaches: on.has('detach') }
}

function ofOther(verb: string, args: CommandLine): Subject {
  const stopsAtArgument = verb === 'exec' // the rest is its command
  const { on, rest } = parseFlags(args, withNewer({ ...OTHER_FLAGS, short: { ...SHORT[verb] }, stopsAtArgument }))
  if (verb !== 'start') return { names: stopsAtArgument ? rest.slice(0, 1) : rest }
  return { names: rest, starts: true, detaches: !on.has('attach') && !on.has('interactive') }
}

/** A machine's client may know more flags than are listed. Nearly all take a value. */
const withNewer = (flags: FlagSet): FlagSet => ({ ...flags, values: { has: (name) => !flags.switches.has(name) } })
