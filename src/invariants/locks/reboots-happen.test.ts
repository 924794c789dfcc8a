import { expect, test } from '@jest/globals'
import { judge, violatedBy } from '../../harness/judge.ts'
import { runTrialNow } from '../../harness/trial.ts'
import type { Event } from '../../history/event.ts'
import type { Platform } from '../../machine/platform.ts'
import { reference } from '../../machine/reference.ts'
import { QUICK_UPDATES } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

/** The engine installs updates and never says that a reboot is needed. */
const silent: Platform = {
  ...reference,
  updateEngine: (context, handle) => reference.updateEngine(context, { ...handle, *needReboot() {} }),
}

const updated = (strategy: 'etcd-lock' | 'off'): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: QUICK_UPDATES },
  topology: { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, strategy, channel: 'alpha' })) },
  steps: [{ when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' }],
})

test('a machine that has installed an update needs a reboot, whether or not it is asked', () => {
  const { judgement, recording } = runTrialNow(simWorld, updated('etcd-lock'), silent)
  expect(recording.events.filter(({ kind }) => kind === 'reboot.asked')).toEqual([])
  expect(violatedBy(judgement)).toContain('reboots-happen')
  // while another takes its place in the slot it does not
  const events = recording.events.flatMap((event): readonly Event[] =>
    event.kind === 'update.installed' ? [event, { ...event, kind: 'slot.writing', version: '1.2.0' }] : [event],
  )
  expect(violatedBy(judge(updated('etcd-lock'), events))).not.toContain('reboots-happen')
})

test("one that somebody else's server refuses is said to be refused", () => {
  const { events } = runTrialNow(simWorld, updated('etcd-lock'), silent).recording
  const refusal = { kind: 'fleetlock.answered', operation: 'pre-reboot', group: '', by: 'm0', status: 423 } as const
  const { invariants } = judge(updated('etcd-lock'), [...events, { ...events.at(-1)!, id: 'f/1', ...refusal }])
  expect(invariants.find(({ id }) => id === 'reboots-happen')?.verdict).toMatchObject({
    violation: { says: expect.stringMatching(/the FleetLock server answered 423\.$/) },
  })
})

test('one whose operator reboots it does not reboot by itself', () => {
  const { judgement } = runTrialNow(simWorld, updated('off'), reference)
  expect(violatedBy(judgement)).not.toContain('reboots-happen')
})

test('a window that is shut is not said to have held nothing up', () => {
  const story = new LockStory(2)
  const machines = story.setting.topology.machines.map((spec) => ({ ...spec, window: { start: '0:01', length: '1m' } }))
  story.setting = { ...story.setting, topology: { machines }, startsAt: '2026-01-05T00:00:00Z' }
  story.tell('m0', { kind: 'reboot.asked', machine: 'm0' })
  expect(about(story.settle(300_000), 'reboots-happen')).toMatchObject({
    violation: {
      says: expect.stringContaining('its window was open for 01:00.0 at a stretch and nothing else held it up'),
    },
  })
})
