import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { fleetTimes } from '../schedule/fleet-arbitrary.ts'
import { notApplicable } from '../schedule/kinds.ts'
import type { Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'

/** m0 has the store, and only m1 an engine. m2 has an id of its own in the registry. */
const FLEETS = [undefined, { metadata: {} }, { metadata: {}, engine: false, id: 'second' }]
const topology = {
  machines: cluster({ members: 1, workers: 2 }).machines.map((machine, index) => {
    const fleet = FLEETS[index]
    return fleet ? { ...machine, fleet } : machine
  }),
}

const revoke = (at: number, machine: string): Step => ({ when: { at }, do: 'revoke-leases', machine })

function played(...steps: readonly Step[]) {
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology, tuning: fleetTimes(QUICK), steps } as const
  const { recording, judgement } = runTrialNow(simWorld, schedule, reference)
  const { events } = recording
  return {
    verdict: judgement.verdict,
    answers: events.flatMap((event) => (event.kind === 'operator.answered' ? `${event.outcome}: ${event.detail}` : [])),
    joined: events.flatMap((event) => (event.kind === 'fleet.joined' ? event.machine : [])).toSorted(),
    yields: events.flatMap((event) => (event.kind === 'engine.yields' ? event.why : [])),
  }
}

test('the machine that leads loses both, and the run lasts until it has both again', () =>
  expect(played(revoke(2_000, 'm1'))).toEqual({
    verdict: 'holds',
    answers: ['ok: its session and its lead'],
    joined: ['m1', 'm1', 'second'],
    // it sees the first at once, and leads again until it hears of the second
    yields: ['the leader was removed', 'its machine is not in the registry'],
  }))

test('another machine loses its session alone, under whatever id it is registered', () =>
  expect(played(revoke(2_000, 'm2'))).toEqual({
    verdict: 'holds',
    answers: ['ok: its session'],
    joined: ['m1', 'second', 'second'],
    yields: [],
  }))

test('a machine that has none is said to have none', () =>
  expect(played(revoke(2_000, 'm2'), revoke(2_050, 'm2')).answers).toEqual(['ok: its session', 'fail: m2 has none']))

test('a machine without fleet has no leases', () =>
  expect(notApplicable(revoke(0, 'm0'), topology)).toBe('"m0" runs no fleet'))
