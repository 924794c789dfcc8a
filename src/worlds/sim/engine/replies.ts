// How the commands of `docker` read their arguments, and what they say at their end.

import { FlagsInvalid, OTHER_FLAGS, type ParsedFlags, SHORT } from '../../docker-flags.ts'
import { isUnknown } from '../programs/unknown.ts'
import type { DockerClient } from './client.ts'
import type { Container } from './container.ts'
import { checkedFlags } from './flags.ts'

/** @throws FlagsInvalid */
export type Command = (client: DockerClient, args: readonly string[], name: string) => void

export const nothing: Command = (client) => client.end(0)

/** A command that has commands of its own, as `docker network` has. Alone it prints its usage. */
export const group =
  (commands: Readonly<Record<string, Command>>): Command =>
  (client, [first = '--help', ...args], name) => {
    const command = Object.hasOwn(commands, first) ? commands[first] : undefined
    if (command) command(client, args, `${name} ${first}`)
    else
      client.end(first === '--help' || isUnknown(first) ? 0 : 1, `docker: '${name} ${first}' is not a docker command.`)
  }

export const SAYS = 'Error response from daemon: '

export const flagsOf = (command: string, args: readonly string[]): ParsedFlags =>
  checkedFlags(args, {
    ...OTHER_FLAGS,
    short: { ...SHORT[''], ...SHORT[command] },
    stopsAtArgument: command === 'exec' || command === 'top',
  })

export function atLeastOne(args: readonly string[]): readonly [string, ...string[]] {
  const [first, ...rest] = args
  if (first === undefined) throw new FlagsInvalid('requires at least 1 argument.')
  return [first, ...rest]
}

/** systemd hands `>` and `&&` on like any other word, and a command for one thing refuses them. */
export function exactlyOne(command: string, args: readonly string[]): string {
  const [first] = args
  if (first === undefined || args.length > 1) throw new FlagsInvalid(`"docker ${command}" requires exactly 1 argument.`)
  return first
}

/**
 * Undefined: a variable among the words may be any number of arguments.
 * @param words all that the command was given @param rest those that are no flags
 * @throws FlagsInvalid
 */
export function exactlyTwo(
  command: string,
  words: readonly string[],
  rest: readonly string[],
): readonly [string, string] | undefined {
  const [first, second, more] = rest
  if (first !== undefined && second !== undefined && more === undefined) return [first, second]
  if (words.some(isUnknown)) return undefined
  throw new FlagsInvalid(`"docker ${command}" requires exactly 2 arguments.`)
}

/** @throws FlagsInvalid */
export function imageNamed(name: string): string {
  if (isUnknown(name)) return name
  const repository = name.replace(/^[^/]*[.:][^/]*\//, '').replace(/[:@].*$/, '')
  if (/[A-Z]/.test(repository))
    throw new FlagsInvalid(`invalid reference format: repository name (${name}) must be lowercase`)
  if (!REFERENCE.test(name)) throw new FlagsInvalid(`invalid reference format: ${JSON.stringify(name)}`)
  return name
}

/** A registry, a path, a tag and a digest, of which none may be empty. Source: github.com/distribution/reference. */
const REFERENCE = /^(?:[\w.-]+(?::\d+)?\/)?\w[\w.-]*(?:\/\w[\w.-]*)*(?::\w[\w.-]*)?(?:@\w+:\w+)?$/

export const finish = (client: DockerClient, problem: string | undefined): void =>
  client.end(problem === undefined ? 0 : 1, `${SAYS}${problem ?? ''}`)

/** Goes on where it fails for one of the names, and ends with the last problem. */
export function finishEach(
  client: DockerClient,
  names: readonly string[],
  act: (name: string) => string | undefined,
): void {
  const problems = atLeastOne(names).map((name) => act(name))
  finish(
    client,
    problems.findLast((problem) => problem !== undefined),
  )
}

export function notRunning(name: string, container: Container | undefined): string {
  return container ? `Container ${container.id} is not running` : `No such container: ${name}`
}
