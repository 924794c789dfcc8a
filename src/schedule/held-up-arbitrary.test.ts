import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { arrivesAfterMs } from '../history/late-call.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import {
  changedWhileHeldUp,
  outlivesItsBoot,
  rebootedWhileHeldUp,
  takenBackAtOnce,
  takenBackWhileDown,
} from './held-up-arbitrary.ts'
import type { Schedule } from './schedule.ts'

const { machines } = cluster({ both: 3 })
const schedule: Schedule = {
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: { machines: machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) },
  tuning: fleetTimes(QUICK),
  steps: [{ when: { at: 100 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file: '[Service]\n' }],
}
const drawn = Array.from({ length: 50 }, (_, chance) => changedWhileHeldUp(schedule, chance))

test('a unit is changed while the writes of a machine are held up, and started again', () => {
  const changes = new Set<string>()
  for (const [held, ...steps] of drawn) {
    expect(held).toMatchObject({ do: 'lose-answer', calls: 'writes', applied: true, lateMs: expect.any(Number) })
    expect(steps.at(-1)).toMatchObject({ do: 'start-unit', unit: 'db.service', file: '[Service]\n' })
    for (const step of steps) changes.add(step.do)
  }
  expect(changes).toEqual(new Set(['start-unit', 'stop-unit', 'unload-unit', 'destroy-unit']))
})

test('an order is taken back before the others, over their slow links, can have answered it', () => {
  const [orders, slowed] = [new Set<string>(), new Set<string>()]
  for (let chance = 0; chance < 50; chance++) {
    const steps = takenBackAtOnce(schedule, chance)
    const slow = steps.filter((step) => step.do === 'slow-link')
    const [one, asked] = [slow[0], steps.slice(slow.length)]
    slowed.add(slow.map(({ machine }) => machine).join())
    const [from = NaN, last = NaN] = [one, asked.at(-1)].map((step) => (step && 'at' in step.when ? step.when.at : NaN))
    expect(last - from).toBeLessThan(QUICK.callTimeoutMs / 2)
    orders.add(asked.map((step) => step.do).join())
  }
  expect(slowed).toEqual(new Set(['m1', 'm1,m2']))
  expect(orders).toEqual(
    new Set(['destroy-unit', 'unload-unit', ...['unload', 'stop', 'destroy'].map((verb) => `${verb}-unit,start-unit`)]),
  )
})

test('an order is taken back while a daemon is down whose write is still on its way when the next one runs', () => {
  const file = '[Service]\nExecStart=/bin/sleep infinity\n'
  const steps = [{ when: { at: 100 }, do: 'start-unit', machine: 'm2', unit: 'db.service', file } as const]
  const secondOrders = Array.from({ length: 50 }, (_, chance) => {
    const all = [...steps, ...takenBackWhileDown({ ...schedule, steps }, chance)]
    const { recording, judgement } = runTrialNow(simWorld, { ...schedule, steps: all }, reference)
    expect(judgement.verdict).toBe('holds')
    const { events } = recording
    const second = events.find((event) => event.kind === 'step.applied' && event.step === all.length)
    const back = second && events.find(({ kind, at }) => kind === 'fleet.started' && at > second.at)
    const isOnItsWay = (event: (typeof events)[number]) =>
      back && event.kind === 'answer.lost' && event.at < back.at && event.at + arrivesAfterMs(event) > back.at
    return events.some(isOnItsWay)
      ? [
          all
            .slice(-2)
            .map((step) => step.do)
            .filter((kind) => kind.endsWith('-unit'))
            .join(),
        ]
      : []
  })
  expect(new Set(secondOrders.flat())).toEqual(
    new Set(['destroy-unit', 'unload-unit', ...['unload', 'stop', 'destroy'].map((verb) => `${verb}-unit,start-unit`)]),
  )
})

test('a machine gives its slot back late, and others of its group reboot meanwhile', () => {
  const asks = new Set<string>()
  for (let chance = 0; chance < 20; chance++) {
    const [first, held, again, other] = rebootedWhileHeldUp(schedule, chance)
    const machine = first && 'machine' in first ? first.machine : ''
    expect(held).toMatchObject({ do: 'lose-answer', machine, calls: 'writes', lateMs: expect.any(Number), count: 1 })
    expect(again).toMatchObject({ when: { on: 'boot.good', machine }, machine })
    expect(other).toMatchObject({ do: 'ask-reboot', machine: expect.not.stringMatching(machine) })
    if (again) asks.add(again.do)
  }
  expect(asks).toEqual(new Set(['ask-reboot', 'operator-reboot']))
  expect(rebootedWhileHeldUp({ ...schedule, topology: { machines: machines.slice(0, 1) } }, 1)).toEqual([])
})

test.each([
  ['etcd-lock', 'writes'],
  ['fleetlock', 'requests'],
] as const)('what a machine with the strategy %s asks for the lock is made in its next boot', (strategy, calls) => {
  const topology = { machines: machines.map((spec) => ({ ...spec, group: 'all', strategy })) }
  const stories = Array.from({ length: 20 }, (_, chance) => outlivesItsBoot({ ...schedule, topology }, chance))
  for (const [held] of stories) {
    expect(held).toMatchObject({ do: 'lose-answer', calls, applied: true })
    expect(held && 'lateMs' in held && held.lateMs).toBeGreaterThan(QUICK.bootMs + QUICK.goodAfterMs)
  }
  expect(new Set(stories.map(([, ...others]) => others.map((step) => step.do).join(' ')))).toEqual(
    new Set(['ask-reboot power-cut', 'ask-reboot power-cut lose-answer ask-reboot']),
  )
})

test('all times are whole milliseconds, also where a call may take an odd number of them', () => {
  const odd = { ...schedule, tuning: { ...schedule.tuning, callTimeoutMs: 1_001 } }
  for (let chance = 0; chance < 20; chance++) {
    const steps = [...rebootedWhileHeldUp(odd, chance), ...changedWhileHeldUp(odd, chance)]
    expect(steps.map((step) => JSON.stringify(step)).filter((text) => /\d\.\d/.test(text))).toEqual([])
  }
})

test('nothing is held up where no unit is started, or no machine runs any', () => {
  expect(changedWhileHeldUp({ ...schedule, steps: [] }, 1)).toEqual([])
  expect(changedWhileHeldUp({ ...schedule, topology: { machines } }, 1)).toEqual([])
})

test('a client of FleetLock may turn to the store while its word that it is back is held up', () => {
  const clients = machines.map((spec) => ({ ...spec, group: 'all', strategy: 'fleetlock' as const, channel: 'alpha' }))
  const stories = Array.from({ length: 20 }, (_, chance) =>
    rebootedWhileHeldUp({ ...schedule, topology: { machines: clients } }, chance),
  )
  const turning = stories.filter((steps) => steps.some((step) => step.do === 'configure'))
  expect(turning.length).toBeGreaterThan(4)
  for (const steps of turning) {
    expect(steps.slice(1, 4)).toMatchObject([
      { calls: 'requests', applied: true },
      { strategy: 'etcd-lock' },
      { do: 'ask-reboot' },
    ])
  }
})
