import { expect, test } from '@jest/globals'
import { held, type Invariant, violated } from '../invariants/invariant.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Operation, Schedule } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { Shrinker } from './shrinker.ts'
import { runTrialNow } from './trial.ts'

/** Broken by three reboots, as many schedules have them; or else by three limits of nine, which none is drawn with. */
const twoWays: Invariant = {
  id: 'two-ways',
  promise: 'Nothing happens three times.',
  nature: 'safety',
  cases: 'runs',
  judge({ events }) {
    const reboots = events.filter(({ kind }) => kind === 'reboot.started')
    const limits = events.filter((event) => event.kind === 'step.applied' && /\b9\b/.test(event.does))
    const three = [limits, reboots].find((some) => some.length >= 3)
    return three ? violated({ says: 'It did.', at: 0, events: three.map(({ id }) => id) }) : held(1)
  },
}

function shrunk(machines: number, operations: readonly Operation[]): Schedule {
  const steps = operations.map((operation, index) => ({ when: { at: 2_000 * index }, ...operation }))
  const topology = cluster({ members: 1, workers: machines })
  const own = { invariants: [twoWays] }
  const schedule: Schedule = { seatrial: 'schedule', version: 1, seed: 0, topology, tuning: QUICK, steps }
  const find = runTrialNow(simWorld, schedule, reference, own)
  const options = { ...own, world: simWorld, platform: reference, clock: () => 0 }
  return new Shrinker(find, twoWays.id, options).shrink({ keepTopology: false }).schedule
}

test('a rare bug is not exchanged for a common one that breaks the same promise in another way', () => {
  const limit: Operation = { do: 'set-max', group: 'app', max: 9 }
  expect(shrunk(1, [limit, limit, limit]).steps).toMatchObject([{ max: 9 }, { max: 9 }, { max: 9 }])
})

test('a find that shows its bug in another way once it is smaller ends where finds of that way do', () => {
  const limit: Operation = { do: 'set-max', group: 'app', max: 9 }
  const reboots = ['m1', 'm2', 'm3'].map((machine): Operation => ({ do: 'ask-reboot', machine }))
  expect(shrunk(3, [...reboots, limit, limit, limit])).toEqual(shrunk(3, reboots))
})
