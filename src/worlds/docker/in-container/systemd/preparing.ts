// Whether a unit's script is still on the way to its container, by the processes that it runs.

import { readFileSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { BEFORE_A_START, namesAStart } from '../../../before-a-start.ts'
import { type CommandLine, isEngineClient } from './container-of.ts'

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

const SHELL = /^(?:ba|da|a|z|k)?sh$/

/** @param scripts what the unit's shells go through; asked for only where it matters */
export const isPreparing = (commands: readonly CommandLine[], scripts: () => readonly string[]): boolean =>
  commands.some(comesBefore) && scripts().some(namesAStart)

const comesBefore = (command: CommandLine): boolean =>
  isEngineClient(command) &&
  BEFORE_A_START.has(command.find((word) => BEFORE_A_START.has(word) || LASTING.has(word)) ?? '')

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
