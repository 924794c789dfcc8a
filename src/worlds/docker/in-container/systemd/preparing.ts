// Tells a unit whose script is still on the way to its container, as in `docker pull … && exec docker run …`, from one that runs and
// has nothing to answer with.

import { readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { type CommandLine, isEngineClient } from './container-of.ts'

/** Commands that end by themselves, and come before a start. */
const BEFORE: ReadonlySet<string> = new Set([
  ...['login', 'pull', 'build', 'load', 'import', 'tag', 'create'],
  ...['stop', 'kill', 'rm', 'rmi', 'down', 'prune'],
])
/** Commands that may go on for ever. Their arguments can be any word. */
const LASTING: ReadonlySet<string> = new Set([
  'run',
  'start',
  'up',
  'attach',
  'exec',
  'logs',
  'wait',
  'events',
  'stats',
])

const STARTS = /\s(?:run|start|up)(?:\s|$)/
const SHELL = /^(?:ba|da|a|z|k)?sh$/

/**
 * A job that only pulls or clears up is not on the way to anything.
 * @param scripts what the unit's shells go through; asked for only where it matters
 */
export const isPreparing = (commands: readonly CommandLine[], scripts: () => readonly string[]): boolean =>
  commands.some(comesBefore) && scripts().some((script) => STARTS.test(script))

const comesBefore = (command: CommandLine): boolean =>
  isEngineClient(command) && BEFORE.has(command.find((word) => BEFORE.has(word) || LASTING.has(word)) ?? '')

/** Empty: the process is no shell. */
export function scriptOf(pid: number, [program = '', ...args]: CommandLine): string {
  if (!SHELL.test(basename(program))) return ''
  const files = args.map((word) => textOf(join(`/proc/${pid}`, word.startsWith('/') ? 'root' : 'cwd', word)))
  return files.find((text) => text !== undefined) ?? args.join(' ')
}

const MOST_BYTES = 1_000_000

function textOf(path: string): string | undefined {
  try {
    const stats = statSync(path)
    return stats.isFile() && stats.size <= MOST_BYTES ? readFileSync(path, 'utf8') : undefined
  } catch {
    return undefined // the word names no file
  }
}
