// What `[ … ]` and `case` come to. A file that a script asks for is there, and what is not known equals what it is compared with: so a
// script that waits for something goes on.
//
// Source: POSIX.1-2017, XCU "test".

import type { Exit } from '../../../fleet/manager/processes.ts'
import { exited, guessed } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'
import { partEnd } from './tokens.ts'

const COMPARISONS: Readonly<Record<string, (a: string, b: string) => boolean>> = {
  '=': (a, b) => a === b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '-eq': (a, b) => Number(a) === Number(b),
  '-ne': (a, b) => Number(a) !== Number(b),
  '-gt': (a, b) => Number(a) > Number(b),
  '-ge': (a, b) => Number(a) >= Number(b),
  '-lt': (a, b) => Number(a) < Number(b),
  '-le': (a, b) => Number(a) <= Number(b),
}

/** What is asked of a file, or by a regular expression. */
const NOT_KNOWN = /^(?:-[b-mp-yA-Z]|=~)$/

const OF_NUMBERS = /^-(?:eq|ne|[gl][te])$/

/** @param name `test`, `[` or `[[` */
export function tested(name: string, args: readonly string[]): Exit {
  if (name === '[' && args.at(-1) !== ']') return exited(2, "[: missing `]' (it is a word of its own)")
  const words = name === '[' ? args.slice(0, -1) : args
  const choices = split(words, '-o').map((each) => split(each, '-a'))
  const mistakes = name === '[[' || words.some(isUnknown) ? [] : choices.flat().flatMap(mistakeIn)
  if (mistakes.length > 0) return exited(2, `${name}: ${mistakes[0]}`)
  const code = choices.some((all) => all.every(isTrue)) ? 0 : 1
  return words.some((word) => isUnknown(word) || NOT_KNOWN.test(word)) ? guessed(code) : exited(code)
}

/** What a variable that is empty makes of a comparison. */
function mistakeIn(words: readonly string[]): readonly string[] {
  const [first = '', second = '', third = ''] = words
  if (isNegated(words)) return mistakeIn(words.slice(1))
  const lacksOne = Object.hasOwn(COMPARISONS, first) || (Object.hasOwn(COMPARISONS, second) && !/^-[a-z]$/i.test(first))
  if (words.length === 2 && lacksOne) return [`${first}: unary operator expected`]
  const compared = words.length === 3 && OF_NUMBERS.test(second) ? [first, third] : []
  return compared.filter((word) => !/^\s*[-+]?\d+\s*$/.test(word)).map((word) => `${word}: integer expression expected`)
}

/** Of three words with an operator between them, the first is compared whatever it is. */
const isNegated = ([first, second = '', ...more]: readonly string[]): boolean =>
  first === '!' && !(more.length === 1 && Object.hasOwn(COMPARISONS, second))

function split(words: readonly string[], at: string): readonly (readonly string[])[] {
  const index = words.indexOf(at, 1)
  return index < 0 ? [words] : [words.slice(0, index), ...split(words.slice(index + 1), at)]
}

function isTrue(words: readonly string[]): boolean {
  const [first, second, third] = words
  if (first === undefined) return false
  if (words.length === 1) return first !== '' // also where it looks like an operator: `[ -n $EMPTY ]`
  if (isNegated(words)) return !isTrue(words.slice(1))
  const compare = second !== undefined && Object.hasOwn(COMPARISONS, second) ? COMPARISONS[second] : undefined
  // but a count that is known never reaches a limit that is not
  const areEqual = isUnknown(first) || (/^(?:[=!]?=|-eq|-ne)$/.test(second ?? '') && words.some(isUnknown))
  if (compare && areEqual) return compare('0', '0')
  if (compare) return compare(first, third ?? '')
  if (first === '-z') return (second ?? '') === ''
  if (first === '-n') return (second ?? '') !== ''
  return first !== ''
}

/** @param pattern as it was written: `*`, `?` and `[…]` mean more than themselves, unless they are quoted */
export function fits(value: string, pattern: string, expanded: (word: string) => string): boolean {
  let source = ''
  for (let i = 0; i < pattern.length;) {
    const [special] = /^(?:[*?]|\[[!^]?(?:\w|0-9|a-[fz]|A-[FZ])+\]|\$\w+)/.exec(pattern.slice(i)) ?? []
    const part = special ?? pattern.slice(i, partEnd(pattern, i))
    if (part === '*' || part === '?') source += part === '*' ? '.*' : '.'
    else source += special?.startsWith('[') ? special.replace('[!', '[^') : RegExp.escape(expanded(part))
    i += part.length
  }
  return new RegExp(`^${source}$`, 's').test(value)
}
