// A value of a compose file under its name, asked for what it should be.

import { ComposeInvalid, type Place, type Source, type Tree } from './tree.ts'

export class Field {
  /** As it is written with dots: `services.web.ports[0]`. */
  readonly name: string
  readonly tree: Tree

  constructor(name: string, tree: Tree) {
    this.name = name
    this.tree = tree
  }

  get place(): Place {
    return this.tree
  }

  get source(): Source {
    return this.tree.source
  }

  get kind(): Tree['kind'] {
    return this.tree.kind
  }

  /** Undefined when it is not there, or has no value. */
  get(key: string): Field | undefined {
    const tree = this.#entries().get(key)
    return tree === undefined || tree.kind === 'nothing' ? undefined : this.#inner(key, tree)
  }

  /** Also those without a value. */
  entries(): readonly (readonly [string, Field])[] {
    return [...this.#entries()].map(([key, tree]) => [key, this.#inner(key, tree)])
  }

  /** Where one is expected that may be written without its list. */
  items(): readonly Field[] {
    if (this.tree.kind === 'nothing') return []
    if (this.tree.kind !== 'list') return [this]
    return this.tree.items.map((tree, at) => new Field(`${this.name}[${at}]`, tree))
  }

  text(expected = 'a text'): string {
    return this.tree.kind === 'text' ? this.tree.text : this.fail(expected)
  }

  /** As it stands in the file, where Compose would make another text of it. */
  get written(): string | undefined {
    return this.tree.kind === 'text' ? this.tree.written : undefined
  }

  texts(): readonly string[] {
    return this.items().map((item) => item.text())
  }

  flag(): boolean {
    const text = this.text('true or false').toLowerCase()
    if (/^(?:true|yes|y|on|1)$/.test(text)) return true
    return /^(?:false|no|n|off|0|)$/.test(text) ? false : this.fail('true or false')
  }

  count(): number {
    const text = this.text('a whole number')
    return /^\d{1,15}$/.test(text) ? Number(text) : this.fail('a whole number')
  }

  /** Of a file. A text is octal, and a number where it begins with 0: 292 is 0444. */
  mode(): number {
    const expected = 'a mode like 0440'
    const text = this.text(expected)
    if (this.tree.kind === 'text' && this.tree.isNumber && !text.startsWith('0')) return this.count()
    return Number.parseInt(/^(?:0o)?([0-7]{1,5})$/.exec(text)?.[1] ?? this.fail(expected), 8)
  }

  amount(): number {
    const text = this.text('a number')
    return text.trim() !== '' && Number.isFinite(Number(text)) ? Number(text) : this.fail('a number')
  }

  /** In milliseconds. */
  duration(): number {
    const expected = 'a time like 1m30s'
    const text = this.text(expected)
    const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(us|µs|ms|s|m|h|d|w)/g)]
    if (parts.length === 0 || parts.map(([part]) => part).join('') !== text) {
      return text === '0' ? 0 : this.fail(expected)
    }
    return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (UNIT_MS[unit] ?? 0), 0)
  }

  bytes(): number {
    const expected = 'a size like 512m'
    const [, count, unit = ''] = /^(\d+(?:\.\d+)?)\s*([bkmgt]?)i?b?$/i.exec(this.text(expected)) ?? []
    if (count === undefined) return this.fail(expected)
    return Math.floor(Number(count) * 1024 ** Math.max(0, 'bkmgt'.indexOf(unit.toLowerCase() || 'b')))
  }

  /** A mapping, or a list of `NAME=value`. A name without a value has none. */
  pairs(separator = '='): ReadonlyMap<string, string | undefined> {
    if (this.kind === 'mapping') {
      return new Map(
        this.entries().map(([key, field]) => [
          key,
          field.kind === 'nothing' ? undefined : (field.written ?? field.text()),
        ]),
      )
    }
    return new Map(
      this.items().map((item): readonly [string, string | undefined] => {
        const text = item.text(`NAME${separator}value`)
        const at = text.indexOf(separator)
        return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)]
      }),
    )
  }

  /** @throws ComposeInvalid that says what it is and what it should be */
  fail(expected: string): never {
    const { tree } = this
    const is = tree.kind === 'text' ? `"${tree.text}"` : tree.kind === 'nothing' ? 'empty' : `a ${tree.kind}`
    return this.refuse(`is ${is}, expected ${expected}`)
  }

  /** @param why goes on after its name */
  refuse(why: string): never {
    throw new ComposeInvalid(this.tree, `${this.name} ${why}`)
  }

  #entries(): ReadonlyMap<string, Tree> {
    if (this.tree.kind === 'nothing') return new Map()
    return this.tree.kind === 'mapping' ? this.tree.entries : this.fail('a mapping')
  }

  #inner(key: string, tree: Tree): Field {
    return new Field(this.name === '' ? key : `${this.name}.${key}`, tree)
  }
}

const UNIT_MS: Readonly<Record<string, number>> = {
  us: 0.001,
  µs: 0.001,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
}
