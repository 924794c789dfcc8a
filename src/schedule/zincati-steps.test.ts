import { expect, test } from '@jest/globals'
import { recordNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import type { MachineSpec } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import type { Schedule, Step } from './schedule.ts'
import { slipsIn } from './slips.ts'
import { doubtsOfZincati } from './zincati-steps.ts'

const machines: readonly MachineSpec[] = [
  { id: 'm0', roles: ['etcd'], group: '', strategy: 'off' },
  { id: 'm1', roles: ['worker'], group: 'app', strategy: 'fleetlock', channel: 'stable' },
  { id: 'm2', roles: ['worker'], group: 'app', strategy: 'fleetlock', channel: 'stable' },
]
const tuning = { ...QUICK, ...QUICK_UPDATES }
const schedule = (...steps: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1 },
  ...{ topology: { machines }, tuning, steps },
})
const giving = (machine: string, text: string): Step => ({ when: { at: 0 }, do: 'configure', machine, text })
const asking = (more = '', url = 'http://a/'): string =>
  `${more}\n[updates]\nstrategy = "fleet_lock"\nfleet_lock.base_url = "${url}"\n`

test('a machine that is moved to the group default is served', () => {
  const reboot: Step = { when: { at: 1_000 }, do: 'ask-reboot', machine: 'm1' }
  const { events } = recordNow(simWorld, schedule(giving('m1', asking()), reboot), reference)
  expect(events.filter(({ kind }) => kind === 'reboot.started')).toMatchObject([{ machine: 'm1' }])
})

test('a file that was not put in the place of its name is given to no machine', () => {
  const { events } = recordNow(simWorld, schedule(giving('m1', '@update.conf')), reference)
  expect(events.filter(({ kind }) => kind === 'config.refused' || kind === 'operator.answered')).toMatchObject([
    { outcome: 'fail', detail: '@update.conf names a file, whose text was not put in its place' },
  ])
})

test('a group that the server does not serve is a slip', () => {
  const slips = (group: string) => slipsIn(schedule(giving('m1', asking(`identity.group = "${group}"`))))
  expect(slips('workers')).toEqual([expect.stringMatching(/^steps\[0\]\.text: .*"workers", only app, default/)])
  expect(['app', 'default', ''].flatMap(slips)).toEqual([])
})

test('one id for two machines of a group is doubted', () => {
  const withId = (machine: string, digit: string, group = 'app'): Step =>
    giving(machine, asking(`identity = { node_uuid = "${digit.repeat(32)}", group = "${group}" }`))
  const doubts = (other: Step) => doubtsOfZincati(schedule(withId('m1', 'a'), other))
  expect(doubts(withId('m2', 'A'))).toEqual([expect.stringMatching(/^steps\[1\]\.text: m2 .* of m1: .*at once/)])
  expect([withId('m1', 'a'), withId('m2', 'b'), withId('m2', 'a', 'default')].flatMap(doubts)).toEqual([])
})

test('what a real machine would do otherwise is said once', () =>
  expect(doubtsOfZincati(schedule(...['m1', 'm2'].map((id) => giving(id, asking('', 'http://a/b')))))).toEqual([
    expect.stringMatching(/^steps\[0\]\.text: line 4 has no slash/),
  ]))
