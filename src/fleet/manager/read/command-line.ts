// The command lines of a service: `ExecStart=-/bin/app --port "${PORT}"`.
//
// Source: systemd.service(5), "Command lines"; src/core/load-fragment.c, config_parse_exec. Specifiers are expanded word by
// word when the file is read, variables when the command is run.

import type { Expand } from './specifiers.ts'
import { type Word, wordsOf } from './words.ts'

export interface CommandLine {
  /** As it was written, its specifiers expanded. */
  readonly argv: readonly string[]
  /** `-`: it counts as a success, however it ends. */
  readonly ignoresFailure: boolean
  /** Not with `:`. */
  readonly expandsVariables: boolean
}

/** A setting with which systemd does not start a unit. The message is for people, and names the setting. */
export class BadSetting extends Error {
  readonly code = 'BAD_SETTING'
}

/**
 * The command lines in one value: a lone `;` separates them. One that makes no sense is passed over if it may fail.
 * @throws BadSetting if it may not
 */
export function commandLines(value: string, expand: Expand): readonly CommandLine[] {
  const { words, isBroken } = wordsOf(value)
  const commands: Word[][] = [[]]
  for (const word of words) {
    if (word.plain && word.text === ';') commands.push([])
    else commands.at(-1)?.push(word)
  }
  const broken = isBroken ? commands.at(-1) : undefined
  return commands.flatMap((each) => {
    const [first, ...rest] = each
    if (!first) return []
    const prefix = prefixOf(first.text)
    const program = first.text.slice(prefix.length)
    const read = each === broken ? 'a quote is not closed' : argvOf(program, rest, prefix, expand)
    const ignoresFailure = prefix.includes('-')
    if (typeof read !== 'string') return [{ argv: read, ignoresFailure, expandsVariables: !prefix.includes(':') }]
    if (ignoresFailure) return []
    throw new BadSetting(`${read}: ${value}`)
  })
}

/** Each of these characters may stand there once; an exclamation mark twice, but not beside a plus sign. */
function prefixOf(text: string): string {
  let prefix = ''
  for (const char of text) {
    const rivals = char === '+' ? /[+!]/ : char === '!' ? /\+|!.*!/ : prefix.includes(char) ? /^/ : undefined
    if (!'-@:+!'.includes(char) || rivals?.test(prefix)) break
    prefix += char
  }
  return prefix
}

/** The program and its arguments, or what is wrong. */
function argvOf(written: string, rest: readonly Word[], prefix: string, expand: Expand): readonly string[] | string {
  const program = expand(written)
  const args = rest.map(({ text }) => expand(text))
  if (program === undefined || args.includes(undefined)) return 'there is a specifier that nobody knows'
  if (program === '') return 'a command line has no program'
  if (program.endsWith('/')) return 'a program is no directory'
  if (/["'\\\p{Cc}]/u.test(program)) return 'the name of a program has characters that it may not have'
  if (/^\.{1,2}$|^[^/]+\//.test(program)) return 'a program is neither a name nor an absolute path'
  if (!prefix.includes('@')) return [program, ...(args as readonly string[])] // none of them is undefined
  // the next word is what the program is told as its own name: nothing here looks at that
  return args.length === 0
    ? 'a program is to have another name, and has none'
    : [program, ...(args.slice(1) as string[])]
}

/**
 * The arguments of a command as its program gets them. `${X}` stands for the variable's value wherever it is; `$X` as a word
 * of its own for as many words as the value has; `$$` for a dollar sign. The program itself is not expanded.
 * @param hasOthers there are variables whose values are not known: these stay as they are written
 */
export const expandedArgv = (command: CommandLine, environment: Environment, hasOthers = false): readonly string[] =>
  expandedBy(command, environment, (written) => (hasOthers ? written : ''))

/** The variables that a command names, and that stand for nothing since nobody has set them. */
export function unsetIn(command: CommandLine, environment: Environment): readonly string[] {
  const names = new Set<string>()
  expandedBy(command, environment, (_, name) => (names.add(name), ''))
  return [...names]
}

type Environment = Readonly<Record<string, string>>

/** @param unset what a variable stands for that the environment lacks */
function expandedBy(
  { argv, expandsVariables }: CommandLine,
  environment: Environment,
  unset: (written: string, name: string) => string,
): readonly string[] {
  if (!expandsVariables || !argv.some((word) => word.includes('$'))) return argv
  const [program = '', ...rest] = argv
  const valueOf = (name: string, written: string): string => {
    if (Object.hasOwn(environment, name)) return environment[name] as string
    return name === 'MAINPID' ? '' : unset(written, name)
  }
  return [
    program,
    ...rest.flatMap((word) => {
      const alone = /^\$([A-Za-z_]\w*)$/.exec(word)
      if (alone) return wordsOf(valueOf(alone[1] as string, word)).words.map(({ text }) => text)
      return [
        word.replace(/\$\$|\$\{([A-Za-z_]\w*)\}/g, (found, name?: string) =>
          found === '$$' ? '$' : valueOf(name as string, found),
        ),
      ]
    }),
  ]
}
