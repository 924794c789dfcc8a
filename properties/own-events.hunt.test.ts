// Hunts on a program that has instants and times of its own.

import { expect, test } from '@jest/globals'
import { BATCH, Batches } from '../src/harness/draws.ts'
import type { HuntOptions } from '../src/harness/hunt.ts'
import { Aiming } from '../src/harness/own/aiming.ts'
import { electing, termsInOrder } from '../src/harness/own/election-fixture.ts'
import * as seatrial from '../src/index.ts'
import { huntToTheEnd } from './hunts.ts'

const { simWorld: world } = seatrial
const DRAWN = { pace: 'quick', updates: 'never', fleet: 'never' } as const

function hunted(platform: seatrial.Platform, maxRuns: number, options: Partial<HuntOptions> = DRAWN) {
  const schedules: seatrial.Schedule[] = []
  const outcome = huntToTheEnd({
    ...{ platform, invariants: [termsInOrder], seed: 1, maxRuns, ...options },
    onTried: ({ schedule }) => schedules.push(schedule),
  })
  return { outcome, schedules }
}

const isAimed = ({ steps }: seatrial.Schedule) => steps.some(({ when }) => 'on' in when && when.on.startsWith('own:'))

test.each([
  ['none', 1],
  ['read', 2],
] as const)('a leader whose fence is "%s" is stopped until its lease has ended, in %i steps', (fence, most) => {
  const isSmallEnough = ({ steps }: seatrial.Schedule) => steps.length <= most
  const { outcome } = hunted(electing(fence), 600, { ...DRAWN, isSmallEnough })
  expect(outcome).toMatchObject({ kind: 'found', invariant: termsInOrder.id })
  expect(outcome.kind === 'found' && outcome.minimal.schedule.steps.length).toBeLessThanOrEqual(most)
})

test('a sound one holds on schedules that can be kept, and a batch is the same for whoever begins there', () => {
  const platform = electing('compare')
  const { outcome, schedules } = hunted(platform, 2 * BATCH)
  expect(outcome.kind).toBe('held')
  expect(schedules.filter(isAimed).length).toBeGreaterThan(BATCH / 2)
  for (const each of schedules.filter(isAimed))
    expect(seatrial.parseSchedule(seatrial.formatSchedule(each))).toEqual(each)

  const aiming = new Aiming({})
  const alone = new Batches({ ...DRAWN, platform }, 1).at(1).map((drawn, place) => {
    const schedule = aiming.instead(drawn, BATCH + place + 1)
    aiming.saw(seatrial.runTrialNow(world, schedule, platform))
    return schedule
  })
  expect(alone).toEqual(schedules.slice(BATCH))
})

test('a program that begins only when quick runs are over is tried too', () => {
  const { outcome, schedules } = hunted(electing('compare', 120_000), 16)
  expect(outcome.tally.judged[termsInOrder.id]).toBeGreaterThan(0)
  expect(schedules.some(isAimed)).toBe(true)
})

test('a platform without events or promises of its own gets what is drawn', () => {
  expect(hunted(seatrial.reference, 16, { ...DRAWN, invariants: [] }).schedules).toEqual(
    new Batches(DRAWN, 1).at(0).slice(0, 16),
  )
})

test("a cluster of one's own keeps its times and its limits, and what is left out stays out", () => {
  const own = { topology: seatrial.cluster({ both: 5 }), tuning: seatrial.QUICK, limits: { '': 2 } }
  const aimed = hunted(electing('compare'), BATCH, {
    ...own,
    without: ['hang', 'set-max'],
    maxSteps: 8,
  }).schedules.filter(isAimed)
  expect(aimed.length).toBeGreaterThan(4)
  for (const { tuning, steps } of aimed) {
    expect(tuning).toEqual(own.tuning)
    expect(steps.length).toBeLessThanOrEqual(8)
    expect(steps.filter((step) => step.do === 'hang' || step.do === 'set-max')).toMatchObject([{ max: 2 }])
  }
})
