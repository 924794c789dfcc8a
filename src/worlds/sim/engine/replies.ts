// How the commands of `docker` read their arguments, and what they say at their end.

import { FlagsInvalid, OTHER_FLAGS, type ParsedFlags, SHORT } from '../../docker-flags.ts'
import { isUnknown } from '../programs/unknown.ts'
import type { DockerClient } from './client.ts'
import type { Container } from './container.ts'
import { checkedFlags } from './flags.ts'

export const SAYS = 'Error response from daemon: '

export const flagsOf = (command: string, args: readonly string[]): ParsedFlags =>
  checkedFlags(args, {
    ...OTHER_FLAGS,
    short: { ...SHORT[''], ...SHORT[command] },
    stopsAtArgument: command === 'exec',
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

export function notRunning(name: string, container: Container | undefined): string {
  return container ? `Container ${container.id} is not running` : `No such container: ${name}`
}
