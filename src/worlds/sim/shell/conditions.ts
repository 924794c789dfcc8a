// What `[ … ]` comes to. A file that a script asks for is there.
//
// Source: POSIX.1-2017, XCU "test".

import type { Order } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'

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

/** @param args what follows `test`, `[` or `[[` */
export function tested(args: readonly string[], { assumptions }: Order): boolean {
  if (assumptions && args.some((arg) => isUnknown(arg) || /^-[a-mo-yA-Z]$/.test(arg))) assumptions.isGuessed = true
  return isTrue(args)
}

function isTrue(args: readonly string[]): boolean {
  const words = /^\]\]?$/.test(args.at(-1) ?? '') ? args.slice(0, -1) : args
  const [first, second, third] = words
  if (first === undefined) return false
  if (first === '!') return !isTrue(words.slice(1))
  const compare = second !== undefined && Object.hasOwn(COMPARISONS, second) ? COMPARISONS[second] : undefined
  if (compare) return compare(first, third ?? '')
  if (first === '-z') return (second ?? '') === ''
  if (first === '-n') return (second ?? '') !== ''
  return first !== ''
}
