import { expect, test } from '@jest/globals'
import { REALISTIC_UPDATES } from '../machine/tuning.ts'
import { machinesOf, planFor } from './plan-fixture.ts'

const members = (machines: number, window?: string) => ({ machines, etcd: true, window })

// one rollout, so that chance does not bring the other order
const planned = (groups: object, limits = {}) =>
  planFor({ topology: machinesOf(groups), tuning: REALISTIC_UPDATES, limits }, undefined, 1)

test.each([
  ['02:00 1h', '14:00 1h'],
  ['14:00 1h', '02:00 1h'],
  ['02:10 10m', '02:00 10m'],
  ['Wed 04:00 1h', 'Mon-Fri 02:00 1h'],
  ['Sun 04:00 1h', 'Sat 04:00 1h'],
])('a member is lost at %s, and two more reboot at %s: not safe, whichever is first', (one, other) => {
  const { broken, losses } = planned({ a: members(2, one), b: members(3, other) }, { b: 2 })
  expect(broken).toEqual({ 'etcd-quorum': 1 })
  expect(losses.map((loss) => loss.broken)).toEqual([['etcd-quorum'], undefined])
})

test('windows that are apart bear a loss in any order, where one member reboots at a time', () => {
  expect(planned({ a: members(2, '02:00 1h'), b: members(3, '14:00 1h') }).broken).toEqual({})
})

test('a promise that breaks only where two windows are the next together is not laid to a loss, and counts', () => {
  const { broken, losses, atWindows } = planned({
    a: members(1, '04:00 1h'),
    b: members(1, 'Wed 04:00 1h'),
    c: members(1, '14:00 1h'),
  })
  expect(atWindows).toEqual([{ publishedAt: expect.stringMatching(/^2026-01-0[67]T/), broken: ['etcd-quorum'] }])
  expect(broken['etcd-quorum']).toBe(1 + losses.filter((loss) => loss.broken).length)
})
