import { expect, test } from '@jest/globals'
import { below, scattered } from './chance.ts'

const CHANCES = Array.from({ length: 4_000 }, (_, seed) => scattered(seed))

test.each([2, 3, 4, 8])('one choice among %i says nothing of that with another salt', (most) => {
  for (let salt = 1; salt <= 80; salt++) {
    const pairs = Map.groupBy(CHANCES, (chance) => `${below(most, chance, 0)} ${below(most, chance, salt)}`)
    expect(pairs.size).toBe(most * most)
    const fewest = Math.min(...[...pairs.values()].map(({ length }) => length))
    expect(fewest).toBeGreaterThan(CHANCES.length / (most * most) / 2)
  }
})
