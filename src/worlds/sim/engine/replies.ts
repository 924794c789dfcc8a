// How the commands of `docker` read their arguments, and what they say at their end.

import type { DockerClient } from './client.ts'
import type { Container } from './container.ts'
import { FlagsInvalid, OTHER_FLAGS, type ParsedFlags, parseFlags, SHORT } from './flags.ts'

export const SAYS = 'Error response from daemon: '

export const flagsOf = (command: string, args: readonly string[]): ParsedFlags =>
  parseFlags(args, {
    ...OTHER_FLAGS,
    short: {
      ...SHORT[''],
      ...SHORT[command],
      ...(args[0] === 'rm' && SHORT['rm']),
      ...(command.endsWith('inspect') && { f: 'format' }),
    },
    stopsAtArgument: command === 'exec',
  })

export function atLeastOne(args: readonly string[]): readonly [string, ...string[]] {
  const [first, ...rest] = args
  if (first === undefined) throw new FlagsInvalid('requires at least 1 argument.')
  return [first, ...rest]
}

export const finish = (client: DockerClient, problem: string | undefined): void =>
  client.end(problem === undefined ? 0 : 1, `${SAYS}${problem ?? ''}`)

export function notRunning(name: string, container: Container | undefined): string {
  return container ? `Container ${container.id} is not running` : `No such container: ${name}`
}
