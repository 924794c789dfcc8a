// Files in YAML, which people may write in place of JSON.

import { type Document, LineCounter, parseDocument, visit } from 'yaml'
import { MAX_DEPTH } from '../runtime/json.ts'
import { UsageError } from './exit.ts'

export const isYaml = (file: string): boolean => /\.ya?ml$/i.test(file)

/**
 * Where the name does not tell, as that of a pipe, it goes by how the text begins: with a comment, a document's start or a key
 * without quotes. All else is JSON, however broken.
 */
export const holdsYaml = (file: string, text: string): boolean =>
  isYaml(file) || (!/\.json$/i.test(file) && /^\s*(?:#|---|%YAML|[\w$-]+[ \t]*:)/.test(text))

/**
 * The same as JSON. Times of day and versions stay the text that they are: YAML 1.2 takes neither `04:00` nor `1.1.0` for a number.
 * @throws UsageError with the line
 */
export function jsonOf(text: string): string {
  return JSON.stringify(documentOf(text).value)
}

/**
 * @param isLenient as Butane and cloud-init are: a later key replaces an earlier one, `<<` merges, and a second document is not read
 * @throws UsageError with the line
 */
export function documentOf(
  text: string,
  isLenient = false,
): {
  readonly document: Document
  readonly lines: LineCounter
  readonly value: unknown
} {
  const lines = new LineCounter()
  const document = parseDocument(text, {
    lineCounter: lines,
    uniqueKeys: !isLenient,
    merge: isLenient,
    logLevel: 'error',
  })
  const error = document.errors.find(({ code }) => !isLenient || code !== 'MULTIPLE_DOCS')
  if (error) {
    const [what = ''] = error.message.split(' at line')
    throw new UsageError(`line ${error.linePos?.[0].line ?? 1}: ${OWN_WORDS[error.code] ?? what}`, { cause: error })
  }
  refuseAliases(document, lines)
  try {
    return { document, lines, value: document.toJS({ maxAliasCount: MOST_REPEATS }) ?? null }
  } catch (cause) {
    if (!(cause instanceof ReferenceError)) throw cause
    throw new UsageError(`its aliases repeat one value more than ${MOST_REPEATS.toLocaleString('en')} times`, { cause })
  }
}

/** One for each step of the longest schedule. Aliases of aliases multiply, so that a small file can hold more than any memory. */
const MOST_REPEATS = 10_000

/** Where the library speaks to programmers. */
const OWN_WORDS: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: 'a second document begins, expected one',
  RESOURCE_EXHAUSTION: `more than ${MAX_DEPTH} lists and objects in each other`,
}

/** Each alias has an anchor before it, and does not stand in what that is of. */
function refuseAliases(document: Document, lines: LineCounter): void {
  const anchored = new Map<string, unknown>()
  visit(document, {
    Value(_, node) {
      if (node.anchor !== undefined) anchored.set(node.anchor, node)
    },
    Alias(_, { source, range }, around) {
      const meant = anchored.get(source)
      if (meant !== undefined && !around.some((node) => node === meant)) return
      const why = meant === undefined ? `there is no &${source} before it` : 'stands in what it repeats'
      throw new UsageError(`line ${lines.linePos(range?.[0] ?? 0).line}: *${source}: ${why}`)
    },
  })
}
