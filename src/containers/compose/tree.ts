// What is in a compose file, each value with the place where it stands. Anchors, merge keys and variables are resolved, so that
// nobody after this needs to know of them.

import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, type Document, type Pair } from 'yaml'
import { interpolate, type Variables } from './interpolate.ts'
import { type ScalarText, scalarText } from './scalar.ts'

/** A file, and the folder to which its paths are relative. */
export interface Source {
  readonly file: string
  readonly folder: string
  /** Those that it was read with: a file that is included has some of its own. */
  readonly variables?: Variables
}

export interface Place {
  readonly source: Source
  readonly line: number
}

/** Numbers and flags are the text that YAML reads from them. */
export type Tree = Place & {
  /** What it does to the value that it overrides, if anything but the usual. */
  readonly tag?: 'reset' | 'override'
} & (
    | ({ readonly kind: 'text' } & ScalarText)
    | { readonly kind: 'nothing' }
    | { readonly kind: 'list'; readonly items: readonly Tree[] }
    | { readonly kind: 'mapping'; readonly entries: ReadonlyMap<string, Tree> }
  )

/** A mapping without these keys. */
export const without = (tree: Tree, ...keys: readonly string[]): Tree =>
  tree.kind === 'mapping'
    ? { ...tree, entries: new Map([...tree.entries].filter(([key]) => !keys.includes(key))) }
    : tree

/** A mapping with this value under its key. */
export const having = (tree: Tree, key: string, value: Tree): Tree =>
  tree.kind === 'mapping' ? { ...tree, entries: new Map(tree.entries).set(key, value) } : tree

/** The file cannot be used. The message is one line that begins with file and line. */
export class ComposeInvalid extends Error {
  override readonly name = 'ComposeInvalid'
  readonly code = 'COMPOSE_INVALID'
  /** As the message begins. */
  readonly place: string

  /** @param place a file whose lines do not matter, or a line */
  constructor(place: Place | string, why: string) {
    const at = typeof place === 'string' ? place : `${place.source.file}, line ${place.line}`
    super(`${at}: ${why}`)
    this.place = at
  }
}

/** An alias repeats what it stands for, so a small file can hold more than any memory. */
const MOST_VALUES = 100_000
const MOST_LEVELS = 100

/**
 * A file may hold several documents, of which later ones override earlier ones.
 * @param onUnset told of a variable that has no value
 * @throws ComposeInvalid
 */
export function parseTrees(
  text: string,
  source: Required<Source>,
  onUnset: (name: string, place: Place) => void,
): readonly Tree[] {
  const lines = new LineCounter()
  const parsed = parseAllDocuments(text, { lineCounter: lines, logLevel: 'silent' })
  const documents = Array.isArray(parsed) ? parsed : []
  return documents.map((document) => {
    const [error] = document.errors
    if (error) {
      const [what = ''] = error.message.split(' at line')
      throw new ComposeInvalid({ source, line: error.linePos?.[0].line ?? 1 }, hintOf(what))
    }
    return new TreeMaker(document, lines, source, onUnset).tree(document.contents, { source, line: 1 })
  })
}

const hintOf = (what: string): string =>
  /\btabs?\b/i.test(what) ? 'a tab begins the line, and YAML takes only spaces there' : what

class TreeMaker {
  readonly #document: Document
  readonly #lines: LineCounter
  readonly #source: Required<Source>
  readonly #onUnset: (name: string, place: Place) => void
  #values = 0

  constructor(
    document: Document,
    lines: LineCounter,
    source: Required<Source>,
    onUnset: (name: string, place: Place) => void,
  ) {
    this.#document = document
    this.#lines = lines
    this.#source = source
    this.#onUnset = onUnset
  }

  /** @param above where a value stands that has no place of its own, such as an absent one */
  tree(node: unknown, above: Place, level = 0): Tree {
    this.#values += 1
    if (this.#values > MOST_VALUES || level > MOST_LEVELS) {
      throw new ComposeInvalid(above, 'its aliases repeat too much, or themselves')
    }
    const place = this.#placeOf(node, above)
    if (isAlias(node)) {
      const anchored = node.resolve(this.#document)
      if (anchored) return this.tree(anchored, place, level + 1)
      throw new ComposeInvalid(place, `no &${node.source} stands above; put a text that begins with * in quotes`)
    }
    const tag = /^!(reset|override)$/.exec(this.#tagOf(node))?.[1]
    const at: Place & { tag?: 'reset' | 'override' } = {
      ...place,
      ...(tag === 'reset' || tag === 'override' ? { tag } : {}),
    }
    if (tag === 'reset') return { ...at, kind: 'nothing' }
    if (isMap(node)) return { ...at, kind: 'mapping', entries: this.#entries(node.items, place, level) }
    if (isSeq(node)) {
      return { ...at, kind: 'list', items: node.items.map((item) => this.tree(item, place, level + 1)) }
    }
    const scalar = isScalar(node) ? scalarText(node) : undefined
    if (scalar === undefined) return { ...at, kind: 'nothing' }
    return { ...at, ...scalar, kind: 'text', text: this.#filled(scalar.text, place) }
  }

  #entries(pairs: readonly Pair[], place: Place, level: number): ReadonlyMap<string, Tree> {
    const own = new Map<string, Tree>()
    const merged = new Map<string, Tree>()
    for (const { key, value } of pairs) {
      const at = this.#placeOf(key, place)
      const name = isScalar(key) ? (key.source ?? String(key.value)) : undefined
      if (name === undefined) throw new ComposeInvalid(at, 'a list or a mapping stands where a name belongs')
      const tree = { ...this.tree(value, at, level + 1), line: at.line }
      if (name !== '<<') own.set(name, tree)
      // of several that are merged the first one counts
      else for (const [key, from] of mergedIn(tree)) if (!merged.has(key)) merged.set(key, from)
    }
    return new Map([...merged, ...own])
  }

  #filled(text: string, place: Place): string {
    const filled = interpolate(text, this.#source.variables, (name) => this.#onUnset(name, place))
    if (filled.problem !== undefined) throw new ComposeInvalid(place, filled.problem)
    return filled.text
  }

  #placeOf(node: unknown, above: Place): Place {
    const range = isMap(node) || isSeq(node) || isScalar(node) || isAlias(node) ? node.range : undefined
    return range ? { source: this.#source, line: this.#lines.linePos(range[0]).line } : above
  }

  #tagOf = (node: unknown): string => (isMap(node) || isSeq(node) || isScalar(node) ? (node.tag ?? '') : '')
}

function mergedIn(tree: Tree): readonly (readonly [string, Tree])[] {
  if (tree.kind === 'mapping') return [...tree.entries]
  if (tree.kind === 'list') return tree.items.flatMap(mergedIn)
  throw new ComposeInvalid(tree, '<< merges a mapping or a list of them, and this is neither')
}
