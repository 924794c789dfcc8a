import { expect, test } from '@jest/globals'
import type Dockerode from 'dockerode'
import { JumpingClock } from '../../../containers/workload/workload-fixture.ts'
import { whyAway } from './running-end.ts'

/** By an engine whose clock is far ahead. */
const started = (times: number) => new Date(Date.UTC(2999, 0, 1, 0, times)).toISOString()
const running = (RestartCount: number, StartedAt = started(RestartCount)) => ({
  RestartCount,
  State: { Status: 'running', Running: true, Restarting: false, ExitCode: 0, StartedAt },
})
const ended = (Status: string, RestartCount: number) => {
  const isAgain = Status === 'restarting'
  return { RestartCount, State: { Status, Running: isAgain, Restarting: isAgain, ExitCode: 1, StartedAt: started(0) } }
}
const loops = (ms: number) => running(1 + Math.floor(ms / 3_000))

async function asked(stateAt: (ms: number) => object, until = new AbortController().signal) {
  const clock = new JumpingClock()
  const docker = { getContainer: () => ({ inspect: async () => stateAt(clock.now()) }) } as unknown as Dockerode
  const awaited: string[] = []
  const onWait = (service: string) => void awaited.push(service)
  const away = await clock.through(whyAway(docker, [{ service: 'web', id: 'w' }], { clock, until, onWait }))
  return { away, seconds: Math.round(clock.now() / 1_000), awaited }
}

test.each<[string, (ms: number) => object, string[], number]>([
  ['that runs', () => running(0), [], 0],
  ['that its policy has started long ago', () => running(7, new Date(0).toISOString()), [], 0],
  ['that has ended', () => ended('exited', 0), ['web does not run: it has ended with exit status 1'], 0],
  ['that is started twice, and stays', (ms) => loops(Math.min(ms, 3_000)), [], 13],
  ['that waits for a start, and stays', (ms) => (ms < 1_000 ? ended('restarting', 1) : running(1)), [], 11],
  ['that runs whenever it is asked, but never for long', loops, ['web ends again and again, 22 times so far'], 63],
  ['that hardly ever runs', () => ended('restarting', 9), ['web ends again and again, last with 1'], 60],
  [
    'that its policy gives up',
    (ms) => (ms < 2_000 ? running(3) : ended('exited', 3)),
    ['web does not run: it has ended with exit status 1'],
    2,
  ],
])('a container %s', async (_, stateAt, away, seconds) => {
  expect(await asked(stateAt)).toEqual({ away, seconds, awaited: seconds === 0 ? [] : ['web'] })
})

test('one that nobody waits for is named as it is', async () => {
  const away = ['web has ended and was started again, 1 time so far']
  expect(await asked(loops, AbortSignal.abort())).toEqual({ away, seconds: 0, awaited: [] })
})
