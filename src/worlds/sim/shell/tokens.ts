// A shell's script in words and operators. Redirections are left out: where output goes to is of no consequence here.
//
// Source: POSIX.1-2017, XCU 2.3, "Token Recognition".

export interface Token {
  readonly kind: 'word' | 'operator'
  /** A word has its quotes still. A line's end is a semicolon. */
  readonly text: string
}

/** Undefined where a quote or a bracket is not closed. */
export function tokensOf(script: string): readonly Token[] | undefined {
  const tokens: Token[] = []
  let rest = script
  /** The lines that end the documents which begin after this line: `<<EOF`. */
  const ends: string[] = []
  while (rest !== '') {
    const [blank] = /^(?:[ \t\r]|\\\n|#.*)+/.exec(rest) ?? ['']
    if (blank !== '') {
      rest = rest.slice(blank.length)
      continue
    }
    const redirection = /^(?:\d*|&)(?:<<[<-]?|>>|>&|<&|>\||<>|>|<(?!\())[ \t]*/.exec(rest)?.[0]
    if (redirection !== undefined) {
      const target = wordAt(rest.slice(redirection.length))
      if (target === undefined) return undefined
      if (/(?<!<)<<(?!<)/.test(redirection)) ends.push(target.replace(/['"\\]/g, ''))
      rest = rest.slice(redirection.length + target.length)
      continue
    }
    const [sum, counted] = /^\(\(([^()]*)\)\)/.exec(rest) ?? []
    if (sum !== undefined) {
      tokens.push({ kind: 'word', text: 'let' }, { kind: 'word', text: `"${counted}"` })
      rest = rest.slice(sum.length)
      continue
    }
    const operator = /^(?:&&|\|[|&]|;;|[;|&()\n])/.exec(rest)?.[0]
    if (operator !== undefined) {
      tokens.push({ kind: 'operator', text: SAME_AS[operator] ?? operator })
      rest = rest.slice(operator.length)
      if (operator === '\n') rest = ends.splice(0).reduce(afterDocument, rest)
      continue
    }
    const word = wordAt(rest)
    if (word === undefined || word === '') return undefined
    tokens.push({ kind: 'word', text: word })
    rest = rest.slice(word.length)
  }
  return tokens
}

const SAME_AS: Readonly<Record<string, string>> = { '\n': ';', '|&': '|' }

function afterDocument(text: string, end: string): string {
  const lines = text.split('\n')
  const last = lines.findIndex((line) => line.trim() === end)
  return last < 0 ? '' : lines.slice(last + 1).join('\n')
}

const ENDS_WORD = /[\s;|&()<>]/

/** The word at the beginning of a text, with its quotes. */
function wordAt(text: string): string | undefined {
  let i = 0
  while (i < text.length && !ENDS_WORD.test(text[i] as string)) {
    const end = partEnd(text, i)
    if (end === undefined) return undefined
    i = end
  }
  return text.slice(0, i)
}

/** Where the part of a word ends that begins at `i`: a character, or what is between quotes or brackets. */
export function partEnd(text: string, i: number): number | undefined {
  const char = text[i]
  if (char === '\\') return Math.min(i + 2, text.length)
  if (char === "'") return after(text, i, "'")
  if (char === '"' || char === '`') {
    for (let at = i + 1; at < text.length;) {
      if (text[at] === char) return at + 1
      const end = text[at] === '\\' || text.startsWith('$(', at) ? partEnd(text, at) : at + 1
      if (end === undefined) return undefined
      at = end
    }
    return undefined
  }
  if (text.startsWith('$(', i)) return bracketEnd(text, i + 1)
  if (text.startsWith('${', i)) return after(text, i, '}')
  return i + 1
}

function after(text: string, i: number, what: string): number | undefined {
  const end = text.indexOf(what, i + 1)
  return end < 0 ? undefined : end + 1
}

function bracketEnd(text: string, i: number): number | undefined {
  for (let at = i + 1; at < text.length;) {
    if (text[at] === ')') return at + 1
    const end = text[at] === '(' ? bracketEnd(text, at) : partEnd(text, at)
    if (end === undefined) return undefined
    at = end
  }
  return undefined
}
