// The command lines of a service: `ExecStart=-/bin/app --port "${PORT}"`.
//
// Source: systemd.service(5), "Command lines"; src/core/load-fragment.c, config_parse_exec. Specifiers are expanded word by
// word when the file is read, variables when the command is run (variables.ts).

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
 * The command lines in one value: a lone `;` separates them. One that makes no sense is passed over, with all after it, if it may fail.
 * @throws BadSetting if it may not
 */
export function commandLines(value: string, expand: Expand): readonly CommandLine[] {
  const { words, isBroken } = wordsOf(value)
  const commands: Word[][] = [[]]
  for (const word of words) {
    if (word.written === ';') commands.push([])
    else commands.at(-1)?.push(word.written === '\\;' ? { ...word, text: ';' } : word)
  }
  const broken = isBroken ? commands.at(-1) : undefined
  const lines: CommandLine[] = []
  for (const each of commands) {
    const [first, ...rest] = each
    if (!first) continue
    const prefix = prefixOf(first.text)
    const program = first.text.slice(prefix.length)
    const read = each === broken ? 'a quote is not closed' : argvOf(program, rest, prefix, expand)
    const ignoresFailure = prefix.includes('-')
    if (typeof read !== 'string') lines.push({ argv: read, ignoresFailure, expandsVariables: !prefix.includes(':') })
    else if (ignoresFailure) break
    else throw new BadSetting(`${read}: ${value}`)
  }
  return lines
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
