import { expect, test } from '@jest/globals'
import { mutantsByHand } from '../scripts/mutants/by-hand.ts'
import { mutantsOf } from '../scripts/mutants/mutate.ts'

/** The text with each mistake in it, by what kind of mistake that is. */
const mistakesIn = (text: string): readonly (readonly [string, string])[] =>
  mutantsOf('a.ts', text).map(({ mistake, start, end, text: other }) => [
    mistake,
    text.slice(0, start) + other + text.slice(end),
  ])

test('an outcome that is not known is taken for success', () => {
  expect(mistakesIn("if (read.kind !== 'ok') wait()")).toContainEqual([
    'unknown taken for success',
    "if (read.kind === 'fail') wait()",
  ])
  expect(mistakesIn("const is = read.kind === 'ok'")).toContainEqual([
    'unknown taken for success',
    "const is = read.kind !== 'fail'",
  ])
})

test('what is to be tried until it succeeds is tried once', () => {
  expect(mistakesIn('while (!wrote()) sleep(5)')).toEqual([
    ['done once', 'if (!wrote()) sleep(5)'],
    ['step left out', 'while (!wrote()) ;'],
  ])
  expect(mistakesIn('while (on()) { if (done()) break }').map(([mistake]) => mistake)).not.toContain('done once')
})

test('a time is taken after what it is to be the beginning of', () => {
  const text = 'function* a() { const askedAt = yield* now()\n  const read = yield* range() }'
  expect(mistakesIn(text)).toEqual([
    ['time taken after', 'function* a() { const read = yield* range()\n;const askedAt = yield* now() }'],
  ])
  expect(mistakesIn('function* a() { const at = yield* now()\n  const later = at + 1 }')).toEqual([])
})

test('what would be right all the same is no mistake: an instant more or less, and words for the history', () => {
  expect(mistakesIn('const isFresh = now - askedAt <= freshMs')).toEqual([])
  expect(mistakesIn('const isFull = free <= 0')).toEqual([['edge off by one', 'const isFull = free < 0']])
  expect(mistakesIn("function* a() { yield* record({ kind: 'lock.busy' })\n  yield* wait() }")).toEqual([
    ['step left out', "function* a() { yield* record({ kind: 'lock.busy' })\n  ; }"],
  ])
})

const CODE = 'read()\nif (isNew) write()\nread()\n'
const byHand = (fields: object) =>
  mutantsByHand(JSON.stringify([{ name: 'always', file: 'a.ts', new: '', ...fields }]), '/project', () => CODE)

test('a mistake that is written down is put where its text stands', () => {
  expect(byHand({ old: 'if (isNew) ', harm: 'it writes twice' })).toEqual([
    { file: '/project/a.ts', line: 2, mistake: 'always', start: 7, end: 18, text: '' },
  ])
})

test.each([
  [{ old: 'read()' }, 'always: its "old" stands 2 times in a.ts, expected once'],
  [{ old: 'wait()' }, 'always: its "old" stands 0 times in a.ts, expected once'],
  [{}, '[0].old'],
])('one that does not fit the code is refused: %j', (fields, says) => {
  expect(() => byHand(fields)).toThrow(says)
})
