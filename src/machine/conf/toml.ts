// TOML, as far as files of settings use it, with the line of each value. Source: toml.io/en/v1.0.0.

export type TomlKind = 'string' | 'integer' | 'float' | 'boolean' | 'date' | 'array' | 'table'

export interface TomlValue {
  readonly kind: TomlKind
  /** From 1. */
  readonly line: number
  /** As it was written, or the text of a string. */
  readonly text: string
  readonly items: readonly TomlValue[]
  readonly members: ReadonlyMap<string, TomlValue>
}

/** The text is no TOML. */
export class TomlInvalid extends Error {
  readonly code = 'TOML_INVALID'
  readonly line: number

  constructor(line: number, says: string) {
    super(says)
    this.line = line
  }
}

/** A value in the making. */
interface Node extends TomlValue {
  readonly items: Node[]
  readonly members: Map<string, Node>
  /** By a header, or by its value; what a dotted name made on the way may still be opened by a header. */
  isDefined: boolean
}

/** @throws TomlInvalid */
export const parseToml = (text: string): TomlValue => new Parser(text.replace(/^\uFEFF/, '')).file()

const ESCAPES: Readonly<Record<string, string>> = { b: '\b', t: '\t', n: '\n', f: '\f', r: '\r', '"': '"', '\\': '\\' }

class Parser {
  readonly #text: string
  #at = 0
  #line = 1

  constructor(text: string) {
    this.#text = text
  }

  file(): TomlValue {
    const root = this.#node('table')
    let table = root
    for (this.#skip(/[\s]/, true); this.#at < this.#text.length; this.#skip(/[\s]/, true)) {
      if (this.#eat('[[')) table = this.#header(root, ']]')
      else if (this.#eat('[')) table = this.#header(root, ']')
      else this.#pair(table)
      this.#skip(/[ \t\r]/, true)
      if (this.#at < this.#text.length && this.#text[this.#at] !== '\n') this.#fail('has more than one setting')
    }
    return root
  }

  #node(kind: TomlKind, text = ''): Node {
    return { kind, line: this.#line, text, items: [], members: new Map(), isDefined: kind !== 'table' }
  }

  #fail(says: string): never {
    throw new TomlInvalid(this.#line, says)
  }

  #eat(sign: string): boolean {
    if (!this.#text.startsWith(sign, this.#at)) return false
    this.#at += sign.length
    return true
  }

  #expect(sign: string, says: string): void {
    if (!this.#eat(sign)) this.#fail(says)
  }

  #skip(space: RegExp, comments: boolean): void {
    for (; this.#at < this.#text.length; this.#at++) {
      const sign = this.#text.charAt(this.#at)
      if (comments && sign === '#') {
        const end = this.#text.indexOf('\n', this.#at)
        this.#at = (end === -1 ? this.#text.length : end) - 1
      } else if (!space.test(sign)) return
      else if (sign === '\n') this.#line++
    }
  }

  #header(root: Node, close: string): Node {
    const path = this.#path()
    this.#expect(close, `has a header without its ${close}`)
    const [table, name] = this.#walk(root, path)
    const there = table.members.get(name)
    if (close === ']]') {
      if (there && there.kind !== 'array') this.#fail(`has ${path.join('.')} a second time`)
      const list = there ?? this.#node('array')
      const entry = this.#node('table')
      list.items.push(entry)
      table.members.set(name, list)
      return entry
    }
    if (there && (there.kind !== 'table' || there.isDefined)) this.#fail(`has ${path.join('.')} a second time`)
    const opened = there ?? this.#node('table')
    opened.isDefined = true
    table.members.set(name, opened)
    return opened
  }

  #pair(table: Node): void {
    const path = this.#path()
    this.#expect('=', `has no = behind ${path.join('.')}`)
    const [inner, name] = this.#walk(table, path)
    if (inner.members.has(name)) this.#fail(`sets ${path.join('.')} a second time`)
    this.#skip(/[ \t]/, false)
    inner.members.set(name, this.#value())
  }

  /** The table of a path's last name. Of a list of tables it is the last one. */
  #walk(from: Node, path: readonly string[]): readonly [Node, string] {
    let table = from
    for (const name of path.slice(0, -1)) {
      const next = table.members.getOrInsertComputed(name, () => this.#node('table'))
      table = next.kind === 'array' ? (next.items.at(-1) ?? next) : next
      if (table.kind !== 'table') this.#fail(`takes ${name} for a table`)
    }
    return [table, path.at(-1) ?? '']
  }

  #path(): readonly string[] {
    const path: string[] = []
    do {
      this.#skip(/[ \t]/, false)
      const quote = this.#text.charAt(this.#at)
      if (quote === '"' || quote === "'") path.push(this.#string().text)
      else {
        const bare = this.#match(/[\w-]+/y)
        if (bare === '') this.#fail('is no name = value')
        path.push(bare)
      }
      this.#skip(/[ \t]/, false)
    } while (this.#eat('.'))
    return path
  }

  #match(pattern: RegExp): string {
    pattern.lastIndex = this.#at
    const found = pattern.exec(this.#text)?.[0] ?? ''
    this.#at += found.length
    return found
  }

  #value(): Node {
    const sign = this.#text.charAt(this.#at)
    if (sign === '"' || sign === "'") return this.#string()
    if (sign === '[') return this.#array()
    if (sign === '{') return this.#inline()
    const word = this.#match(/\d{4}-\d\d-\d\d[T ]\d[^\s,\]}#]*|[^\s,\]}#]+/y)
    if (word === 'true' || word === 'false') return this.#node('boolean', word)
    const plain = word.replaceAll(/(?<=[\da-fA-F])_(?=[\da-fA-F])/g, '')
    if (/^(?:[+-]?(?:0|[1-9]\d*)|0x[\da-fA-F]+|0o[0-7]+|0b[01]+)$/.test(plain)) return this.#node('integer', plain)
    if (/^[+-]?(?:inf|nan|(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/.test(plain)) return this.#node('float', plain)
    if (/^\d{4}-\d\d-\d\d|^\d\d:\d\d:\d\d/.test(word)) return this.#node('date', word)
    return this.#fail(word === '' ? 'has no value' : `has a text without quotes: ${word}`)
  }

  #array(): Node {
    const list = this.#node('array')
    this.#at++
    for (this.#skip(/\s/, true); !this.#eat(']'); this.#skip(/\s/, true)) {
      list.items.push(this.#value())
      this.#skip(/\s/, true)
      if (!this.#eat(',') && this.#text[this.#at] !== ']') this.#fail('has a list without a comma or its ]')
    }
    return list
  }

  #inline(): Node {
    const table = this.#node('table')
    this.#at++
    for (this.#skip(/[ \t]/, false); !this.#eat('}'); this.#skip(/[ \t]/, false)) {
      this.#pair(table)
      this.#skip(/[ \t]/, false)
      if (!this.#eat(',') && this.#text[this.#at] !== '}') this.#fail('has a table without a comma or its }')
    }
    table.isDefined = true
    return table
  }

  #string(): Node {
    const quote = this.#text.charAt(this.#at)
    const long = this.#text.startsWith(quote.repeat(3), this.#at)
    const close = long ? quote.repeat(3) : quote
    const node = this.#node('string')
    const opened = this.#at
    this.#at += close.length
    if (long) this.#match(/\r?\n/y)
    const start = this.#at
    while (!this.#text.startsWith(close, this.#at)) {
      const sign = this.#text.charAt(this.#at)
      if (sign === '' || (sign === '\n' && !long)) this.#fail('has a quote that is not closed')
      this.#at += sign === '\\' && quote === '"' ? 2 : 1
    }
    const raw = this.#text.slice(start, this.#at)
    this.#at += close.length
    const text =
      quote === "'" ? raw : raw.replace(/\\(?:u([\da-fA-F]{4})|U([\da-fA-F]{8})|(\s*\n\s*)|(.))/gs, this.#unescaped)
    this.#line += this.#text.slice(opened, this.#at).split('\n').length - 1
    return { ...node, text }
  }

  readonly #unescaped = (all: string, short?: string, long?: string, fold?: string, sign = ''): string => {
    const code = short ?? long
    if (code !== undefined) return String.fromCodePoint(Math.min(Number.parseInt(code, 16), 0x10ffff))
    return fold === undefined ? (ESCAPES[sign] ?? this.#fail(`has an escape that there is not: ${all}`)) : ''
  }
}
