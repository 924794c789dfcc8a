import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { SAMPLE_UNITS } from '../actions/unit-pool.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { turnedAway } from './turned-away-arbitrary.ts'

const topology = { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) }
const drawn = fc.sample(turnedAway({ topology, tuning: QUICK }, SAMPLE_UNITS.in(topology)), { seed: 1, numRuns: 100 })

test('with the last order, the writes of every machine fail but of the one that takes it', () => {
  const orders = new Set<string>()
  for (const steps of drawn) {
    const lost = steps.filter((step) => step.do === 'lose-answer')
    const order = steps.at(-lost.length - 1)!
    const through = 'machine' in order ? order.machine : ''
    expect([through, ...lost.map(({ machine }) => machine)].toSorted()).toEqual(['m0', 'm1', 'm2'])
    for (const step of lost) expect(step).toMatchObject({ when: order.when, calls: 'writes', applied: false })
    orders.add(`${order.do} ${lost[0]?.refused ? 'refused' : 'lost'}`)
  }
  expect(orders.size).toBe(4 * 2)
})
