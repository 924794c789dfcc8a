import { expect, test } from '@jest/globals'
import { seededBugs } from '../platforms/seeded-bugs/index.ts'
import { huntToTheEnd } from './hunts.ts'

// The last needs four steps: no plain story shows it.
test.each(['cas-left-out', 'released-at-start', 'waits-ever-longer'])(
  'what three seeds find of %s ends in one schedule, byte for byte',
  (name) => {
    const { platform, caughtBy, pace, updates, withinRuns } = seededBugs.find((bug) => bug.platform.name === name)!
    const finds = [1, 2, 3].flatMap((seed) => {
      const options = { platform, pace, updates, seed, fleet: 'never' as const, maxRuns: withinRuns }
      const found = huntToTheEnd({ ...options, invariant: caughtBy })
      return found.kind === 'found' ? [found] : []
    })
    expect(finds).toHaveLength(3)
    expect(new Set(finds.map(({ original }) => JSON.stringify(original.steps))).size).toBe(3)
    expect(new Set(finds.map(({ minimal }) => JSON.stringify(minimal.schedule))).size).toBe(1)
  },
)
