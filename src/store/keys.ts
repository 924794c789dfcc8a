// Keys and their order: etcd sorts by UTF-8 bytes, and a range is a first key and an exclusive end.

import { remembered } from '../runtime/remembered.ts'

/** A range's end that means: from the key on, without an end. */
export const OPEN_END = '\0'

/** Whether a request means its key alone: it names no end of a range, or an empty one. */
export const isOneKey = (rangeEnd: string | undefined): rangeEnd is '' | undefined => !rangeEnd

/** A surrogate pair stands for a code point above U+FFFF, so its units sort above U+E000 to U+FFFF, as UTF-8 bytes do. */
const rank = (unit: number): number => (unit < 0xe000 ? unit + 0x2000 : unit - 0x800)

/** Orders keys as etcd does, by their UTF-8 bytes; negative when `a` comes first. */
export function compareKeys(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length)
  for (let i = 0; i < shorter; i++) {
    const x = a.charCodeAt(i)
    const y = b.charCodeAt(i)
    if (x !== y) return x < 0xd800 || y < 0xd800 ? x - y : rank(x) - rank(y)
  }
  return a.length - b.length
}

const FROM_SURROGATES_ON = /[\ud800-\uffff]/

/** Whether `<` orders the key against any other as `compareKeys` does, which takes longer. That is so for nearly all keys. */
export const sortsAsText = (key: string): boolean => !FROM_SURROGATES_ON.test(key)

/** Whether a key lies in a range as ranges, deletes and watches write it. */
export function inRange(key: string, from: string, rangeEnd: string | undefined): boolean {
  if (isOneKey(rangeEnd)) return key === from
  return compareKeys(key, from) >= 0 && (rangeEnd === OPEN_END || compareKeys(key, rangeEnd) < 0)
}

/** Whether no key can lie in a range. */
export const isEmptyRange = (from: string, rangeEnd: string | undefined): boolean =>
  !isOneKey(rangeEnd) && rangeEnd !== OPEN_END && compareKeys(from, rangeEnd) >= 0

const LAST_CHARACTER = 0x10ffff
const SURROGATES = { first: 0xd800, end: 0xe000 } as const

/**
 * The end of the range of all keys that begin with `prefix`, and of no others: its last character is replaced by the next
 * one in the order of UTF-8 bytes, which is the order of code points.
 */
export const prefixEnd = remembered((prefix): string => {
  const characters = Array.from(prefix.toWellFormed())
  for (let last = characters.pop(); last !== undefined; last = characters.pop()) {
    const next = (last.codePointAt(0) ?? 0) + 1
    if (next > LAST_CHARACTER) continue
    return characters.join('') + String.fromCodePoint(next === SURROGATES.first ? SURROGATES.end : next)
  }
  return OPEN_END
})
