// What the words of a script expand to when it runs. The output of most commands is not known, nor are variables from elsewhere:
// such a part is left as it is written, since on a real machine it is rarely empty.

import { isUnknown } from '../programs/unknown.ts'
import { counted, type Numbers } from './arithmetic.ts'
import { fits } from './conditions.ts'
import { numbersOf } from './output.ts'
import { partEnd } from './tokens.ts'

export interface Variables extends Numbers {
  /** What a script prints; undefined: that is not known. */
  readonly outputOf: (script: string) => readonly string[] | undefined
  /** Is told of a variable that nothing has set. @param isDemanded by `${NAME:?}`, which an empty one fails too */
  readonly missed?: (name: string, isDemanded: boolean) => void
}

/** Variables that every process has, or every bash. */
const INHERITED = /^(?:EUID|HOME|HOSTNAME|INVOCATION_ID|LANG|LOGNAME|PATH|PPID|PWD|RANDOM|SECONDS|SHELL|UID|USER)$/

/** Others that bash or systemd may set. They are empty here, and no script ends for that. */
const MAY_BE_SET =
  /^(?:_|BASH\w*|EPOCH\w+|FUNCNAME|IFS|LINENO|(?:HOST|MACH|OS)TYPE|OLDPWD|OPT\w+|PIPESTATUS|REPLY|SHLVL|SRANDOM|TERM|TMPDIR|\w+_(?:DIRECTORY|SOCKET|STREAM)|(?:LISTEN|MONITOR|SYSTEMD|TRIGGER|WATCHDOG)_\w+)$/

/** The arguments that a word stands for: none, or several, where a variable stands in it without quotes. */
export function expanded(word: string, variables: Variables): readonly string[] {
  const [, from, to] = /^\{(\d+)\.\.(\d+)\}$/.exec(word) ?? []
  const numbers = from === undefined ? undefined : numbersOf(Number(from), Number(to))
  if (numbers) return numbers
  if (/^~(?:\/|$)/.test(word)) return expanded(`$HOME${word.slice(1)}`, variables)
  let fields: string[] = []
  let isThere = false
  const add = (text: string): void => void (fields = [...fields.slice(0, -1), (fields.at(-1) ?? '') + text])
  for (let i = 0; i < word.length;) {
    const end = partEnd(word, i) ?? word.length
    const part = word.slice(i, end)
    const value = valueOf(word, i, variables)
    if (value) {
      const [first = '', ...rest] = fieldsOf(value.text)
      if (first !== '') add(first)
      fields.push(...rest)
      isThere ||= first !== ''
      i = value.end
      continue
    }
    add(unquoted(part, variables))
    isThere = true
    i = end
  }
  return isThere ? fields : []
}

/** The scripts that stand in a word for what they print: in `$(…)`, or between backticks. */
export function substitutionsIn(word: string): readonly string[] {
  const scripts: string[] = []
  let isQuoted = false
  for (let i = 0; i < word.length;) {
    if (word[i] === '"') isQuoted = !isQuoted
    const end = word[i] === '"' || (isQuoted && word[i] === "'") ? i + 1 : (partEnd(word, i) ?? word.length)
    if (word[i] === '`') scripts.push(word.slice(i + 1, end - 1))
    else if (word.startsWith('$(', i) && word[i + 2] !== '(') scripts.push(word.slice(i + 2, end - 1))
    i = end
  }
  return scripts
}

/** The output of a command is not known, and counts as one word. */
function fieldsOf(text: string): readonly string[] {
  const fields = ['']
  for (let i = 0; i < text.length;) {
    const part = text.slice(i, /[$`]/.test(text[i] as string) ? partEnd(text, i) : i + 1)
    if (/^\s$/.test(part)) fields.push('')
    else fields[fields.length - 1] += part
    i += part.length
  }
  return fields.filter((field) => field !== '')
}

interface Value {
  readonly text: string
  readonly end: number
}

const VARIABLE = /\$(?:([A-Za-z_]\w*|[\d?!#@*$])|\{(\w+|[?!#@*])(?:(:?[-=+?]|##?|%%?)([^}]*))?\})/y

/** The value of the variable, the command or the sum at `i`; undefined where there is none, or its value is not known. */
function valueOf(text: string, i: number, variables: Variables): Value | undefined {
  if (text[i] === '`' || text.startsWith('$(', i)) return substituted(text, i, variables)
  VARIABLE.lastIndex = i
  const [all = '', plain, braced, operator = '', operand = ''] = VARIABLE.exec(text) ?? []
  if (all === '') return undefined
  const name = plain ?? braced ?? ''
  const own = variables.known.get(name)
  const end = i + all.length
  if (/[-=]/.test(operator) && (own === undefined || (own === '' && operator.startsWith(':')))) {
    const otherwise = expanded(operand, variables).join(' ')
    if (operator.endsWith('=')) variables.assign?.(name, otherwise)
    return { text: otherwise, end }
  }
  if (operator.endsWith('+')) return { text: own ? expanded(operand, variables).join(' ') : '', end }
  if (own === undefined && (variables.others || INHERITED.test(name))) return undefined
  if (own === undefined ? !MAY_BE_SET.test(name) : own === '' && operator === ':?') {
    variables.missed?.(name, operator.endsWith('?'))
  }
  if (own === undefined) return { text: '', end }
  if (!/[#%]/.test(operator)) return { text: own, end }
  return isUnknown(own) || isUnknown(operand) ? undefined : { text: trimmed(own, operator, operand), end }
}

/** `${A%.service}`, `${A##*:}`: without what fits the pattern at its end or its beginning, as little or as much as can be. */
function trimmed(value: string, operator: string, pattern: string): string {
  const lengths = Array.from({ length: value.length + 1 }, (_, length) => length)
  for (const length of operator.length === 1 ? lengths : lengths.toReversed()) {
    const at = operator.startsWith('#') ? length : value.length - length
    const [before, after] = [value.slice(0, at), value.slice(at)]
    const [gone, left] = operator.startsWith('#') ? [before, after] : [after, before]
    if (fits(gone, pattern, (part) => part)) return left
  }
  return value
}

function substituted(text: string, i: number, variables: Variables): Value | undefined {
  const end = partEnd(text, i) ?? text.length
  const inner = text.slice(text[i] === '`' ? i + 1 : i + 2, end - 1)
  const value = text.startsWith('$((', i)
    ? counted(inner.slice(1, -1), variables)?.toString()
    : variables.outputOf(inner)?.join('\n')
  return value === undefined ? undefined : { text: value, end }
}

function unquoted(part: string, variables: Variables): string {
  if (part.startsWith("'")) return part.slice(1, -1)
  if (part.startsWith('\\')) return part === '\\\n' ? '' : part.slice(1)
  if (!part.startsWith('"')) return part
  let text = ''
  for (let i = 1; i < part.length - 1;) {
    const value = valueOf(part, i, variables)
    const end = partEnd(part, i) ?? i + 1
    const isEscape = part[i] === '\\' && /[$`"\\\n]/.test(part[i + 1] ?? '')
    text += value ? value.text : isEscape ? part.slice(i + 1, end) : part.slice(i, end)
    i = value?.end ?? end
  }
  return text
}
