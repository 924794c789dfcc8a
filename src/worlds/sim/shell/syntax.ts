// Parses a shell script into a tree, as far as people use the syntax in unit files. Any other script is reported as not
// understood.
//
// Source: POSIX.1-2017, XCU 2.10, "Shell Grammar".

import { type Token, tokensOf } from './tokens.ts'

/** Words are as they were written: words.ts. */
export type Node =
  | { readonly kind: 'command'; readonly words: readonly string[] }
  /** Each begins when the one before it has ended, if it came out as its operator wants it. */
  | { readonly kind: 'list'; readonly first: Node; readonly rest: readonly Link[] }
  | { readonly kind: 'pipe'; readonly nodes: readonly Node[] }
  | { readonly kind: 'not'; readonly node: Node }
  /** `( … )`: an `exit` in it ends only that. */
  | { readonly kind: 'subshell'; readonly node: Node }
  | { readonly kind: 'background'; readonly node: Node }
  | { readonly kind: 'loop'; readonly until: boolean; readonly condition: Node; readonly body: Node }
  | { readonly kind: 'for'; readonly variable: string; readonly words: readonly string[]; readonly body: Node }
  | { readonly kind: 'if'; readonly condition: Node; readonly then: Node; readonly otherwise: Node | undefined }

export interface Link {
  readonly operator: ';' | '&&' | '||'
  readonly node: Node
}

/** Undefined: the script is not understood. */
export function parseScript(text: string): Node | undefined {
  const tokens = tokensOf(text)
  if (!tokens) return undefined
  try {
    return new Parser(tokens).script()
  } catch (error) {
    if (error instanceof NotUnderstood) return undefined
    throw error
  }
}

class NotUnderstood extends Error {
  readonly code = 'NOT_UNDERSTOOD'
}

const ENDS_OF_LIST: ReadonlySet<string> = new Set(['do', 'done', 'then', 'elif', 'else', 'fi', '}', ')'])
const BEYOND: ReadonlySet<string> = new Set(['case', 'function', 'select', 'coproc'])

class Parser {
  readonly #tokens: readonly Token[]
  #at = 0

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens
  }

  script(): Node {
    const node = this.#list()
    if (this.#at < this.#tokens.length) throw new NotUnderstood()
    return node
  }

  #list(): Node {
    while (this.#takes(';')) continue
    const first = this.#chain()
    const rest: Link[] = []
    while (this.#takes(';')) {
      while (this.#takes(';')) continue
      if (this.#isAtEnd()) break
      rest.push({ operator: ';', node: this.#chain() })
    }
    return rest.length === 0 ? first : { kind: 'list', first, rest }
  }

  /** `a && b || c`, perhaps in the background: then what follows needs no semicolon. */
  #chain(): Node {
    const first = this.#pipe()
    const rest: Link[] = []
    for (;;) {
      const operator = this.#takes('&&') ? '&&' : this.#takes('||') ? '||' : undefined
      if (!operator) break
      while (this.#takes(';')) continue // a line may end there
      rest.push({ operator, node: this.#pipe() })
    }
    const node: Node = rest.length === 0 ? first : { kind: 'list', first, rest }
    if (!this.#takes('&')) return node
    const background: Node = { kind: 'background', node }
    if (this.#isAtEnd() || this.#peek()?.text === ';') return background
    return { kind: 'list', first: background, rest: [{ operator: ';', node: this.#chain() }] }
  }

  #pipe(): Node {
    if (this.#takes('!', 'word')) return { kind: 'not', node: this.#pipe() }
    const nodes = [this.#command()]
    while (this.#takes('|')) nodes.push(this.#command())
    return nodes.length === 1 ? (nodes[0] as Node) : { kind: 'pipe', nodes }
  }

  #command(): Node {
    if (this.#takes('while', 'word')) return this.#loop(false)
    if (this.#takes('until', 'word')) return this.#loop(true)
    if (this.#takes('for', 'word')) return this.#for()
    if (this.#takes('if', 'word')) return this.#if()
    if (this.#takes('{', 'word')) return this.#group('}', 'word')
    if (this.#takes('(')) return { kind: 'subshell', node: this.#group(')', 'operator') }
    const words: string[] = []
    for (let token = this.#peek(); token?.kind === 'word'; token = this.#peek()) {
      if (words.length === 0 && (BEYOND.has(token.text) || ENDS_OF_LIST.has(token.text))) throw new NotUnderstood()
      words.push(token.text)
      this.#at++
    }
    if (words.length === 0) throw new NotUnderstood()
    return { kind: 'command', words }
  }

  #group(end: string, kind: Token['kind']): Node {
    const node = this.#list()
    this.#needs(end, kind)
    return node
  }

  #loop(until: boolean): Node {
    const condition = this.#list()
    return { kind: 'loop', until, condition, body: this.#body() }
  }

  #for(): Node {
    const variable = this.#peek()?.text ?? ''
    this.#at++
    this.#needs('in', 'word')
    const words: string[] = []
    for (let token = this.#peek(); token?.kind === 'word'; token = this.#peek()) {
      words.push(token.text)
      this.#at++
    }
    this.#needs(';', 'operator')
    return { kind: 'for', variable, words, body: this.#body() }
  }

  #body(): Node {
    this.#needs('do', 'word')
    return this.#group('done', 'word')
  }

  #if(): Node {
    const condition = this.#list()
    this.#needs('then', 'word')
    const then = this.#list()
    if (this.#takes('elif', 'word')) return { kind: 'if', condition, then, otherwise: this.#if() }
    const otherwise = this.#takes('else', 'word') ? this.#list() : undefined
    this.#needs('fi', 'word')
    return { kind: 'if', condition, then, otherwise }
  }

  #peek(): Token | undefined {
    return this.#tokens[this.#at]
  }

  #isAtEnd(): boolean {
    const next = this.#peek()
    return next === undefined || ENDS_OF_LIST.has(next.text)
  }

  #takes(text: string, kind: Token['kind'] = 'operator'): boolean {
    const next = this.#peek()
    if (next?.text !== text || next.kind !== kind) return false
    this.#at++
    return true
  }

  #needs(text: string, kind: Token['kind']): void {
    if (!this.#takes(text, kind)) throw new NotUnderstood()
  }
}
