import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes, inZones } from './fleet-arbitrary.ts'
import { isFault } from './kinds.ts'
import { asCalmDay, withOrdersOneByOne } from './one-by-one-arbitrary.ts'
import { outageIn } from './outage-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

const FILE = '[Service]\nExecStart=/usr/bin/app\n'
const START: Step = { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file: FILE }

const schedules = (steps: readonly Step[], stormMs = QUICK.stormMs, length = 90): readonly Schedule[] =>
  Array.from({ length }, (_, seed) => ({
    ...({ seatrial: 'schedule', version: 1, seed } as const),
    topology: inZones(cluster({ both: 3 }), [], new Map()),
    tuning: { ...fleetTimes(QUICK), stormMs },
    steps,
  }))

const withOrders = (some: readonly Schedule[], isFixed: boolean): readonly Schedule[] =>
  some.map((each) => withOrdersOneByOne(each, isFixed)).filter(({ steps }) => steps.length > 1)

const instantsOf = ({ steps }: Schedule): readonly number[] => [
  ...new Set(steps.slice(1).map(({ when }) => ('at' in when ? when.at : NaN))),
]

const hasMishaps = (schedule: Schedule): boolean => outageIn(schedule) === undefined

const ordered = withOrders(schedules([START]), false)

test('about a quarter of the storms get orders at seven instants, all within their storm', () => {
  expect(ordered.length).toBeGreaterThan(15)
  expect(ordered.length).toBeLessThan(30)
  for (const each of ordered) {
    expect(instantsOf(each)).toHaveLength(hasMishaps(each) ? 7 : 8) // an outage begins before the first
    expect(Math.max(...instantsOf(each))).toBeLessThan(each.tuning.stormMs)
  }
})

test('every kind of order is given, another file and each mishap too', () => {
  const steps = ordered.filter(hasMishaps).flatMap((each) => each.steps.slice(1))
  const verbs = ['start', 'load', 'stop', 'unload', 'destroy', 'submit'].map((verb) => `${verb}-unit`)
  expect(new Set(steps.map((step) => step.do))).toEqual(
    new Set([...verbs, 'ask-reboot', 'set-metadata', 'crash-daemon', 'lose-answer', 'leave-garbage']),
  )
  expect(new Set(steps.flatMap((step) => ('file' in step ? [step.file] : []))).size).toBe(2)
})

test('writes are made late, and a machine loses reads only while it reboots', () => {
  const days = schedules([START]).map((opening) => asCalmDay(opening, false).steps)
  expect(days.flat().some((step) => 'lateMs' in step)).toBe(true)
  const deaf = days.flatMap((steps) =>
    steps.flatMap((step, index) =>
      'calls' in step && step.calls === 'reads' ? [{ step, next: steps[index + 1] }] : [],
    ),
  )
  expect(deaf.length).toBeGreaterThan(5)
  for (const { step, next } of deaf) expect(next).toEqual({ when: step.when, do: 'ask-reboot', machine: step.machine })
})

test('the fleet comes to rest between them, after a mishap too, so that most are judged by themselves', () => {
  const troubled = ordered.filter(({ steps }) => steps.filter(isFault).length >= 8).slice(0, 3)
  expect(troubled).toHaveLength(3)
  for (const each of troubled) {
    const { invariants } = runTrialNow(simWorld, each, reference).judgement
    const { verdict } = invariants.find(({ id }) => id === 'units-at-once') ?? {}
    expect(verdict?.kind === 'holds' && verdict.judged).toBeGreaterThanOrEqual(6)
  }
})

test("times of one's own stay, with as many orders as they have room for", () => {
  const fixed = withOrders(schedules([START], 25_000), true)
  expect(new Set(fixed.map(({ tuning }) => tuning.stormMs))).toEqual(new Set([25_000]))
  expect(new Set(fixed.map((each) => instantsOf(each).length))).toEqual(new Set([2]))
})

test('on a calm day the orders begin as soon as the units have had their time', () => {
  for (const opening of schedules([START]).filter(hasMishaps)) {
    const instants = instantsOf(asCalmDay(opening, false))
    expect(instants).toHaveLength(7)
    expect(instants[0]).toBeLessThan(8 * QUICK.callTimeoutMs)
  }
})

test('now and then one outage of any kind lasts through all orders, which are judged during it', () => {
  const days = schedules([START], QUICK.stormMs, 300).filter((each) => !hasMishaps(each))
  const byKind = Map.groupBy(days, (each) => outageIn(each)?.do)
  expect(byKind.size).toBe(7)
  for (const [opening] of byKind.values()) {
    const day = asCalmDay(opening as Schedule, false)
    expect(day.steps.filter(isFault)).toHaveLength(1)
    const { invariants } = runTrialNow(simWorld, day, reference).judgement
    const { verdict } = invariants.find(({ id }) => id === 'minority-tolerated') ?? {}
    expect(verdict?.kind === 'holds' && verdict.judged).toBeGreaterThanOrEqual(14)
  }
})

test('a schedule without units stays as it is', () => {
  for (const each of schedules([])) expect(withOrdersOneByOne(each, false)).toBe(each)
})
