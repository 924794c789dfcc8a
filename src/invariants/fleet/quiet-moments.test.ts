// What is wrong for a long while in the storm, and gone by the end: a sound run, in which a unit is started and much later destroyed,
// is tampered with.

import { afterEach, expect, jest, test } from '@jest/globals'
import { judge } from '../../harness/judge.ts'
import { runTrialNow } from '../../harness/trial.ts'
import type { Event } from '../../history/event.ts'
import { reference } from '../../machine/reference.ts'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { fleetTimes, inZones } from '../../schedule/fleet-arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { FleetState } from './fleet-state.ts'
import { PLAIN } from './fleet-story-fixture.ts'

const schedule: Schedule = {
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: inZones(cluster({ both: 3 }), [], new Map()),
  tuning: fleetTimes(QUICK),
  steps: [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file: PLAIN },
    { when: { at: 12_000 }, do: 'destroy-unit', machine: 'm0', unit: 'db.service' },
  ],
}
const { events } = runTrialNow(simWorld, schedule, reference).recording

function said(promise: string, tampered: readonly Event[]): string | undefined {
  const { verdict } = judge(schedule, tampered).invariants.find(({ id }) => id === promise) ?? {}
  return verdict?.kind === 'violated' ? verdict.violation.says : verdict?.kind
}

afterEach(() => void jest.restoreAllMocks())

test('the run itself holds', () => expect(judge(schedule, events).verdict).toBe('holds'))

test('a state that is wrong until the unit changes again breaks states-honest', () => {
  const wrong = (event: Event): Event =>
    event.kind === 'store.put' ? { ...event, value: event.value.replace('"running"', '"exited"') } : event
  expect(said('states-honest', events.map(wrong))).toMatch(
    /^db\.service is still said to be active \(exited\) on m\d, and is active \(running\) there, and that has been so since .* at least/,
  )
})

test("a unit that is not on its machine breaks units-at-once, even if the reference's placement has a mistake and sees nothing", () => {
  jest.spyOn(FleetState.prototype, 'firstPending').mockReturnValue(undefined)
  expect(said('units-at-once', events)).toBe('holds')
  const neverThere = events.map((event) => (event.kind === 'unit.state' ? { ...event, load: 'not-found' } : event))
  expect(said('units-at-once', neverThere)).toMatch(/^db\.service is to be on m\d, and is not there, and nothing had/)
})
