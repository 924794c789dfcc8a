// A flag of `docker run` that stands behind the image goes to the container's program, and docker says nothing of it.

import type { Command } from '../fleet/manager/read/commands.ts'
import { FlagsInvalid, parseFlags, RUN_FLAGS } from '../worlds/docker-flags.ts'

/** Programs have a `-p`, a `-v` and a `--name` too: only those count that hardly another one takes in this form. */
const OF_DOCKER = new RegExp(
  `^(?:${[
    '--rm',
    '(?:-p|--publish)[ =](?:[\\d.]+:)?\\d+:\\d+(?:/\\w+)?',
    '(?:-v|--volume)[ =]\\S+:/\\S*',
    '(?:-e|--env)[ =][A-Z][A-Z\\d_]*=\\S*',
    '--restart[ =](?:always|unless-stopped|on-failure)',
    '--net(?:work)?[ =]host',
  ].join('|')})(?= |$)`,
)

/** A line, or none. */
export function flagBehindImage([program, ...args]: Command): readonly string[] {
  const at = args.findIndex((word) => word === 'run' || word === 'create')
  if (program !== 'docker' || at < 0 || !['', 'container'].includes(args.slice(0, at).join(' '))) return []
  const [image = '', ...behind] = argumentsIn(args.slice(at + 1))
  // a variable may be more flags, and a command has flags of its own
  if (image.startsWith('$') || behind[0]?.startsWith('-') !== true) return []
  const [flag] = behind.flatMap((_, index) => OF_DOCKER.exec(behind.slice(index).join(' '))?.[0] ?? [])
  return flag === undefined
    ? []
    : [`${flag} goes to the program of ${image}: for docker it is expected before the image`]
}

function argumentsIn(args: readonly string[]): readonly string[] {
  try {
    return parseFlags(args, RUN_FLAGS).rest
  } catch (error) {
    if (error instanceof FlagsInvalid) return [] // the unit fails, and says why
    throw error
  }
}
