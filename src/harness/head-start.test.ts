import { expect, test } from '@jest/globals'
import { phaseAt } from '../history/phase-at.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { startOf } from '../machine/window.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { parseSchedule } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import type { World } from '../worlds/world.ts'
import { startWithoutWait, withHeadStart } from './head-start.ts'
import { runTrial, type Tried } from './trial.ts'

const anyTime: Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ members: 1, workers: 1 }), tuning: QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }],
}

const window = { start: '0:00', length: '4s' }
const brieflyOpen = { ...anyTime, topology: { machines: anyTime.topology.machines.map((one) => ({ ...one, window })) } }

/** Stands in for containers: machines boot so much longer than the schedule says. */
const slowerBy = (ms: number): World => ({
  name: 'docker',
  run: (trial) => simWorld.run({ ...trial, tuning: { ...trial.tuning, bootMs: trial.tuning.bootMs + ms } }),
})

const stormOnCalendar = ({ schedule, recording }: Tried): number =>
  startOf(schedule.startsAt) + phaseAt(recording.events, 'storm')!

test.each([0, 2_000, 6_000])('a short window is met by machines that come up %d ms late', async (ms) => {
  const tried = await runTrial(slowerBy(ms), brieflyOpen, reference)
  expect(tried.recording.events.filter(({ kind }) => kind === 'reboot.started')).toHaveLength(1)
  expect(stormOnCalendar(tried)).toBe(startOf(undefined) + QUICK.bootMs + QUICK.goodAfterMs)
})

test('the schedule as it was played is played the same way again, in either world', async () => {
  const first = await runTrial(slowerBy(0), brieflyOpen, reference)
  for (const world of [slowerBy(0), simWorld]) {
    const again = await runTrial(world, parseSchedule(JSON.stringify(first.schedule)), reference)
    expect(again.schedule).toEqual(first.schedule)
    expect(stormOnCalendar(again)).toBe(stormOnCalendar(first))
    expect(again.judgement.verdict).toBe('holds')
  }
})

test.each([
  { window },
  { text: 'REBOOT_WINDOW_START=0:00\nREBOOT_WINDOW_LENGTH=4s\n' },
  { text: '[[updates.periodic.window]]\n' },
])('a window that a step brings counts too: %j', (conf) => {
  const steps = [{ when: { at: 0 }, do: 'configure', machine: 'm1', ...conf } as const]
  expect(withHeadStart({ ...anyTime, steps }).startsAt).toBe('2026-01-04T23:59:50Z')
})

test('nothing waits where the calendar does not matter, nor in the simulation', async () => {
  expect(withHeadStart(anyTime)).toBe(anyTime)
  expect((await runTrial(simWorld, brieflyOpen, reference)).schedule).toBe(brieflyOpen)
})

test('a cluster that is taken from a played schedule has the calendar that was written', () => {
  const startsAt = '2026-03-28T20:00:00Z'
  expect(startWithoutWait(withHeadStart({ ...brieflyOpen, startsAt }))).toBe(startsAt)
  expect(startWithoutWait(brieflyOpen)).toBeUndefined()
})
