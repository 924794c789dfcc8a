import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import type { Schedule } from './schedule.ts'
import { failsByWrongClock } from './wrong-clocks-arbitrary.ts'

const UPDATING: Schedule = {
  ...({ seatrial: 'schedule', version: 1, seed: 1, tuning: QUICK_UPDATES } as const),
  topology: { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, channel: 'alpha' })) },
  steps: [{ when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' }],
}

test.each([0, 1, 2, 3, 4, 5])(
  'an update fails while the clock is wrong, and is installed all the same: %i',
  (chance) => {
    const [clock, ...others] = failsByWrongClock(UPDATING, chance)
    if (clock?.do !== 'set-clock') throw new Error('no clock is set')
    const steps = [...UPDATING.steps, clock, ...others]
    const { events } = runTrialNow(simWorld, { ...UPDATING, steps }, reference).recording
    const set = events.find((event) => event.kind === 'step.applied' && event.step === 2)!
    const [failed, installed] = [/^update\.(?:failed|refused)$/, /^update\.installed$/].map((kind) =>
      events.find((event) => kind.test(event.kind) && 'machine' in event && event.machine === clock.machine)!,
    )
    expect(failed!.at - set.at).toBeLessThan(clock.forMs)
    expect(installed!.at).toBeGreaterThan(failed!.at)
  },
)

test('nothing is added where no machine updates itself', () =>
  expect(failsByWrongClock({ ...UPDATING, topology: cluster({ both: 3 }) }, 1)).toEqual([]))
