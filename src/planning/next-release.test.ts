import { expect, test } from '@jest/globals'
import { REALISTIC_UPDATES } from '../machine/tuning.ts'
import { machinesOf, planFor } from './plan-fixture.ts'

const member = { machines: 1, etcd: true }
const planOf = (groups: object) => planFor({ topology: machinesOf(groups), tuning: REALISTIC_UPDATES }, undefined, 1)

test('the loss of a member that comes last does its harm with the next release, and its figures are those of the first', () => {
  const { broken, losses } = planOf({ a: member, b: { ...member, after: 'a' }, c: { ...member, after: 'b' } })
  expect(broken).toEqual({ 'etcd-quorum': 2 })
  expect(losses.map((loss) => [loss.machine, loss.waiting, loss.broken, loss.withNextRelease])).toEqual([
    ['a-1', 2, undefined, undefined],
    ['b-1', 1, ['etcd-quorum'], true],
    ['c-1', 0, ['etcd-quorum'], true],
  ])
})

test('five members bear it', () => {
  expect(planOf({ etcd: 4, last: { ...member, after: 'etcd' } }).broken).toEqual({})
})
