// A trial of a large schedule takes a hundred times as long as one of a small one: few of them are to be played.

import { expect, test } from '@jest/globals'
import type { Event } from '../../history/event.ts'
import { hasHours } from '../../machine/window.ts'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { minimise, type MinimiseOptions } from './minimise.ts'

const hangs = (count: number): Step[] =>
  Array.from({ length: count }, (_, index) => ({ when: { at: 1_000 * index }, do: 'hang', machine: 'm0', forMs: 500 }))

const findOf = (steps: Step[], topology = cluster({ both: 3 })): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 0 },
  ...{ topology, tuning: QUICK, steps },
})

function played(find: Schedule, fails: (each: Schedule) => boolean, options: MinimiseOptions) {
  const trials: Schedule[] = []
  const { schedule } = minimise(find, (each) => trials.push(each) > 0 && fails(each), options)
  return { schedule, trials }
}

const has = (count: number) => (each: Schedule) => each.steps.filter((step) => step.do === 'hang').length >= count

/** Of twenty steps, a second apart, the second is skipped; the promise breaks at the fifth. */
const TOLD: MinimiseOptions = {
  keepTopology: true,
  brokeAt: () => 4_000,
  history: () =>
    hangs(20).map((_, index) => ({
      kind: index === 1 ? 'step.skipped' : 'step.applied',
      step: index + 1,
      at: 1_000 * index,
    })) as Event[],
}

test('steps that came after the promise broke go in the first trial, with those that were skipped', () => {
  const { trials } = played(findOf(hangs(20)), has(4), TOLD)
  expect(trials[0]?.steps.map(({ when }) => when)).toEqual([0, 2_000, 3_000, 4_000].map((at) => ({ at })))
})

test('a late step stays if it takes that to see what had happened', () => {
  const isSeen = ({ steps }: Schedule) => steps.some((step) => step.do === 'unlock')
  const find = findOf([...hangs(19), { when: { at: 19_000 }, do: 'unlock', machine: 'm0' }])
  const { schedule, trials } = played(find, isSeen, TOLD)
  expect(trials[1]?.steps).toEqual(find.steps.toSpliced(1, 1))
  expect(schedule.steps).toMatchObject([{ do: 'unlock' }])
})

test('windows that play no part go before the steps are taken apart', () => {
  const window = { start: '3:00', length: '1h' }
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, window }))
  const { trials } = played(findOf(hangs(20), { machines }), has(5), { keepTopology: false })
  const withWindows = trials.filter((each) => has(1)(each) && each.topology.machines.some(hasHours))
  expect(withWindows).toEqual([])
})

test('larger plain clusters are tried only once the steps are plain', () => {
  const fails = (each: Schedule) => has(5)(each) && each.topology.machines.length >= 7
  const { schedule, trials } = played(findOf(hangs(5), cluster({ both: 3, workers: 5 })), fails, {
    keepTopology: false,
  })
  const first = trials.find(({ topology }) => topology.machines.length === 5)
  expect(schedule.topology.machines).toHaveLength(7)
  expect(first?.steps.map(({ when }) => when)).toEqual(hangs(5).map(() => ({ at: 0 })))
})
