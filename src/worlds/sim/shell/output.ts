// What a part of a script prints, where that can be told without running anything: `$(docker ps -q)`, `docker ps | grep -q web`.

import { programName } from '../../../fleet/manager/read/commands.ts'
import { type Output } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'
import { counted } from './arithmetic.ts'
import type { Node } from './syntax.ts'

export interface Surroundings {
  expanded(word: string): readonly string[]
  /** What a command line of `docker` prints; undefined: that is not known. */
  asked(argv: readonly string[]): Output | undefined
  /** A pipe fails where any of its commands does. */
  readonly pipefail: boolean
}

/** Undefined: it is not known, or the commands do more than print. */
export function outputOf(node: Node, around: Surroundings, input?: readonly string[]): Output | undefined {
  switch (node.kind) {
    case 'command':
      return printedBy(
        node.words.flatMap((word) => around.expanded(word)),
        around,
        input,
      )
    case 'pipe':
      return node.nodes.slice(1).reduce(
        (before, next) => {
          const output = before && outputOf(next, around, before.lines)
          return before && output?.code === 0 && around.pipefail ? { ...output, code: before.code } : output
        },
        outputOf(node.nodes[0] as Node, around), // a pipe has commands
      )
    case 'list':
      return node.rest.reduce(
        (before, { operator, node: next }) => {
          if (!before || (operator !== ';' && (before.code === 0) !== (operator === '&&'))) return before
          const more = outputOf(next, around)
          return more && { lines: [...before.lines, ...more.lines], code: more.code }
        },
        outputOf(node.first, around),
      )
    default:
      return undefined
  }
}

/** A loop over more is no wait for something any more, and only costs time. */
const MOST_NUMBERS = 1_000

/** Undefined: they are too many. */
export const numbersOf = (from: number, to: number): readonly string[] | undefined =>
  to - from < MOST_NUMBERS ? Array.from({ length: to - from + 1 }, (_, index) => `${from + index}`) : undefined

/** Of a list of containers the first column has their ids, and the last their names. Each with what it leaves out of a line. */
const COLUMNS: readonly (readonly [command: RegExp, others: RegExp])[] = [
  [/^(?:awk \{ ?print \$1 ?\}|cut -d +-f ?1)$/, / .*/],
  [/^awk \{ ?print \$NF ?\}$/, /.* /],
]

const printed = (...lines: readonly string[]): Output => ({ lines, code: 0 })

function printedBy(argv: readonly string[], around: Surroundings, input?: readonly string[]): Output | undefined {
  const [program = '', ...args] = argv
  const name = programName(program)
  const others = COLUMNS.find(([command]) => command.test([name, ...args].join(' ')))?.[1]
  if (others) return input && printed(...input.map((line) => line.replace(others, '')))
  if (name === 'docker') return around.asked(argv)
  if (argv.some(isUnknown)) return undefined
  switch (name) {
    case 'true':
      return printed()
    case 'yes':
      return printed(args.join(' ') || 'y') // as many answers as any command here asks for
    case 'head':
    case 'tail': {
      const count = Number(/^-(?:n ?)?([1-9]\d*)$/.exec(args.join(' '))?.[1])
      return input && count > 0
        ? printed(...(name === 'head' ? input.slice(0, count) : input.slice(-count)))
        : undefined
    }
    case 'echo':
      return args[0]?.startsWith('-') ? undefined : printed(args.join(' '))
    case 'expr': {
      const value = counted(args.map((arg) => (arg === '=' ? '==' : arg)).join(' '))
      return value === undefined ? undefined : { lines: [`${value}`], code: value === 0 ? 1 : 0 }
    }
    case 'seq': {
      const [from = NaN, to = NaN] = (args.length === 1 ? ['1', ...args] : args).map(Number)
      const numbers = args.length <= 2 ? numbersOf(from, to) : undefined
      return numbers && printed(...numbers)
    }
    case 'grep':
    case 'fgrep':
      return input && grepped(input, args)
    case 'egrep':
      return input && grepped(input, ['-E', ...args])
    case 'wc':
      return input && args.join() === '-l' ? printed(`${input.length}`) : undefined
    default:
      return undefined
  }
}

const PLAIN_PATTERN = /^(?:[\w :/=,@^$|-]|\.\*?|\\[b.]|\([\w :|-]+\))*$/

/** Undefined: it has options or a pattern that mean more than they do here. */
function grepped(input: readonly string[], args: readonly string[]): Output | undefined {
  const letters = args
    .filter((arg) => arg.startsWith('-'))
    .map((arg) => arg.slice(1))
    .join('')
  const [pattern, file] = args.filter((arg) => !arg.startsWith('-'))
  if (pattern === undefined || file !== undefined || /[^ceEFiqsvwx]/.test(letters)) return undefined
  if (!PLAIN_PATTERN.test(pattern)) return undefined
  const part = `(?:${letters.includes('E') ? pattern : pattern.replace(/[()|]/g, '\\$&')})`
  const whole = letters.includes('x') ? `^${part}$` : letters.includes('w') ? `(?<!\\w)${part}(?!\\w)` : part
  const wanted = new RegExp(whole, letters.includes('i') ? 'i' : '')
  const found = input.filter((line) => wanted.test(line) !== letters.includes('v'))
  const lines = letters.includes('q') ? [] : letters.includes('c') ? [`${found.length}`] : found
  return { lines, code: found.length > 0 ? 0 : 1 }
}
