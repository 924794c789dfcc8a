import { expect, test } from '@jest/globals'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { minimise } from './minimise.ts'
import { delayOf } from './order.ts'

const steps: Step[] = [
  { when: { at: 0 }, do: 'set-max', group: '', max: 7 },
  { when: { at: 0 }, do: 'set-max', group: '', max: 8 },
  { when: { at: 2_000 }, do: 'set-max', group: '', max: 9 },
]
const find: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 0,
  topology: cluster({ both: 3 }),
  tuning: QUICK,
  steps,
}

/** When that limit is set; NaN: never. */
function setAt(schedule: Schedule, max: number): number {
  const step = schedule.steps.find((each) => each.do === 'set-max' && each.max === max)
  return step ? delayOf(step.when) : NaN
}

test.each([true, false])('a step goes that only lets the bug come sooner (keepTopology: %s)', (keepTopology) => {
  const fails = (each: Schedule) => setAt(each, 9) - setAt(each, 7) >= (setAt(each, 8) === 0 ? 2_000 : 5_000)
  const { schedule } = minimise(find, fails, { keepTopology })
  expect(schedule.steps).toEqual([steps[0], { ...steps[2], when: { at: 5_000 } }])
  expect(schedule.topology.machines).toHaveLength(keepTopology ? 3 : 1)
})

test('a detour on which nothing can go leaves the find as it was', () => {
  const fails = (each: Schedule) => setAt(each, 9) - Math.max(setAt(each, 7), setAt(each, 8)) >= 2_000
  expect(minimise(find, fails, { keepTopology: true }).schedule).toEqual(find)
})
