import { expect, test } from '@jest/globals'
import { violatedBy } from '../harness/judge.ts'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes, inZones } from './fleet-arbitrary.ts'
import { asRounds } from './rounds-arbitrary.ts'
import { type Schedule, scheduleSchema, type Step } from './schedule.ts'

const FILE = '[Service]\nExecStart=/usr/bin/app\n'
const START: Step = { when: { at: 700 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file: FILE }

const drawn = (steps: readonly Step[], isFixed = false): readonly Schedule[] =>
  Array.from({ length: 600 }, (_, seed): Schedule => {
    const topology = inZones(cluster({ both: 3 }), [], new Map())
    return { seatrial: 'schedule', version: 1, seed, topology, tuning: fleetTimes(QUICK), steps }
  }).flatMap((each) => asRounds(each, isFixed) ?? [])

const all = drawn([START])
const timeOf = ({ when }: Step): number => ('at' in when ? when.at : NaN)

test('about one schedule in twelve becomes rounds, which can be stored and lie within their storm', () => {
  expect(all.length).toBeGreaterThan(35)
  expect(all.length).toBeLessThan(65)
  for (const each of all) {
    expect(scheduleSchema.safeParse(each).error).toBeUndefined()
    expect(Math.max(...each.steps.map(timeOf))).toBeLessThan(each.tuning.stormMs)
  }
})

test('every kind of change is made', () =>
  expect(new Set(all.flatMap(({ steps }) => steps.map((step) => step.do)))).toEqual(
    new Set([
      ...['start', 'stop', 'unload', 'destroy'].map((verb) => `${verb}-unit`),
      ...['ask-reboot', 'power-cut', 'crash-daemon', 'revoke-leases', 'cut', 'lose-answer'],
    ]),
  ))

test('a write about a claim is made after its machine has claimed the same unit anew, and the reference holds', () => {
  const ordered = all.filter(({ steps }) => steps.some((step) => /^(stop|unload|destroy)-unit$/.test(step.do)))
  const overtaken = ordered.filter((each) => {
    const { recording, judgement } = runTrialNow(simWorld, each, reference)
    expect(violatedBy(judgement)).toEqual([])
    const claims = recording.events.filter((event) => event.kind === 'unit.claimed')
    return recording.events.some(
      (lost) =>
        lost.kind === 'answer.lost' &&
        lost.call.includes('job-state') &&
        claims.some(({ machine, at }) => machine === lost.machine && lost.at < at && at < lost.at + (lost.lateMs ?? 0)),
    )
  })
  expect(overtaken.length).toBeGreaterThan(ordered.length / 3)
})

test("times of one's own stay", () => {
  const fixed = drawn([START], true)
  expect(new Set(fixed.map(({ tuning }) => tuning.stormMs))).toEqual(new Set([QUICK.stormMs]))
  expect(
    fixed.flatMap(({ steps }) => steps).filter((step) => step.do === 'lose-answer' && timeOf(step) >= QUICK.stormMs),
  ).toEqual([])
})

test('a schedule without units has none', () => expect(drawn([])).toEqual([]))
