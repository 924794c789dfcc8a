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
  | { readonly kind: 'case'; readonly word: string; readonly branches: readonly Branch[] }
  | { readonly kind: 'function'; readonly name: string; readonly body: Node }

interface Branch {
  readonly patterns: readonly string[]
  readonly body: Node | undefined
}

export interface Link {
  readonly operator: ';' | '&&' | '||'
  readonly node: Node
}

/** Their bodies, by their names. */
export type Functions = ReadonlyMap<string, Node>

/** What stands directly within a node. */
export function partsOf(node: Node): readonly Node[] {
  switch (node.kind) {
    case 'command':
      return []
    case 'list':
      return [node.first, ...node.rest.map((link) => link.node)]
    case 'pipe':
      return node.nodes
    case 'not':
    case 'subshell':
    case 'background':
      return [node.node]
    case 'loop':
      return [node.condition, node.body]
    case 'for':
    case 'function':
      return [node.body]
    case 'if':
      return [node.condition, node.then, ...(node.otherwise ? [node.otherwise] : [])]
    case 'case':
      return node.branches.flatMap(({ body }) => body ?? [])
  }
}

export const ASSIGNMENT = /^([A-Za-z_]\w*)(\+?)=(.*)$/s

/** Of a command's words those that say what is run: `A=b app -v` has two. */
export function withoutAssignments(words: readonly string[]): readonly string[] {
  const first = words.findIndex((word) => !ASSIGNMENT.test(word))
  return first < 0 ? [] : words.slice(first)
}

/** Undefined: the script is not understood. */
export function parseScript(text: string): Node | undefined {
  const tokens = tokensOf(text)
  const tree = tokens && treeOf(tokens)
  return tree instanceof NotUnderstood ? undefined : tree
}

export function treeOf(tokens: readonly Token[]): Node | NotUnderstood {
  try {
    return new Parser(tokens).script()
  } catch (error) {
    if (error instanceof NotUnderstood) return error
    throw error
  }
}

export class NotUnderstood extends Error {
  readonly code = 'NOT_UNDERSTOOD'
  /** Undefined: it may be syntax that is not known here. */
  readonly mistake: string | undefined

  constructor(mistake?: string) {
    super()
    this.mistake = mistake
  }
}

const ENDS_OF_LIST: ReadonlySet<string> = new Set(['do', 'done', 'then', 'elif', 'else', 'fi', 'esac', ';;', '}', ')'])
const isClosingWord = ({ kind, text }: Token): boolean => kind === 'word' && ENDS_OF_LIST.has(text)
const BEYOND: ReadonlySet<string> = new Set(['select', 'coproc'])
const WITHIN_TEST: Readonly<Record<string, string>> = { '&&': '-a', '||': '-o' }

class Parser {
  readonly #tokens: readonly Token[]
  #at = 0

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens
  }

  script(): Node {
    const node = this.#list()
    const next = this.#peek()
    if (next) throw new NotUnderstood(isClosingWord(next) ? `"${next.text}" ends nothing` : undefined)
    return node
  }

  #list(): Node {
    this.#passLineEnds()
    const first = this.#chain()
    const rest: Link[] = []
    while (this.#takes(';')) {
      this.#passLineEnds()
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
      this.#passLineEnds()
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
    if (this.#takes('case', 'word')) return this.#case()
    if (
      this.#takes('function', 'word') ||
      (this.#tokens[this.#at + 1]?.text === '(' && this.#tokens[this.#at + 2]?.text === ')')
    )
      return this.#function()
    if (this.#takes('[[', 'word')) return this.#test()
    if (this.#takes('{', 'word')) return this.#group('}', 'word')
    if (this.#takes('(')) return { kind: 'subshell', node: this.#group(')', 'operator') }
    if (this.#isAtEnd()) throw this.#lacks('a command is expected')
    if (BEYOND.has(this.#peek()?.text ?? '')) throw new NotUnderstood()
    return { kind: 'command', words: [this.#word(), ...this.#words()] }
  }

  /** Between `[[` and `]]` operators are the test's, and a variable that is empty is a word all the same. */
  #test(): Node {
    const words = ['[[']
    while (!this.#takes(']]', 'word')) {
      const token = this.#tokens[this.#at++]
      if (!token) throw new NotUnderstood()
      words.push(token.kind === 'word' ? `""${token.text}` : (WITHIN_TEST[token.text] ?? '=~'))
    }
    return { kind: 'command', words }
  }

  #function(): Node {
    const name = this.#word()
    if (this.#takes('(')) this.#needs(')', 'operator')
    this.#passLineEnds()
    return { kind: 'function', name, body: this.#command() }
  }

  #case(): Node {
    const word = this.#word()
    this.#needs('in', 'word')
    const branches: Branch[] = []
    for (this.#passLineEnds(); !this.#takes('esac', 'word'); this.#passLineEnds()) {
      this.#takes('(')
      const patterns = [this.#word()]
      while (this.#takes('|')) patterns.push(this.#word())
      this.#needs(')', 'operator')
      this.#passLineEnds()
      branches.push({ patterns, body: this.#isAtEnd() ? undefined : this.#list() })
      this.#takes(';;')
    }
    return { kind: 'case', word, branches }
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
    const variable = this.#word()
    const words = this.#takes('in', 'word') ? this.#words() : ['"$@"']
    this.#passLineEnds()
    const next = this.#peek()?.text
    // bash takes braces for `do` and `done`
    if (next !== undefined && next !== 'do' && next !== '{')
      throw new NotUnderstood(`"${next}" stands where "do" is expected`)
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

  #word(): string {
    const token = this.#tokens[this.#at++]
    if (token?.kind !== 'word') throw new NotUnderstood()
    return token.text
  }

  #words(): readonly string[] {
    const words: string[] = []
    while (this.#peek()?.kind === 'word') words.push(this.#word())
    return words
  }

  #passLineEnds(): void {
    while (this.#takes(';')) continue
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
    if (!this.#takes(text, kind)) throw this.#lacks(`"${text}" is expected (is a ; missing?)`)
  }

  #lacks(expected: string): NotUnderstood {
    const next = this.#peek()
    if (next === undefined) return new NotUnderstood(`the script ends where ${expected}`)
    return new NotUnderstood(isClosingWord(next) ? `"${next.text}" stands where ${expected}` : undefined)
  }
}
