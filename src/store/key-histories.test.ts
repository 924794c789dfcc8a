import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { KeyHistories } from './key-histories.ts'
import { compareKeys, inRange, OPEN_END } from './keys.ts'

const key = fc.integer({ min: 0, max: 4_000 }).map((number) => `k${number.toString(36)}`)

test('a range has the keys that lie in it, in order, however many there are', () => {
  fc.assert(
    fc.property(
      fc.array(key, { minLength: 500, maxLength: 1_500, size: 'max' }),
      fc.array(fc.tuple(key, fc.oneof(key, fc.constant(OPEN_END))), { minLength: 5 }),
      (written, ranges) => {
        const histories = new KeyHistories()
        for (const [index, key] of written.entries()) {
          const kv = { key, value: '', createRevision: 1, modRevision: index + 1, version: 1 }
          histories.add(key, { kind: 'put', revision: index + 1, kv })
        }
        const known = [...new Set(written)].sort(compareKeys)
        for (const [from, rangeEnd] of ranges) {
          const found = histories.select(from, rangeEnd, written.length).map(({ key }) => key)
          expect(found).toEqual(known.filter((key) => inRange(key, from, rangeEnd)))
        }
      },
    ),
    { seed: 1, numRuns: 50 },
  )
})

test('keys are in the order of their bytes, also where that of texts is another', () => {
  const keys = ['a', '\ud7ff', '\ue000', '\uffff', '\u{10000}']
  const histories = new KeyHistories()
  for (const key of keys.toSorted()) {
    histories.add(key, {
      kind: 'put',
      revision: 1,
      kv: { key, value: '', createRevision: 1, modRevision: 1, version: 1 },
    })
  }
  for (const [place, from] of keys.entries()) {
    expect(histories.select(from, OPEN_END, 1).map(({ key }) => key)).toEqual(keys.slice(place))
  }
})
