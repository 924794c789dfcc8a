// Policies as operators write them: what a cluster's file says comes true, and a platform that gets it wrong is caught.

import { expect, test } from '@jest/globals'
import allWindowsOpen from '../platforms/seeded-bugs/all-windows-open.ts'
import orderOfAll from '../platforms/seeded-bugs/order-of-all.ts'
import soakInMemory from '../platforms/seeded-bugs/soak-in-memory.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const etcd = { machines: 1, channel: false }

function tried(groups: object, steps: readonly object[], platform = reference) {
  const file = { seatrial: 'cluster', version: 1, times: 'quick', groups: { etcd, ...groups }, steps }
  const { recording, judgement } = runTrialNow(simWorld, parseSchedule(JSON.stringify(file)), platform)
  const reboots = recording.events.flatMap((event) => (event.kind === 'reboot.started' ? [event.group] : []))
  return { reboots, broken: violatedBy(judgement), waits: judgement.waits?.map(({ says }) => says) }
}

const inOrder = { canary: 2, app: { machines: 2, after: 'canary' } }
const release = [
  { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
  { when: { at: 100 }, do: 'promote', version: '1.1.0', channel: 'beta' },
  { when: { at: 200 }, do: 'promote', version: '1.1.0', channel: 'stable' },
]

test('a group reboots after the one that comes first, and after each machine of it', () => {
  expect(tried(inOrder, release)).toMatchObject({ reboots: ['canary', 'canary', 'app', 'app'], broken: [] })
  expect(tried(inOrder, release, orderOfAll).broken).toEqual(['order-kept'])
})

test('it waits for a machine that never comes back', () => {
  const lost = { when: { on: 'reboot.started', machine: 'canary-2', plusMs: 0 }, do: 'power-cut', machine: 'canary-2' }
  expect(tried(inOrder, [...release, lost])).toEqual({
    ...{ reboots: ['canary', 'canary'], broken: [] },
    waits: expect.arrayContaining([expect.stringMatching(/^app-1, app-2 wait for canary-2 to run 1\.1\.0 first/)]),
  })
})

const ask = (machine: string) => ({ when: { at: 0 }, do: 'ask-reboot', machine })

test('a machine soaks, also when its daemon crashes meanwhile', () => {
  const app = { machines: 2, channel: false, soak: '2s' }
  const crash = { when: { on: 'lock.granted', machine: 'app-1', plusMs: 1_500 }, do: 'crash-daemon', machine: 'app-1' }
  const steps = [ask('app-1'), { ...crash, daemon: 'lock daemon', forMs: 100 }]
  expect(tried({ app }, steps)).toMatchObject({ reboots: ['app'], broken: [] })
  expect(tried({ app }, steps, soakInMemory).broken).toEqual(['soak-kept'])
})

test('of several windows one has to be open', () => {
  const app = { machines: 1, channel: false, window: 'Mon 00:00 1h; Sat 22:30 90m' } // runs begin on a Monday, at midnight
  expect(tried({ app }, [ask('app-1')])).toMatchObject({ reboots: ['app'], broken: [] })
  expect(tried({ app }, [ask('app-1')], allWindowsOpen).broken).toEqual(['reboots-happen', 'reboots-at-once'])
})
