// Files of variables: `.env`, and those that `env_file` names.

import { type Context, noteUnset } from './context.ts'
import { interpolate, type Variables } from './interpolate.ts'
import { ComposeInvalid } from './tree.ts'

interface Among {
  readonly known: Variables
  readonly earlier: Variables
}

interface EnvFile {
  /** Undefined: named without a value, and whoever reads the file has none either. */
  readonly values: Variables
  /** The first line that cannot be read, and why. */
  readonly problem?: { readonly line: number; readonly why: string } | undefined
  /** Variables that a value refers to, and that have none. */
  readonly unset: readonly { readonly line: number; readonly name: string }[]
}

/** The blanks before a name may be a byte order mark. */
const LINE = /^\s*(?:export\s+)?([^\s=:#'"][^\s=:]*)\s*(?:[=:]\s*(.*))?$/
/** After the quote that ends a value: nothing, a comment, or the next variable. */
const AFTER_QUOTE = /^\s*(?:$|#|(?:export\s+)?[\p{L}\d_.[\]-]+\s*(?:$|[=:]))/u
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
  '"': '"',
  '\\': '\\',
}

/**
 * A value may refer to what is `known`, else to one above it in the file, else to one of the files that were read `earlier`.
 * @throws ComposeInvalid
 */
export function readEnvFile(file: string, among: Among, context: Pick<Context, 'files' | 'note'>): Variables {
  const { values, problem, unset } = parse(context.files.read(file) ?? '', among)
  const source = { file, folder: '' }
  if (problem) throw new ComposeInvalid({ source, line: problem.line }, problem.why)
  for (const { line, name } of unset) noteUnset(context, name, { source, line })
  return values
}

/**
 * One with `format: raw`, where all after the `=` is the value.
 * @throws ComposeInvalid
 */
export function readRawEnvFile(file: string, { known, earlier }: Among, { files }: Pick<Context, 'files'>): Variables {
  const values: Record<string, string | undefined> = {}
  for (const [at, line] of (files.read(file) ?? '').split(/\r\n|\n/).entries()) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const [, name, value] = /^\s*([^\s=]+)(?:=(.*))?$/s.exec(line) ?? []
    if (name === undefined)
      throw new ComposeInvalid({ source: { file, folder: '' }, line: at + 1 }, 'expected NAME=value')
    values[name] = value ?? known[name] ?? earlier[name] ?? values[name]
  }
  return values
}

function parse(text: string, { known, earlier }: Among): EnvFile {
  const values: Record<string, string | undefined> = {}
  const lines = text.split(/\r\n|\n|\r/)
  const unset: { line: number; name: string }[] = []
  let problem: EnvFile['problem']
  let at = 0
  const wrong = (why: string): void => void (problem ??= { line: at + 1, why })
  const fill = (value: string): string => {
    const filled = interpolate(value, { ...earlier, ...values, ...known }, (name) => unset.push({ line: at + 1, name }))
    if (filled.problem !== undefined) wrong(filled.problem)
    return filled.text
  }
  /** @returns what stands after it in its last line, for what is in quotes may go on for several */
  const takeQuoted = (name: string, value: string, quote: string): string => {
    let text = value
    let last = at
    let inner = quoted(text, quote)
    while (inner === undefined && last + 1 < lines.length) {
      last += 1
      text += `\n${lines[last] ?? ''}`
      inner = quoted(text, quote)
    }
    if (inner === undefined) wrong(`no ${quote} ends the value`)
    else values[name] = quote === "'" ? inner.replaceAll("\\'", "'") : fill(unescaped(inner))
    at = last
    const rest = text.slice((inner?.length ?? 0) + 2)
    if (!AFTER_QUOTE.test(rest))
      wrong(`the value goes on after the ${quote} that ends it: write \\${quote} for one in it`)
    return rest
  }
  for (; at < lines.length && !problem; at += 1) {
    for (let rest = lines[at] ?? ''; !problem && !/^\s*(?:#|$)/.test(rest);) {
      const [, name, value] = LINE.exec(rest) ?? []
      const quote = /^['"]/.exec(value ?? '')?.[0]
      rest = ''
      if (name === undefined) wrong('expected NAME=value')
      else if (value === undefined) values[name] = known[name] ?? earlier[name] ?? values[name]
      else if (quote === undefined) values[name] = fill(value.replace(/ #.*$/, '').trimEnd())
      else rest = takeQuoted(name, value, quote)
    }
  }
  return { values, problem, unset }
}

/** What is between the quote that begins the text and the next; undefined: there is none. */
function quoted(text: string, quote: string): string | undefined {
  for (let at = 1; at < text.length; at += 1) {
    if (text[at] === '\\') at += 1
    else if (text[at] === quote) return text.slice(1, at)
  }
  return undefined
}

/** Any other backslash stays, as in a pattern or a path of Windows. */
const unescaped = (text: string): string =>
  text.replaceAll(/\\(?:0([0-3][0-7]{2})|(.))/gs, (both, octal: string | undefined, char: string) =>
    octal === undefined ? (ESCAPES[char] ?? both) : String.fromCodePoint(Number.parseInt(octal, 8)),
  )
