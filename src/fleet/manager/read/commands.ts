// The commands that a unit may run on its machine, whatever stands before them: a wrapper, a shell, a condition.

import { BadSetting, commandLines } from './command-line.ts'
import type { Unit } from '../../unit.ts'
import { joinedOptions } from './lines.ts'
import { type Expand, specifiersOf } from './specifiers.ts'
import { wrappingOf } from './wrappers.ts'

/** From its program on, which is without its folder. */
export type Command = readonly string[]

/** The shell's words after which a command begins. */
const BEFORE_A_COMMAND = /^(?:if|then|else|elif|do|while|until|[!{]|\w+=.*)$/s

export const SHELLS: ReadonlySet<string> = new Set(['sh', 'bash', 'dash', 'ash', 'zsh'])

/** They run a command too, but only if, when or where they see fit. Their flags are too many to know. */
const LAUNCHER = /^(?:flock|chroot|nsenter|systemd-(?:run|inhibit)|su|runuser|xargs|busybox)$/
const OF_INTEREST: ReadonlySet<string> = new Set(['systemctl', 'reboot', 'poweroff', 'halt', 'shutdown', ...SHELLS])

/** A word with what is quoted in it, or an operator. */
const TOKEN = /(?:"[^"]*"|'[^']*'|[^\s"';&|()`]+)+|([;&|()`\n])/g

/** `/usr/bin/docker` is `docker`. */
export const programName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Options of `systemctl` whose value is the next word. */
const WITH_VALUE = /^(?:-s|--signal|--kill-whom?|--job-mode|--message)$/

export const withoutOptions = (args: readonly string[]): readonly string[] =>
  args.filter((word, i) => !word.startsWith('-') && !WITH_VALUE.test(args[i - 1] ?? ''))

/** But for those of a reload, which fleet never asks for. */
export const commandsOf = ({ name, options }: Pick<Unit, 'name' | 'options'>): readonly Command[] =>
  joinedOptions(options)
    .filter((each) => each.section === 'Service' && each.name.startsWith('Exec') && each.name !== 'ExecReload')
    .flatMap(({ value }) => commandsIn(value, specifiersOf(name, {})))

function commandsIn(line: string, expand: Expand): readonly Command[] {
  try {
    // what only a machine can expand stands for itself
    return commandLines(line, (word) => expand(word) ?? word).flatMap(({ argv }) => run(argv))
  } catch (error) {
    if (error instanceof BadSetting) return [] // the unit is not started
    throw error
  }
}

function commandsOfScript(script: string): readonly Command[] {
  const commands: string[][] = [[]]
  for (const [token, operator] of script.replaceAll(/>&[\d-]/g, '>').matchAll(TOKEN)) {
    const word = token.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2')
    if (operator !== undefined) commands.push([])
    else if (!/^\d*[<>]/.test(word)) commands.at(-1)?.push(word)
  }
  return commands.flatMap(run)
}

/** What is run by these words: one command, or those of a script. */
function run(words: Command): readonly Command[] {
  const [first, ...args] = words
  if (first === undefined) return []
  if (BEFORE_A_COMMAND.test(first)) return run(args)
  const program = programName(first)
  if (LAUNCHER.test(program)) return [[program], ...launchedBy(args)]
  const wrapped = wrappingOf(program, words)
  if (wrapped) return run(wrapped.argv)
  const flag = SHELLS.has(program) ? args.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word)) : -1
  return flag < 0 ? [[program, ...args]] : commandsOfScript(args[flag + 1] ?? '')
}

function launchedBy(args: readonly string[]): readonly Command[] {
  const first = args.findIndex((word) => !word.includes(' ') && OF_INTEREST.has(programName(word)))
  if (first >= 0) return run(args.slice(first))
  const flag = args.findIndex((word) => word === '-c' || word === '--command')
  return flag < 0 ? [] : commandsOfScript(args[flag + 1] ?? '')
}
