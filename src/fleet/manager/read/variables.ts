// The variables in a command line, which systemd replaces before any shell sees them. It knows two forms, and takes for a name whatever
// stands there: `$PORT:80` is the variable `PORT:80`, which nobody can set.
//
// Source: systemd.service(5), "Command lines"; src/basic/env-util.c, replace_env_argv.

import type { CommandLine } from './command-line.ts'
import { wordsOf } from './words.ts'

export type Variables = Readonly<Record<string, string>>

/** systemd passes over an assignment to any other name, and says so in its journal. */
export const isVariableName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text)

/** `A=b`; undefined: the word sets no variable. */
export function assignmentOf(word: string): readonly [name: string, value: string] | undefined {
  const name = word.slice(0, Math.max(0, word.indexOf('=')))
  return isVariableName(name) ? [name, word.slice(name.length + 1)] : undefined
}

const WHOLE_WORD = /^\$(?![{$])/
/** With a colon, as in `${A:-b}`, or without its last brace it is left as it stands. */
const WITHIN_A_WORD = /\$\$|\$\{([^}:]*)([}:]?)/g

/**
 * The arguments of a command as its program gets them. `${X}` stands for the variable's value wherever it is; `$X` as a word
 * of its own for as many words as the value has; `$$` for a dollar sign. The program itself is not expanded.
 * @param hasOthers there are variables whose values are not known: these stay as they are written
 */
export const expandedArgv = (command: CommandLine, variables: Variables, hasOthers = false): readonly string[] =>
  expandedBy(command, variables, (written, name) => (hasOthers && isVariableName(name) ? written : ''))

/** The variables that a command names, and that stand for nothing since nobody has set them. */
export function unsetIn(command: CommandLine, variables: Variables): readonly string[] {
  const names = new Set<string>()
  expandedBy(command, variables, (_, name) => (names.add(name), ''))
  return [...names]
}

/** What comes to nothing in a command, whichever variables are set; as it was written. */
export function lostIn(command: CommandLine): readonly string[] {
  const lost: string[] = []
  expandedBy(command, {}, (written, name) => (isVariableName(name) || lost.push(written), ''))
  return lost
}

/** @param unset what a variable stands for that is not among these */
function expandedBy(
  { argv, expandsVariables }: CommandLine,
  variables: Variables,
  unset: (written: string, name: string) => string,
): readonly string[] {
  if (!expandsVariables || !argv.some((word) => word.includes('$'))) return argv
  const [program = '', ...rest] = argv
  const valueOf = (name: string, written: string): string => {
    if (Object.hasOwn(variables, name)) return variables[name] as string
    return name === 'MAINPID' ? '' : unset(written, name)
  }
  const within = (found: string, name = '', end?: string): string =>
    found === '$$' ? '$' : end === '}' ? valueOf(name, found) : found
  return [
    program,
    ...rest.flatMap((word) =>
      WHOLE_WORD.test(word)
        ? wordsOf(valueOf(word.slice(1), word), 'none').words.map(({ text }) => text)
        : word.replace(WITHIN_A_WORD, within),
    ),
  ]
}
