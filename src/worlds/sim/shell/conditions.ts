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

/** @param args what follows `test`, `[` or `[[` */
export function tested(args: readonly string[]): Exit {
  const words = /^\]\]?$/.test(args.at(-1) ?? '') ? args.slice(0, -1) : args
  const code = split(words, '-o').some((each) => split(each, '-a').every(isTrue)) ? 0 : 1
  return words.some((word) => isUnknown(word) || NOT_KNOWN.test(word)) ? guessed(code) : exited(code)
}

function split(words: readonly string[], at: string): readonly (readonly string[])[] {
  const index = words.indexOf(at, 1)
  return index < 0 ? [words] : [words.slice(0, index), ...split(words.slice(index + 1), at)]
}

function isTrue(words: readonly string[]): boolean {
  const [first, second, third] = words
  if (first === undefined) return false
  if (first === '!') return !isTrue(words.slice(1))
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
