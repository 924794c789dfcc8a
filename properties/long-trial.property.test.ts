import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { REALISTIC } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const DAY_MS = 86_400_000

test('a trial lasts for weeks where its schedule does', () => {
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ both: 3 }) },
    tuning: { ...REALISTIC, stormMs: 21 * DAY_MS },
    steps: [{ when: { at: 20 * DAY_MS }, do: 'ask-reboot', machine: 'm0' }],
  }
  const { judgement, recording } = runTrialNow(simWorld, schedule, reference)
  expect(judgement.verdict).toBe('holds')
  expect(recording.events.find(({ kind }) => kind === 'reboot.started')?.at).toBeGreaterThan(20 * DAY_MS)
})
