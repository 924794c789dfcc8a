import { expect, test } from '@jest/globals'
import { fields, listOf, returnedWrong, type Shape, TEXT } from './shapes.ts'

test.each<[Shape, unknown, RegExp]>([
  [TEXT, 7, /^the result is 7/],
  [fields({ name: TEXT }), { name: 7 }, /^its name is 7/],
  [listOf(TEXT), ['a', 7], /^its \[1\] is 7/],
])('what is wrong with a result is told with its place (%#)', (shape, value, said) => {
  const wrong = shape(value)
  expect(wrong && returnedWrong('the result', wrong)).toMatch(said)
})
