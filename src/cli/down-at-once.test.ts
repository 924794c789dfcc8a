import { expect, test } from '@jest/globals'
import { parseSchedule } from '../schedule/codec.ts'
import { limitsIn } from '../schedule/own-policy.ts'
import { remarksOn } from './topologies.ts'

const APART = 'Conflicts=web@*.service'

/** Of a cluster whose groups run units, with so many instances of a template, or the template alone. */
function remarks(groups: Record<string, object>, instances: number | 'template', xFleet = APART): readonly string[] {
  const withUnits = Object.entries(groups).map(([name, group]) => [name, { machines: 1, units: {}, ...group }])
  const file = { seatrial: 'cluster', version: 1, boot: '2m', groups: { etcd: 3, ...Object.fromEntries(withUnits) } }
  const { topology, tuning, steps } = parseSchedule(JSON.stringify(file))
  const text = `[Service]\nExecStart=/usr/bin/web\n[X-Fleet]\n${xFleet}\n`
  const names = instances === 'template' ? [''] : Array.from({ length: instances }, (_, index) => index + 1)
  const unitFiles = names.map((name) => ({ name: `web@${name}.service`, text }))
  return remarksOn({ topology, tuning, limits: limitsIn(steps), unitFiles })
}

const free = (window: string, more = {}) => ({ strategy: 'reboot', window, ...more })
const FOUR = free('04:00 1h')
const NO_LOCK = 'a-1 and b-1 reboot without a lock'

test.each<[string, Record<string, object>, number, string]>([
  ['no locks and one window', { a: FOUR, b: FOUR }, 2, NO_LOCK],
  ['more instances than machines', { a: FOUR, b: FOUR }, 3, NO_LOCK],
  ['a reboot that outlasts its window', { a: FOUR, b: free('05:01 1h') }, 2, NO_LOCK],
  ['windows that meet in summer', { a: FOUR, b: free('06:30 20m', { timeZone: 'Europe/Berlin' }) }, 2, NO_LOCK],
  ['best-effort off etcd', { a: { machines: 3, strategy: 'best-effort' } }, 3, 'a-1 and 2 more reboot without a lock'],
  ['a max of as many as there are', { a: { machines: 3, max: 2 } }, 2, 'max is 2 in a'],
  ['two locks', { a: {}, b: {} }, 2, 'a and b have a lock each'],
  ['a lock and none', { a: {}, b: FOUR }, 2, 'b-1 reboots without a lock'],
])('all instances may be down with %s', (_, groups, instances, why) => {
  expect(remarks(groups, instances)).toEqual([
    `a release may take down all ${instances} instances of web@.service at once, and replicas-available allows it: ${why}`,
  ])
})

test.each<[string, Record<string, object>, number, string?]>([
  ['one lock', { a: { machines: 3 } }, 2],
  ['more instances than max', { a: { machines: 4, max: 2 } }, 3],
  ['a single instance, of which nothing is promised', { a: { machines: 3, max: 2 } }, 1],
  ['no locks and windows far apart', { a: FOUR, b: free('06:00 1h') }, 2],
  ['two locks and windows on different days', { a: { window: 'Mon 04:00 1h' }, b: { window: 'Tue 04:00 1h' } }, 2],
  ['a machine that never reboots by itself', { a: FOUR, b: { strategy: 'off' } }, 2],
  ['a machine that takes no releases', { a: FOUR, b: { ...FOUR, channel: false } }, 2],
  [
    'a high max elsewhere',
    { a: { machines: 3, units: { is: 'a' } }, b: { machines: 3, max: 2 } },
    2,
    'MachineMetadata=is=a',
  ],
  ['a global unit on more machines than max', { a: { machines: 3, max: 2 } }, 1, 'Global=true'],
])('nothing is said of %s', (_, groups, instances, xFleet = APART) => {
  expect(remarks(groups, instances, xFleet)).toEqual([])
})

test('where some are left, machines without a lock count among those that may be down', () => {
  expect(remarks({ a: { machines: 3 }, b: FOUR }, 3)).toEqual([
    'units run in 1 group with a lock and on 1 machine without a lock, so 2 instances of one may be down at once, and no promise breaks',
  ])
})

test('one release does not take down groups of which one comes after the other, however far', () => {
  const between = { units: undefined, after: 'a' }
  expect(remarks({ a: {}, between, b: { after: 'between' } }, 2)).toEqual([
    expect.stringMatching(/^units run in 2 groups/),
  ])
})

test('where no units are known, it goes by the machines', () => {
  expect(remarks({ a: FOUR, b: FOUR }, 0)).toEqual([expect.stringContaining('all machines that run units at once')])
})

test('of a template without instances, it goes by the machines that may run one', () => {
  const groups = (a: object) => ({ a: { machines: 2, units: { is: 'a' }, ...a }, b: { machines: 3 } })
  expect(remarks(groups({}), 'template', 'MachineMetadata=is=a')).toEqual([])
  expect(remarks(groups({ max: 2 }), 'template', 'MachineMetadata=is=a')).toContainEqual(
    expect.stringMatching(/all machines that may run web@.service at once.*max is 2 in a/),
  )
})
