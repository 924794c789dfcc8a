import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { doubtsAbout, doubtsOfUnit, passedOverIn } from './doubts.ts'

test('a schedule is warned of for a window of no length, and not for a short one', () => {
  const doubts = (length: string): readonly string[] => {
    const window = { start: '04:00', length }
    const machines = [{ id: 'm0', roles: ['etcd'], group: '', strategy: 'etcd-lock', window }] as const
    const schedule: Schedule = {
      seatrial: 'schedule',
      version: 1,
      seed: 1,
      topology: { machines },
      tuning: QUICK,
      steps: [],
    }
    return doubtsAbout(schedule, schedule)
  }
  expect(doubts('0h')).toEqual([expect.stringMatching(/^m0 has a window of no length, at 04:00: /)])
  expect(doubts('1m')).toEqual([])
})

test.each([
  ['Requires', 'log@%H.service', 1],
  ['Wants', 'db.service log-%m.service', 1],
  ['Requires', 'log@%i.service', 0],
  ['After', 'log@%H.service', 0],
  ['Description', 'The shop on %H', 0],
])('%s=%s has %d warnings that a unit is named after its machine', (name, value, count) =>
  expect(doubtsOfUnit('web@1.service', [{ section: 'Unit', name, value }])).toEqual(
    Array(count).fill(expect.stringContaining(`${name}=${value} names another unit on each machine`)),
  ),
)

test.each([
  [
    'Unit',
    'FailureAction',
    'reboot',
    [/^FailureAction=reboot takes the machine down without the lock when the unit fails$/],
  ],
  ['Unit', 'FailureAction', 'reboot-force', [/when the unit fails: no trial plays that$/]],
  ['Service', 'ExecStart', '/usr/bin/flock /run/lock/a reboot', [/when the unit runs: only containers can tell/]],
  ['Service', 'ExecStart', '/bin/systemctl restart db@%i', []],
  [
    'Service',
    'ExecStart',
    '/bin/systemctl restart docker',
    [/^systemctl restart docker may do nothing in the simulation/],
  ],
  [
    'Service',
    'ExecStart',
    '/bin/systemctl reload-or-restart db@%i',
    [/^systemctl reload-or-restart db@1 may do nothing/],
  ],
  ['Service', 'ExecStartPre', '/bin/systemctl start docker', []],
  ['Unit', 'RefuseManualStop', 'yes', [/fleet cannot stop the unit/]],
])('[%s] %s=%s is warned of as %p', (section, name, value, says) =>
  expect(doubtsOfUnit('web@.service', [{ section, name, value }])).toEqual(
    says.map((each) => expect.stringMatching(each)),
  ),
)

test.each([
  [
    { 'a.service': 'After=b.service', 'b.service': 'After=a.service' },
    'a.service waits for b.service waits for a.service:',
  ],
  [
    { 'a.service': 'After=b.service\nBefore=b.service', 'b.service': '' },
    'a.service waits for b.service waits for a.service:',
  ],
  [
    { 'a@.service': 'After=b@%i.service', 'b@.service': 'After=a@%i.service' },
    'a@1.service waits for b@1.service waits',
  ],
  [{ 'a.timer': 'After=a.service', 'a.service': '' }, '(a timer, a path or a socket comes before its service)'],
  [
    { 'all.target': 'Wants=a.service', 'a.service': 'After=b.service', 'b.service': 'After=all.target' },
    '(a target comes after what it wants or requires)',
  ],
  [{ 'all.target': 'Wants=a.service', 'a.service': 'After=all.target' }, undefined],
  [
    { 'a.service': 'Requires=b.service\nAfter=b.service', 'b.service': 'Requires=a.service\nBefore=a.service' },
    undefined,
  ],
  [{ 'a.service': 'After=b.service\nBefore=b.service' }, undefined],
])('the order of %j is warned of as: %s', (about, says) => {
  const bodies = { service: '[Service]\nExecStart=/bin/app', timer: '[Timer]\nOnActiveSec=1', target: '' }
  const files = Object.entries(about).map(([name, lines]) => ({
    name,
    text: `[Unit]\n${lines}\n${bodies[name.split('.')[1] as keyof typeof bodies]}\n`,
  }))
  expect(passedOverIn(files)).toEqual(says === undefined ? [] : [expect.stringContaining(says)])
})
