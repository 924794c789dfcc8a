// A file of variables, as `EnvironmentFile=` takes it. It is no shell script: a `#` behind a value belongs to the value, and a
// quote may run over several lines. A carriage return ends a line as a newline does.
//
// Source: systemd.exec(5), "EnvironmentFile="; src/basic/env-file.c, src/basic/env-util.c (systemd 255).

import { isVariableName } from './variables.ts'

/** `NAME=value` as it was read. The name may be one that no variable can have. */
export interface Assignment {
  readonly name: string
  readonly value: string
  /** Where it begins and ends, from 1. */
  readonly line: number
  readonly lastLine: number
  /** A quote that nobody closed: the value is the rest of the file. */
  readonly open?: true
}

/** What it assigns. */
export function assignments(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    assignmentsIn(text).flatMap(({ name, value }) => (isVariableName(name) ? [[name, value] as const] : [])),
  )
}

/** All assignments, in order. Of equal names the last counts. */
export function assignmentsIn(text: string): readonly Assignment[] {
  const found: Assignment[] = []
  const lineAt = lineCounter(text)
  for (let at = 0; at < text.length;) {
    const start = after(/[ \t\n\r]*/y, text, at)
    const end = after(/[^\n\r]*/y, text, start)
    const line = text.slice(start, end)
    const equals = line.indexOf('=', 1)
    if (/^[#;]/.test(line) || equals === -1) {
      at = end + 1
      continue
    }
    const read = readValue(text, start + equals + 1)
    const name = line.slice(0, equals).replace(/[ \t]+$/, '')
    const [first, last] = [lineAt(start), lineAt(Math.max(start, read.next - 1))]
    found.push({ name, value: read.value, line: first, lastLine: last, ...(read.open && { open: true as const }) })
    at = read.next + 1
  }
  return found
}

/** The position behind what the pattern matches here. */
function after(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at
  return at + (pattern.exec(text)?.[0].length ?? 0)
}

interface Value {
  readonly value: string
  /** The line end behind it. */
  readonly next: number
  readonly open: boolean
}

/** Quoted parts, and then perhaps plain text, in which a quote is a letter as any other. */
function readValue(text: string, from: number): Value {
  let value = ''
  let at = from
  for (;;) {
    at = after(/[ \t]*/y, text, at)
    const quote = text.charAt(at)
    if (quote !== '"' && quote !== "'") break
    const close = closing(text, at)
    const inner = text.slice(at + 1, close)
    value += quote === '"' ? inner.replace(/\\([\s\S])/g, unescaped) : inner
    if (close === text.length) return { value, next: close, open: true }
    at = close + 1
  }
  const plain = readPlain(text, at)
  return { value: value + plain.value, next: plain.next, open: false }
}

/** The quote that ends what begins here, or the end of the text. */
function closing(text: string, at: number): number {
  const quote = text.charAt(at)
  for (let i = at + 1; i < text.length; i++) {
    if (text.charAt(i) === quote) return i
    if (quote === '"' && text.charAt(i) === '\\') i++
  }
  return text.length
}

/** In double quotes a backslash counts only before what a shell would take for a sign, and before a newline. */
const unescaped = (both: string, char: string): string => (char === '\n' ? '' : /["\\`$]/.test(char) ? char : both)

/** Up to the line end, without the white space before that. A backslash takes any sign as it is, and a line end away. */
function readPlain(text: string, from: number): { readonly value: string; readonly next: number } {
  let value = ''
  let kept = 0
  let at = from
  for (; at < text.length && !isLineEnd(text.charAt(at)); at++) {
    const escaped = text.charAt(at) === '\\'
    if (escaped) at++
    const char = text.charAt(at)
    if (!escaped || !isLineEnd(char)) value += char
    if (escaped || !/[ \t]/.test(char)) kept = value.length
  }
  return { value: value.slice(0, kept), next: Math.min(at, text.length) }
}

const isLineEnd = (char: string): boolean => char === '\n' || char === '\r'

/** Asked in the order of the text. */
function lineCounter(text: string): (at: number) => number {
  let [line, seen] = [1, 0]
  return (at) => {
    for (; seen < at; seen++) if (text.charAt(seen) === '\n') line++
    return line
  }
}
