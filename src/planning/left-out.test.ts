import { expect, test } from '@jest/globals'
import { REALISTIC_UPDATES } from '../machine/tuning.ts'
import { inFull, shortened } from './blackouts.ts'
import { machinesOf, planFor } from './plan-fixture.ts'

const planOf = (groups: object) => planFor({ topology: machinesOf(groups), tuning: REALISTIC_UPDATES }, undefined, 1)

test('the time of a blackout does not leave out machines that are only slow', () => {
  // one machine in each window, which is over before it has soaked: more nights than a rollout is given
  const app = { machines: 6, window: '04:00 1h', soak: '2h', blackout: ['2026-12-24'] }
  const { freezes } = planOf({ etcd: { machines: 1, channel: false }, app })
  expect(freezes[0]?.allMs).toBe(Infinity)
})

test('nor are the weeks that were skipped of a long blackout added to theirs', () => {
  const day = 24 * 3_600_000
  const topology = machinesOf({ etcd: 1, shop: { machines: 1, blackout: ['2026-12-20..2027-12-19'] } })
  const year = shortened('2026-12-20..2027-12-19', topology, day)
  const days = ['etcd-1', 'shop-1'].map((machine) => inFull(year, machine, year.steadyMs + day) / day)
  expect(days).toEqual([2, 366])
})

test('a machine that would not reboot anyway does not wait for one that is gone', () => {
  const groups = { etcd: { machines: 1, channel: false }, canary: { machines: 1 } }
  const topology = machinesOf({ ...groups, prod: { machines: 1, after: 'canary' } })
  const { losses } = planFor({ topology, tuning: REALISTIC_UPDATES, limits: { prod: 0 } }, undefined, 1)
  expect(losses).toMatchObject([{ machine: 'canary-1', waiting: 0 }])
})
