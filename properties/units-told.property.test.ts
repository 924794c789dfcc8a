// Not every unit that is well has a process: what a run's summary says of timers, mounts and jobs.

import { describe, expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { presencesOf } from '../src/reporting/presence.ts'
import { servicesOf, serviceWords } from '../src/reporting/services.ts'
import { gapsOf } from '../src/reporting/unit-gaps.ts'
import { unitLives } from '../src/reporting/unit-lives.ts'
import { unitNotes } from '../src/reporting/unit-notes.ts'
import { unitPlaces, unitsSummary } from '../src/reporting/units-summary.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { APP, brought, order, start, tried } from './units-said-fixture.ts'

const topology = { machines: cluster({ both: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } })) }
const JOB = '[Service]\nType=oneshot\nExecStart=/usr/bin/sleep 1\n'

function told(unit: string, file: string, more: readonly Step[] = []) {
  const steps: Step[] = [{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file }, ...more]
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology, tuning: fleetTimes(QUICK), steps } as const
  const { events, endedAt } = runTrialNow(simWorld, schedule, reference).recording
  return {
    summary: unitsSummary(events),
    where: unitPlaces(events),
    services: servicesOf(presencesOf(events), endedAt).map(serviceWords),
    isMissedAtEnd: gapsOf(unitLives(events).get(unit)!, endedAt).some(({ to }) => to === endedAt),
  }
}

const WITHOUT_PROCESS = [
  ['data.mount', '[Mount]\nWhat=/dev/sdb\nWhere=/data\n'],
  ['web.socket', '[Socket]\nListenStream=80\nAccept=yes\n'],
  ['setup.service', `${JOB}RemainAfterExit=yes\n`],
] as const

test.each(WITHOUT_PROCESS)('%s runs for as long as it is active', (unit, file) => {
  expect(told(unit, file)).toEqual({
    summary: '1 of 1 unit that is to run does',
    where: `m0: ${unit}`,
    services: ['1 of 1 ran all the time'],
    isMissedAtEnd: false,
  })
  const stopped = told(unit, file, [{ when: { at: 3_000 }, do: 'stop-unit', machine: 'm0', unit }])
  expect(stopped).toMatchObject({ summary: 'no unit is to run', where: undefined })
})

test('a job that has done its work is not missed', () =>
  expect(told('job.service', JOB)).toEqual({
    summary: 'no unit is to run; job.service is done',
    where: undefined,
    services: [],
    isMissedAtEnd: false,
  }))

test.each([
  ['a job that fails', '[Service]\nType=oneshot\nExecStart=/bin/false\n'],
  ['a daemon that ends well', '[Service]\nExecStart=/usr/bin/sleep 1\n'],
])('%s is', (_, file) =>
  expect(told('a.service', file)).toMatchObject({ where: 'nowhere: a.service', isMissedAtEnd: true }),
)

test.each([
  ['has not elapsed', 'OnCalendar=yearly', 'nothing started backup.service in this run'],
  ['has elapsed', 'OnActiveSec=1', undefined],
])('a pass says whether it has tried the job of a timer that %s', (_, when, says) => {
  const { judgement, recording } = tried([
    brought('load-unit', 'backup.service', [JOB]),
    brought('start-unit', 'backup.timer', ['[Timer]', when, '[X-Fleet]', 'MachineOf=backup.service']),
    order('start-unit', 'backup.timer', 20_000),
  ])
  expect(judgement.verdict).toBe('holds')
  expect(unitNotes(recording.events).find(({ about }) => about === 'only loaded')?.says).toBe(says)
})

describe('a global unit counts on each of its machines', () => {
  const GLOBAL = ['[X-Fleet]', 'Global=true']
  const everywhere = start('proxy.service', APP, ...GLOBAL)
  // it has the port on one machine before the global one comes
  const inTheWay = [start('web.service', APP), { ...everywhere, when: { at: 20_000 } }]

  function onThree(steps: readonly object[]) {
    const { events } = tried(steps, 3).recording
    const services = unitNotes(events).find(({ about }) => about === 'services')?.says
    return { summary: unitsSummary(events), services }
  }

  test('where it answers on all', () =>
    expect(onThree([everywhere, { when: { at: 60_000 }, do: 'wait' }])).toEqual({
      summary: '1 of 1 unit that is to run does',
      services: 'proxy.service: 3 of 3 answered all the time',
    }))

  test('where one of them reboots', () =>
    expect(onThree([everywhere, { when: { at: 100_000 }, do: 'operator-reboot', machine: 'app-2' }])).toEqual({
      summary: '1 of 1 unit that is to run does',
      services: expect.stringMatching(/^proxy.service: 3 of 3 answered \d\d(\.\d)? % of the time, never fewer than 2$/),
    }))

  test('where it fails on one', () =>
    expect(onThree(inTheWay)).toEqual({
      summary: expect.stringMatching(/^1 of 2 units that are to run does; proxy.service does not on app-\d$/),
      services: expect.stringMatching(/^proxy.service: at most 2 of 3 answered; web.service: 1 of 1/),
    }))

  test('but not on one that has left the cluster', () =>
    expect(onThree([everywhere, { when: { at: 100_000 }, do: 'remove-machine', machine: 'app-2' }]).summary).toBe(
      '1 of 1 unit that is to run does',
    ))

  test('a job is done only when it is on all', () => {
    const job = (command: string) => start('job.service', 'Type=oneshot', `ExecStart=${command}`, ...GLOBAL)
    expect(onThree([job('/usr/bin/sleep 1')]).summary).toBe('no unit is to run; job.service is done')
    expect(onThree([job('/bin/sh -c "test %H != app-2"')]).summary).toBe(
      '0 of 1 unit that is to run do; job.service does not on app-2',
    )
  })
})
