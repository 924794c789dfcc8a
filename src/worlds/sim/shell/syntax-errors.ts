// Of the scripts that are not understood, those that no shell understands. A unit with one fails, and is not taken for an unknown app.

import { type Node, NotUnderstood, treeOf } from './syntax.ts'
import { type Token, tokensOf } from './tokens.ts'

/**
 * What the parser does not know, and may take for a mistake: other syntax of bash, and a redirection without a command. Of several
 * lines a shell runs those before a mistake.
 */
const MAY_BE_RIGHT =
  /\n|!\s*(?:#|$)|\b(?:time|alias)\s|\(\(|=\(|\$'|\$\(.*\bcase\b|(?:^|[;&|({!]|\b(?:(?:el)?if|while|until|do|then|else))\s*\d*[<>]/

interface CheckedScript {
  /** Absent: it is not understood. */
  readonly script?: Node
  /** Why no shell would run any of it; undefined: one may. */
  readonly mistake?: string | undefined
}

export function checkedScript(text: string): CheckedScript {
  const tokens = tokensOf(text)
  if (tokens === undefined) return { mistake: MAY_BE_RIGHT.test(text) ? undefined : openQuoteIn(text) }
  if (tokens.length === 0) return {}
  const tree = treeOf(tokens)
  const read: CheckedScript =
    tree instanceof NotUnderstood ? { mistake: tree.mistake } : { script: tree, mistake: straySemicolonIn(tokens) }
  return read.mistake !== undefined && MAY_BE_RIGHT.test(text) ? { ...read, mistake: undefined } : read
}

/** The parser lets these pass, since it takes the end of a line for one too. */
function straySemicolonIn(tokens: readonly Token[]): string | undefined {
  const before = tokens.find(({ kind, text }, i) => {
    if (tokens[i + 1]?.text !== ';') return false
    return kind === 'operator' ? text !== ')' : /^(?:do|then|else)$/.test(text) && tokens[i - 1]?.text === ';'
  })
  return before && `there is a ; after "${before.text}"`
}

/** Within brackets, comments and documents quotes go by other rules. */
function openQuoteIn(text: string): string | undefined {
  if (/\$[({]|[`#]|<</.test(text)) return undefined
  const quote = /["']/.exec(text.replaceAll(/\\.|'[^']*'|"(?:\\.|[^"\\])*"/gs, ''))?.[0]
  return quote && `a ${quote} is not closed`
}
