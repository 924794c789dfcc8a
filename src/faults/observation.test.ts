import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import type { Host } from '../runtime/host.ts'
import { now, type Program } from '../runtime/operation.ts'
import { type Probe, WORLD_PORT } from '../worlds/world.ts'
import type { Observation } from './fault.ts'
import { answering, answersAgain, despiteTheHost, untilSeen } from './observation.ts'
import { witnessed } from './witness-fixture.ts'

const heldUp = (isHeldUp: boolean) => (): Host['ports'] => ({ [WORLD_PORT]: (_, reply) => reply.answer(isHeldUp) })

test.each<[Probe, number, string, number]>([
  ['silent', 30, 'seen', 30],
  ['silent', Infinity, 'unseen', 72.4],
  ['down', 30, 'inconclusive', 12.4],
])('the return of a machine that is %s for %d s is %s after %d s', (meanwhile, seconds, verdict, after) => {
  function* probe(): Program<Probe> {
    return (yield* now()) < 1_000 * seconds ? meanwhile : 'answers'
  }
  expect(witnessed(answersAgain('m0', probe, QUICK))).toEqual([verdict, after])
})

test.each([
  [5, true, 'seen', 5],
  [Infinity, true, 'inconclusive', 60],
  [5, false, 'inconclusive', 0],
])(
  'a machine that shows nothing for %d s (held up by the host: %s) is %s after %d s',
  (seconds, isHeldUp, verdict, after) => {
    function* look(): Program<Observation> {
      return answering('m0', (yield* now()) < 1_000 * seconds ? 'down' : 'answers')
    }
    expect(witnessed(despiteTheHost('m0', look), heldUp(isHeldUp))).toEqual([verdict, after])
  },
)

test.each<[Probe, string]>([
  ['silent', 'unseen'],
  ['down', 'inconclusive'],
])('a machine that the host holds up for good (%s) has its grace once', (probe, verdict) => {
  function* look(): Program<Observation> {
    yield* now()
    return answering('m0', probe)
  }
  expect(witnessed(untilSeen(QUICK, look, { machine: 'm0' }), heldUp(true))).toEqual([verdict, 72.4])
})
