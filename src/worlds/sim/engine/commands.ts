// The commands of `docker`, by their names. Those that are only asked for what they print do nothing here: queries.ts.

import { FlagsInvalid } from '../../docker-flags.ts'
import { isPrinted, isUnknown, nameIn } from '../programs/unknown.ts'
import type { DockerClient } from './client.ts'
import type { Container } from './container.ts'
import { SIGNAL } from './flag-values.ts'
import { IMAGE_COMMANDS } from './image-commands.ts'
import { network } from './network-commands.ts'
import { pruneCommand } from './prune.ts'
import {
  atLeastOne,
  type Command,
  exactlyOne,
  exactlyTwo,
  finish,
  flagsOf,
  group,
  nothing,
  notRunning,
} from './replies.ts'
import { signalName } from './run-request.ts'
import { create, exec, run, startAttached } from './starting.ts'
import { volume } from './volume-commands.ts'

export const COMMANDS: Readonly<Record<string, Command>> = {
  run,
  create,
  start: (client, args) => {
    const { on, rest } = flagsOf('start', args)
    const [first] = rest.map((name) => client.find(name))
    if (first && rest.length === 1 && (on.has('attach') || on.has('interactive'))) return startAttached(client, first)
    each(client, rest, (container, answer) => client.engine.start(container, client.starter(true), answer))
  },
  stop: stopping('stop'),
  restart: stopping('restart'),
  kill: (client, args) => {
    const { rest, values } = flagsOf('kill', args)
    const signal = signalName(values.get('signal')?.at(-1) ?? 'KILL')
    if (!SIGNAL.test(signal) && !isUnknown(signal)) return finish(client, `Invalid signal: ${signal}`)
    each(client, rest, (container, answer) => answer(client.engine.kill(container, signal)))
  },
  rm: (client, args) => {
    const { on, rest } = flagsOf('rm', args)
    const force = on.has('force')
    if (on.has('link')) return client.end(0)
    each(client, rest, (container, answer) => client.engine.remove(container, force, answer), force)
  },
  wait: (client, args) => {
    const [name] = atLeastOne(args)
    const container = client.find(name)
    if (!container) return finish(client, `No such container: ${name}`)
    const ended = (): void => client.endWith(`${container.exitCode}`)
    if (container.state !== 'running') return ended()
    container.watchers.add({ answers: () => {}, ended })
  },
  attach: (client, args) => {
    const name = exactlyOne('attach', flagsOf('attach', args).rest)
    const container = client.find(name)
    if (container?.state !== 'running') return finish(client, notRunning(name, container))
    client.attach(container)
    client.follow(container)
  },
  logs: (client, args) => {
    const { on, rest } = flagsOf('logs', args)
    const name = exactlyOne('logs', rest)
    const container = client.find(name)
    if (!container) return finish(client, `No such container: ${name}`)
    if (!on.has('follow') || container.state !== 'running') return client.end(0)
    container.watchers.add({ answers: () => {}, ended: () => client.end(0) })
  },
  exec,
  inspect: inspectAs('object'),
  'container-inspect': inspectAs('container'),
  'image-inspect': inspectAs('image'),
  rename: (client, args) => {
    const [from, to = ''] = atLeastOne(args)
    const container = client.find(from)
    finish(
      client,
      container ? client.engine.rename(container, nameIn(client.order.unit, to)) : `No such container: ${from}`,
    )
  },
  cp,
  ...IMAGE_COMMANDS,
  ps: lists,
  images: lists,
  network,
  volume,
  'container-prune': pruneCommand('container'),
  'image-prune': pruneCommand('image'),
  system: group({ prune: pruneCommand('system'), df: nothing, events: nothing, info: nothing }),
  top: needsRunning,
  port: needsRunning,
  pause: needsRunning,
  unpause: needsRunning,
  ...Object.fromEntries(
    `builder buildx config context diff events export import info load login logout manifest node plugin
     push save search secret service stack stats swarm trust update version`
      .split(/\s+/)
      .map((name) => [name, nothing] as const),
  ),
}

/** Does the same to all containers that are named, and ends when the last answers. */
function each(
  client: DockerClient,
  names: readonly string[],
  act: (container: Container, answer: (problem?: string) => void) => void,
  mayBeMissing = false,
): void {
  const meant = atLeastOne(names)
  let open = meant.length
  let last: string | undefined
  const answer = (problem?: string): void => {
    last = problem ?? last
    if (--open === 0) finish(client, last)
  }
  for (const name of meant) {
    const container = client.find(name)
    if (container) act(container, answer)
    else answer(mayBeMissing || isPrinted(name) ? undefined : `No such container: ${name}`)
  }
}

function stopping(how: 'stop' | 'restart'): Command {
  return (client, args) => {
    const { rest, values } = flagsOf(how, args)
    const seconds = (values.get('time') ?? values.get('timeout'))?.at(-1)
    each(client, rest, (container, answer) => {
      const withinMs = seconds === undefined || isUnknown(seconds) ? container.made.stopMs : Number(seconds) * 1_000
      client.engine[how](container, withinMs, answer)
    })
  }
}

function inspectAs(unsaid: string): Command {
  return (client, args) => {
    const { rest, values } = flagsOf('inspect', args)
    const type = values.get('type')?.at(-1) ?? unsaid
    const { images, networks, volumes } = client.engine
    const containers = { has: (name: string) => client.find(name) !== undefined }
    const kinds = { container: containers, image: images, network: networks, volume: volumes }
    const isThere = (name: string): boolean =>
      Object.entries(kinds).some(([kind, all]) => (type === 'object' || type === kind) && all.has(name))
    if (!args.some(isUnknown)) atLeastOne(rest)
    const missing = rest.find((name) => !isThere(name))
    client.end(missing === undefined ? 0 : 1, `Error: No such ${type}: ${missing ?? ''}`)
  }
}

function lists(client: DockerClient, args: readonly string[], command: string): void {
  const { rest } = flagsOf(command, args)
  if (command === 'ps' && !rest.every(isUnknown)) throw new FlagsInvalid('"docker ps" accepts no arguments.')
  client.end(0)
}

/** No files are kept: only the container has to be there. */
function cp(client: DockerClient, args: readonly string[]): void {
  const paths = exactlyTwo(
    'cp',
    args,
    args.filter((word) => !/^-./.test(word)),
  )
  if (paths === undefined || paths.some(isUnknown)) return client.end(0)
  const [name] = paths.flatMap((path) => /^([^/.][^:]*):/.exec(path)?.[1] ?? [])
  if (name === undefined) throw new FlagsInvalid('must specify at least one container source')
  finish(client, client.find(name) ? undefined : `No such container: ${name}`)
}

function needsRunning(client: DockerClient, args: readonly string[], command: string): void {
  const [name] = atLeastOne(flagsOf(command, args).rest)
  const container = client.find(name)
  finish(client, container?.state === 'running' ? undefined : notRunning(name, container))
}
