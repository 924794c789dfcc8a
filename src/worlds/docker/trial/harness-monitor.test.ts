import type Dockerode from 'dockerode'
import { expect, jest, test } from '@jest/globals'
import type { Event } from '../../../history/event.ts'
import { Recorder } from '../../../history/recorder.ts'
import { QUICK, QUICK_FLEET, type Tuning } from '../../../machine/tuning.ts'
import type { EngineCalls, CallMonitor } from '../engine/calls.ts'
import { MachineLog } from '../machines/log.ts'
import { MachineContainer } from '../machines/container.ts'
import { HarnessMonitor } from './harness-monitor.ts'

const event: Event = { id: 'm0.1/1', at: 5, source: 'm0.1', seq: 1, kind: 'boot.good', machine: 'm0', boot: 1 }
const next: Event = { ...event, id: 'm0.1/2', at: 6, seq: 2 }

function bench(tuning: Tuning = QUICK) {
  const faults: string[] = []
  const invalidated = Promise.withResolvers<string>()
  const recorder = new Recorder(() => 0)
  const ended = Promise.withResolvers<{ readonly StatusCode: number }>()
  let watched: CallMonitor | undefined
  const calls = {
    monitor: (given: CallMonitor) => ((watched = given), { [Symbol.dispose]() {} }),
  } as unknown as EngineCalls
  const monitor = new HarnessMonitor({
    ...{ calls, recorder, tuning },
    nics: new Map([['m0', { wait: () => ended.promise } as unknown as Dockerode.Container]]),
    fault: (what, evidence) => faults.push(`${what}: ${evidence}`),
    invalidate: (what) => invalidated.resolve(what),
    slow: () => {},
  })
  const limits = (call = 'GET /_ping') => watched?.limits(call)
  return {
    monitor,
    recorder,
    faults,
    invalidated: invalidated.promise,
    limits,
    end: ended.resolve,
    [Symbol.dispose]: () => monitor[Symbol.dispose](),
  }
}

/** What the engine has of a container's output, framed as it does. */
function kept(events: readonly Event[]): MachineContainer {
  const text = Buffer.from(events.map((each) => `${JSON.stringify(each)}\n`).join(''))
  const head = Buffer.from([1, 0, 0, 0, 0, 0, 0, 0])
  head.writeUInt32BE(text.length, 4)
  return new MachineContainer({ logs: async () => Buffer.concat([head, text]) } as unknown as Dockerode.Container)
}

test('where units run, the engine is slow as soon as it takes the time of a fence or of a session', () => {
  using seen = bench({ ...QUICK, fleet: QUICK_FLEET })
  const slowMs = ['unpause', 'pause', 'kill', 'start'].map((call) => seen.limits(`POST /containers/c/${call}`)?.slowMs)
  expect(slowMs).toEqual([500, 3_000, 3_000, 30_000])
})

test('a network that ends is no fault of the cluster', async () => {
  using trial = bench()
  trial.end({ StatusCode: 137 })
  await new Promise((resolve) => setImmediate(resolve))
  expect(trial.faults).toEqual(['the network of m0 ended by itself: exit status 137'])
})

test('once the storm has begun the engine has less time than promises give a machine', () => {
  using trial = bench()
  expect(trial.limits()).toEqual({ slowMs: 30_000, timeoutMs: 60_000 })
  trial.recorder.source('conductor').record({ kind: 'phase', phase: 'storm' })
  expect(trial.limits()?.slowMs).toBeLessThan(QUICK.settleMs / 2)
  expect(trial.limits()?.timeoutMs).toBeLessThan(QUICK.settleMs)
})

test('a harness that stood still, as when its host slept, may go on, but its trial proves nothing', async () => {
  using trial = bench()
  const clock = jest.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000)
  expect(await trial.invalidated).toBe('the harness itself stood still')
  clock.mockRestore()
  expect(trial.faults).toEqual([])
})

test('what a machine said is waited for; what was never heard is a fault', async () => {
  using trial = bench()
  const log = new MachineLog('m0', () => {})
  const { stdout } = log.open()
  const arrived = trial.monitor.awaitAllEvents([{ container: kept([event, next]), log }], 5)
  stdout.push(Buffer.from(`${JSON.stringify(event)}\n`))
  await arrived // the next one was said later
  expect(trial.faults).toEqual([])
  await trial.monitor.awaitAllEvents([{ container: kept([event, next]), log }], 6, 50)
  expect(trial.faults).toEqual(['the Docker engine lost what a machine said: boot.good (m0.1/2)'])
})
