import { expect, test } from '@jest/globals'
import { SAMPLE_UNITS } from '../actions/unit-pool.ts'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { scattered } from './chance.ts'
import { fleetTimes, inZones } from './fleet-arbitrary.ts'
import { forgotten } from './late-units-arbitrary.ts'
import { asLoneStory } from './lone-story-arbitrary.ts'
import { type Schedule, scheduleSchema, type Step } from './schedule.ts'

const topology = inZones(cluster({ both: 3 }), [], new Map())
const file = '[Service]\nExecStart=/usr/bin/app\n'
const START: Step = { when: { at: 0 }, do: 'start-unit', machine: 'm1', unit: 'other.service', file }

const schedules = (length: number): readonly Schedule[] =>
  Array.from({ length }, (_, seed) => ({
    ...({ seatrial: 'schedule', version: 1, seed } as const),
    ...{ topology, tuning: fleetTimes(QUICK), steps: [START] },
  }))

test('about one storm in seven is a story alone, the same for the same seed', () => {
  const drawn = () => schedules(280).flatMap((each) => asLoneStory(each, SAMPLE_UNITS.in(topology)) ?? [])
  const all = drawn()
  expect(all.length).toBeGreaterThan(25)
  expect(all.length).toBeLessThan(55)
  expect(drawn()).toEqual(all)
  for (const each of all) {
    expect(scheduleSchema.safeParse(each).error).toBeUndefined()
    expect(each.steps).not.toContain(START)
  }
  expect(all.flatMap(({ steps }) => steps.map((step) => step.do))).toEqual(
    expect.arrayContaining(['crash-daemon', 'lose-answer', 'destroy-unit']),
  )
})

test.each(schedules(6))('the store has forgotten a change before those who missed it are back ($seed)', (schedule) => {
  const steps = [START, ...forgotten(schedule, scattered(schedule.seed))]
  const { events } = runTrialNow(simWorld, { ...schedule, steps }, reference).recording
  const compacted = events.findLast((event) => event.kind === 'operator.answered' && event.does.includes('compacts'))
  expect(compacted).toMatchObject({ outcome: 'ok' })
  expect(compacted?.at).toBeLessThan(events.find(({ kind }) => kind === 'step.mended')?.at ?? 0)
})
