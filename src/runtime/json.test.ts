import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { fieldTwice, MAX_DEPTH, JsonInvalid, parseJson } from './json.ts'

const refusal = (text: string): string => {
  try {
    return `read: ${JSON.stringify(parseJson(text))}`
  } catch (error) {
    if (error instanceof JsonInvalid) return error.message
    throw error
  }
}

test('reads what is JSON', () => {
  fc.assert(
    fc.property(fc.jsonValue(), fc.nat(3), (value, indent) => {
      expect(parseJson(JSON.stringify(value, null, indent))).toEqual(JSON.parse(JSON.stringify(value)))
    }),
  )
})

test.each([
  ['', /^line 1: Unexpected end/],
  ['{\n  "a": 1,\n  "b": x,\n  "c": 2\n}\n', /^line 3: Unexpected token 'x'$/],
  ['{\n  "a": 1,\n  "b": 2,\n}\n', /^line 4: Expected double-quoted property name$/],
  ['{\n  "a": "b\n', /^line 2: /],
  ['[\n1\n', /^line [23]: /],
])('says in one line where it is not: %j', (text, message) => expect(refusal(text)).toMatch(message))

test('takes no more lists in each other than anybody needs, and does not count what stands in a text', () => {
  const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth)
  expect(refusal(nested(MAX_DEPTH))).toMatch(/^read/)
  expect(refusal(`\n${nested(MAX_DEPTH + 1)}`)).toBe(`line 2: more than ${MAX_DEPTH} lists and objects in each other`)
  expect(refusal(nested(1_000_000))).toMatch(/^line 1: more than/)
  expect(refusal(JSON.stringify(['\\"[['.repeat(MAX_DEPTH)]))).toMatch(/^read/)
})

test('a field is there twice only in one and the same object', () => {
  fc.assert(fc.property(fc.jsonValue(), (value) => expect(fieldTwice(JSON.stringify(value, null, 1))).toBeUndefined()))
  expect(fieldTwice('{"a": "a", "b": {"a": "}\\"a\\":"}, "c": [{"b": 1}]}')).toBeUndefined()
  expect(fieldTwice('{"a": {"b": 1},\n"a" : 2}')).toBe('line 2: "a" is there twice, and only this one counts')
})
