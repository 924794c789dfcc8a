import { isDeepStrictEqual } from 'node:util'
import { expect, test } from '@jest/globals'
import type { Invariant } from '../invariants/invariant.ts'
import { etcdQuorum } from '../invariants/locks/etcd-quorum.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { Batches } from './draws.ts'

test('a batch has the same schedules, whether they are drawn together or one by one', () => {
  expect([...new Batches({}, 1).oneByOne(1)]).toEqual(new Batches({}, 1).at(1))
})

test('a hunt has hard cases from its second batch on, unless it has promises of its own', () => {
  const notDrawn = (index: number, invariants: readonly Invariant[] = []): number => {
    const drawn = new Batches({}, 1).at(index)
    const hunted = new Batches({ world: simWorld, invariants }, 1).at(index)
    return hunted.filter((schedule, place) => !isDeepStrictEqual(schedule, drawn[place])).length
  }
  expect([notDrawn(0), notDrawn(1), notDrawn(1, [{ ...etcdQuorum, id: 'mine' }])]).toEqual([0, 8, 0])
})
