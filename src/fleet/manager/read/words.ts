// How systemd takes the value of an option apart: into words, which may be quoted and may have escapes
// as C has them.
//
// Source: systemd.syntax(7), "Quoting"; src/basic/extract-word.c. A quote counts anywhere in a word, as in the code.

export interface Word {
  readonly text: string
  /** With its quotes and backslashes. */
  readonly written: string
}

/**
 * What a backslash means. `lenient`: an escape, and one that nobody knows is kept, as in a command line. `strict`: such a one breaks the
 * value, as in `Environment=`. `none`: it only quotes the next character, and a quote need not be closed, as in the value of a variable.
 */
export type Escapes = 'lenient' | 'strict' | 'none'

/** What a value was taken apart into. */
export interface Words {
  readonly words: readonly Word[]
  /** A word cannot be read: what stands before it is all that there is. */
  readonly isBroken: boolean
}

const SPACE = /[ \t\n\r]/
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  s: ' ',
  '\\': '\\',
  '"': '"',
  "'": "'",
}
const BY_NUMBER = /^(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-3][0-7]{2}))/

/** The words of a value, without their quotes. */
export function wordsOf(line: string, escapes: Escapes = 'lenient'): Words {
  const words: Word[] = []
  for (let at = 0; at < line.length; at++) {
    if (SPACE.test(line[at] as string)) continue
    const word = wordAt(line, at, escapes)
    if (!word) return { words, isBroken: true }
    words.push(word)
    at += word.written.length
  }
  return { words, isBroken: false }
}

function wordAt(line: string, from: number, escapes: Escapes): Word | undefined {
  let [text, at] = ['', from]
  let quote: string | undefined
  for (; at < line.length; at++) {
    const char = line[at] as string
    if (quote === undefined && SPACE.test(char)) break
    if (char === quote) quote = undefined
    else if (quote === undefined && (char === '"' || char === "'")) quote = char
    else if (char === '\\') {
      const known = escapes === 'none' ? undefined : escaped(line.slice(at + 1))
      if (!known && escapes === 'strict') return undefined
      text += known?.text ?? line.slice(escapes === 'none' ? at + 1 : at, at + 2)
      at += known?.length ?? 1
    } else text += char
  }
  return quote === undefined || escapes === 'none' ? { text, written: line.slice(from, at) } : undefined
}

/** What an escape stands for, and how many characters it takes after its backslash. */
function escaped(rest: string): { readonly text: string; readonly length: number } | undefined {
  const numbered = BY_NUMBER.exec(rest)
  if (numbered) {
    const [all, x, u, long, octal] = numbered
    const code = octal === undefined ? Number.parseInt((x ?? u ?? long) as string, 16) : Number.parseInt(octal, 8)
    if (code > 0 && code <= 0x10ffff) return { text: String.fromCodePoint(code), length: all.length }
  }
  const text = ESCAPES[rest[0] ?? '']
  return text === undefined ? undefined : { text, length: 1 }
}
