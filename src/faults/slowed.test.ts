import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import type { Host } from '../runtime/host.ts'
import { timeLink, WORLD_PORT } from '../worlds/world.ts'
import { slowed } from './slowed.ts'
import { witnessed } from './witness-fixture.ts'

test.each([
  [[200], 'seen'],
  [[130, 200], 'seen'],
  [[130, 130], 'unseen'],
])('a delay of 100 ms each way, with answers after %j ms, is %s', (answers, verdict) => {
  const left = [...answers]
  const ports = (): Host['ports'] => ({ [WORLD_PORT]: (_, reply) => reply.answer(left.shift()) })
  const time = (withinMs: number) => timeLink('m1', 'm0', withinMs)
  const links = { cuts: [], how: { delayMs: 100, jitterMs: 0 }, name: 'etcd', member: 'm0', time }
  expect(witnessed(slowed(links, QUICK).begun(), ports)).toEqual([verdict, 0])
  expect(left).toEqual([])
})
