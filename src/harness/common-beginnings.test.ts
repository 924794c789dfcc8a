import { expect, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { commonBeginnings } from './common-beginnings.ts'

const findOn = (both: number, seed: number): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed, topology: cluster({ both }), tuning: QUICK },
  steps: [],
})

test('larger clusters have four or five machines, and are the same for every find', () => {
  const beginnings = [...commonBeginnings(findOn(5, 1), reference, 'larger')]
  expect(new Set(beginnings.map(({ topology }) => topology.machines.length))).toEqual(new Set([4, 5]))
  expect([...commonBeginnings(findOn(7, 2), reference, 'larger')]).toEqual(beginnings)
})
