// Of the scripts that are not understood, those that no shell understands. A unit with one fails, and is not taken for an unknown app.

import { NotUnderstood, treeOf } from './syntax.ts'
import { type Token, tokensOf } from './tokens.ts'

/**
 * What the parser does not know, and may take for a mistake: other syntax of bash, and a redirection without a command. Of several
 * lines a shell runs those before a mistake.
 */
const MAY_BE_RIGHT =
  /\n|!\s*$|\b(?:time|alias)\s|\(\(|=\(|\$'|\$\(.*\bcase\b|(?:^|[;&|({!]|\b(?:(?:el)?if|while|until|do|then|else))\s*\d*[<>]/

/** Why no shell would run any of it; undefined: one may. */
export function syntaxErrorIn(text: string): string | undefined {
  const tokens = MAY_BE_RIGHT.test(text) ? undefined : tokensOf(text)
  if (tokens === undefined || tokens.length === 0) return undefined
  const tree = treeOf(tokens)
  return tree instanceof NotUnderstood ? tree.mistake : straySemicolonIn(tokens)
}

/** The parser lets these pass, since it takes the end of a line for one too. */
function straySemicolonIn(tokens: readonly Token[]): string | undefined {
  const before = tokens.find(({ kind, text }, i) => {
    if (tokens[i + 1]?.text !== ';') return false
    return kind === 'operator' ? text !== ')' : /^(?:do|then|else)$/.test(text) && tokens[i - 1]?.text === ';'
  })
  return before && `there is a ; after "${before.text}"`
}
