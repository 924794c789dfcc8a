import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { parseGoDuration } from '../../locksmith/go-duration.ts'
import { scheduleArbitrary } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { minimise } from './minimise.ts'

const drawn = scheduleArbitrary({ pace: 'quick', updates: 'never', fleet: 'never' })

function smallest(fails: (candidate: Schedule) => boolean): Schedule {
  const start = fc.sample(drawn, { seed: 3, numRuns: 1_000 }).find(fails)
  return minimise(start!, fails, { keepTopology: false }).schedule
}

const lengthOf = ({ topology }: Schedule): number =>
  Math.max(0, ...topology.machines.map(({ window }) => (window ? parseGoDuration(window.length) : 0)))

test('a schedule that fails without windows has none, and no calendar', () => {
  const small = smallest(({ steps }) => steps.some((step) => step.do === 'hang'))
  expect(small.topology.machines.map(({ window }) => window)).toEqual([undefined])
  expect(small.startsAt).toBeUndefined()
})

test('a window that it takes is as short as it may be', () => {
  for (const leastMs of [1_000, 7_000, 42_000]) {
    const small = smallest((candidate) => lengthOf(candidate) >= leastMs)
    expect(lengthOf(small)).toBe(leastMs)
    expect(small.startsAt).toBeDefined()
  }
})
