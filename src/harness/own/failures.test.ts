import { expect, test } from '@jest/globals'
import { threw } from './failures.ts'

const ours = `each (${new URL('../../invariants/invariant.ts', import.meta.url).href}:1:1)`
const packed = 'each (file:///app/node_modules/seatrial/dist/chunks/chunk.js:1:1)'
const theirs = 'Object.judge (file:///app/seatrial.config.ts:7:9)'

test.each([
  [[theirs, ours], theirs],
  [[ours, theirs, ours], theirs],
  [['Array.map (<anonymous>)', 'new URL (node:internal/url:1:1)', packed, theirs], theirs],
  [[packed, ours], packed],
])('an error is placed in the first line of one’s own, where there is one: %#', (lines, place) => {
  const stack = ['Error: oops', ...lines].join('\n    at ')
  expect(threw({ stack })).toBe(`threw Error: oops, at ${place}`)
})
