import { expect, test } from '@jest/globals'
import { notes } from './notes.ts'

test('each subject has its own note of each sort, the last that was set', () => {
  const [sizes, names] = [notes<object, number>(), notes<object, string>()]
  const [one, other] = [new Map(), new Map()]
  sizes.set(one, 1)
  sizes.set(one, 2)
  names.set(other, 'other')
  expect([one, other].map((each) => [sizes.get(each), names.get(each)])).toEqual([
    [2, undefined],
    [undefined, 'other'],
  ])
})

test('a note is no part of its subject: it is not shown, and neither a copy nor an heir has it', () => {
  const sizes = notes<object, number>()
  const subject = { key: 'a' }
  sizes.set(subject, 1)
  expect(Reflect.ownKeys(subject)).toEqual(['key'])
  expect(Object.getPrototypeOf(subject)).toBe(Object.prototype)
  expect([{ ...subject }, Object.create(subject)].map((each) => sizes.get(each))).toEqual([undefined, undefined])
})

test('a frozen subject goes without', () => {
  const sizes = notes<object, number>()
  const subject = Object.freeze({})
  sizes.set(subject, 1)
  expect(sizes.get(subject)).toBeUndefined()
})
