// The Docker engine fails in the middle of a trial. That is never the cluster's doing, and nothing is left behind.

import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals'
import { runTrial, type Tried } from '../src/harness/trial.ts'
import type { Event } from '../src/history/event.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { findEngine } from '../src/worlds/docker/engine/find-engine.ts'
import { EngineProxy } from './engine-proxy.ts'
import { left, running } from './left-behind.ts'

const schedule: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: cluster({ members: 1, workers: 1 }),
  tuning: QUICK,
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }],
}

let proxy: EngineProxy
const { DOCKER_HOST: before } = process.env

beforeAll(async () => {
  proxy = await EngineProxy.open((await findEngine()).address)
  process.env['DOCKER_HOST'] = proxy.host
})

beforeEach(() => proxy.answer(/./, 'at once'))

afterAll(async () => {
  if (before === undefined) delete process.env['DOCKER_HOST']
  else process.env['DOCKER_HOST'] = before
  await proxy[Symbol.asyncDispose]()
})

/** Runs the trial, and does something to the engine when the storm begins: a machine is about to reboot. */
async function tried(strike: () => Promise<unknown>, played = schedule): Promise<Tried> {
  const struck = Promise.withResolvers<unknown>()
  const onEvent = (event: Event): void => {
    if (event.kind === 'phase' && event.phase === 'storm') struck.resolve(strike())
  }
  await using world = dockerWorld()
  const trial = await runTrial(world, played, reference, { onEvent })
  await struck.promise
  return trial
}

async function awayFor(ms: number): Promise<void> {
  await proxy.away()
  await pause(ms)
  await proxy.back()
}

async function isFault({ judgement, recording }: Tried, what: string): Promise<void> {
  expect(judgement.verdict).toBe('harness-fault')
  expect(recording.events.find((event) => event.kind === 'harness.fault')).toMatchObject({ what })
  expect(await left(process.pid)).toBe(0)
}

test.each([
  ['is away for two seconds', () => awayFor(2_000), 'the Docker engine went away'],
  [
    'is started again, takes six seconds for that, and all containers end with it',
    async () => {
      const away = awayFor(6_000)
      await Promise.allSettled((await running(process.pid)).map(({ container }) => container.kill()))
      await away
    },
    'the Docker engine went away',
  ],
  [
    'is silent for three seconds',
    async () => {
      proxy.answer(/./, 'lost')
      await pause(3_000)
      proxy.answer(/./, 'at once')
    },
    'the Docker engine was too slow',
  ],
])('an engine that %s is a fault of the harness', async (_, strike, what) => isFault(await tried(strike), what), 60_000)

test('an engine that drops what machines say is a fault of the harness', async () => {
  // a trial that is over within seconds misses their events before it misses the machines
  const lasting: Schedule = { ...schedule, steps: [...schedule.steps, { when: { at: 20_000 }, do: 'wait' }] }
  const strike = async () => expect(proxy.cut(/\/attach/)).toBe(2)
  await isFault(await tried(strike, lasting), 'the Docker engine has lost sight of the program of m0')
}, 60_000)

test('an engine that takes its time does no harm', async () => {
  const { judgement } = await tried(async () => proxy.answer(/./, { lateByMs: 400 }))
  expect(judgement.verdict).toBe('holds')
  expect(await left(process.pid)).toBe(0)
}, 60_000)
