import { expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { HeldUp } from '../worlds/held-up.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import type { InstantWorld, Trial } from '../worlds/world.ts'
import { recordNow, runTrial } from './trial.ts'

const schedule: Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ both: 3 }), tuning: QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm0' }],
}

/** The first attempt ends after 20 events, the second after 10. */
function heldUpTwice(trial: Trial): Trial {
  let left = [20, 10][trial.heldUp ?? 2] ?? Infinity
  const onEvent = (event: Event): void => {
    if (left-- <= 0) throw new HeldUp()
    trial.onEvent?.(event)
  }
  return { ...trial, onEvent }
}

const world: InstantWorld = {
  name: 'sim',
  run: (trial) => simWorld.run(heldUpTwice(trial)),
  runNow: (trial) => simWorld.runNow(heldUpTwice(trial)),
}

test('a trial that its host held up is begun again, and each event is told once', async () => {
  const { events } = recordNow(simWorld, schedule, reference)
  const [now, later] = [[] as Event[], [] as Event[]]
  expect(recordNow(world, schedule, reference, (event) => now.push(event)).events).toEqual(events)
  const { recording } = await runTrial(world, schedule, reference, { onEvent: (event) => later.push(event) })
  expect([recording.events, now, later]).toEqual([events, events, events])
})
