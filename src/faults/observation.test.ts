import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import { now, type Program } from '../runtime/operation.ts'
import { RandomStream } from '../runtime/random.ts'
import { virtualRunner } from '../runtime/virtual.ts'
import type { Probe } from '../worlds/world.ts'
import { answersAgain } from './observation.ts'

test.each<[Probe, number, string, number]>([
  ['silent', 30, 'seen', 30],
  ['silent', Infinity, 'unseen', 72.4],
  ['down', 30, 'inconclusive', 12.4],
])('the return of a machine that is %s for %d s is %s after %d s', (meanwhile, seconds, verdict, after) => {
  const ended: unknown[] = []
  function* probe(): Program<Probe> {
    return (yield* now()) < 1_000 * seconds ? meanwhile : 'answers'
  }
  function* witness(): Program<void> {
    ended.push((yield* answersAgain('m0', probe, QUICK)).verdict, (yield* now()) / 1_000)
  }
  const { kernel, timers } = virtualRunner()
  const random = new RandomStream(1, 'conductor')
  kernel.start('witness', { name: 'conductor', random, ports: {}, record() {}, crashed() {}, frozen: false }, witness())
  timers.advance(3_600_000)
  expect(ended).toEqual([verdict, after])
})
