// The search from a common beginning comes first where a hunt has no deadline, and the find's own only if it is still needed.

import { expect, test } from '@jest/globals'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { minimise, type MinimiseOptions } from './minimise.ts'

const HANG: Step = { when: { at: 0 }, do: 'hang', machine: 'm0', forMs: 1_000 }
const LIMIT: Step = { when: { at: 0 }, do: 'set-max', group: '', max: 9 }

const times = (length: number, step: Step): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 0, topology: cluster({ both: 1 }), tuning: QUICK },
  steps: Array.from({ length }, () => step),
})

const hangs = ({ steps }: Schedule): number => steps.filter((step) => step.do === 'hang').length
const limits = ({ steps }: Schedule): number => steps.filter((step) => step.do === 'set-max' && step.max === 9).length

/** Of a find of twenty hangs, of which three will do. So will so many limits, which the common beginning has. */
function shrunk(leastLimits: number, options: (trials: readonly Schedule[]) => Partial<MinimiseOptions> = () => ({})) {
  const trials: Schedule[] = []
  const fails = (each: Schedule) => trials.push(each) > 0 && (hangs(each) >= 3 || limits(each) >= leastLimits)
  const { schedule } = minimise(times(20, HANG), fails, {
    ...{ keepTopology: false, commonFirst: true, firstFind: () => times(9, LIMIT) },
    ...options(trials),
  })
  return { steps: schedule.steps, isFindShrunk: trials.some((each) => hangs(each) >= 3 && hangs(each) < 20) }
}

test('where it ends in two steps, no trial is spent on the find', () =>
  expect(shrunk(2)).toEqual({ steps: [LIMIT, LIMIT], isFindShrunk: false }))

test('the end is the same in either order', () =>
  expect(shrunk(2, () => ({ commonFirst: false }))).toEqual({ steps: [LIMIT, LIMIT], isFindShrunk: true }))

test('a longer end has to be no longer than that of the find', () => {
  expect(shrunk(3)).toEqual({ steps: [LIMIT, LIMIT, LIMIT], isFindShrunk: true })
  expect(shrunk(4).steps).toEqual([HANG, HANG, HANG])
})

test('a find that is no shorter is not polished', () => {
  const late = times(20, { ...HANG, when: { at: 4_711 } })
  const trials: Schedule[] = []
  const fails = (each: Schedule) => trials.push(each) > 0 && (hangs(each) >= 3 || limits(each) >= 3)
  minimise(late, fails, { keepTopology: false, commonFirst: true, firstFind: () => times(9, LIMIT) })
  expect(trials.findLast((each) => hangs(each) >= 3)?.steps).toEqual(late.steps.slice(0, 3))
})

test('without a common beginning the find is shrunk', () =>
  expect(shrunk(2, () => ({ firstFind: () => undefined })).steps).toEqual([HANG, HANG, HANG]))

test('looking for one leaves half of the runs to the find', () => {
  const budget = (trials: readonly Schedule[]) => ({
    firstFind: () => undefined,
    stop: () => trials.length >= 100,
    isHalfSpent: () => trials.length >= 50,
  })
  expect(shrunk(2, budget).steps).toEqual([HANG, HANG, HANG])
})

/** Where another find was looked for, of a bug that takes three hangs on so many machines. */
function lookedAt(leastMachines: number) {
  const asked: string[] = []
  const larger = { ...times(3, LIMIT), topology: cluster({ both: 5 }) }
  const fails = (each: Schedule) => each.topology.machines.length >= leastMachines && hangs(each) + limits(each) >= 3
  const { schedule } = minimise({ ...times(20, HANG), topology: cluster({ both: 7 }) }, fails, {
    ...{ keepTopology: false, commonFirst: true },
    firstFind: (_, __, clusters) => (asked.push(clusters) && clusters === 'larger' ? larger : undefined),
  })
  return { asked, steps: schedule.steps, machines: schedule.topology.machines.length }
}

test('a bug that no small cluster shows has its common beginning on a larger one', () =>
  expect(lookedAt(4)).toEqual({ asked: ['small', 'larger'], steps: [LIMIT, LIMIT, LIMIT], machines: 4 }))

test('it is the beginning of a find that fits a small cluster too', () =>
  expect(lookedAt(3)).toEqual({ asked: ['small', 'larger'], steps: [LIMIT, LIMIT, LIMIT], machines: 3 }))
