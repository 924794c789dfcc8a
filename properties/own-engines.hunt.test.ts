// The engines in docs/own-engines are made of the public surface alone, and work in other ways than the reference's: a judge or another
// piece that leans on the reference's ways fails here.

import { expect, jest, test } from '@jest/globals'
import * as seatrial from '../src/index.ts'
import { huntToTheEnd } from './hunts.ts'

jest.unstable_mockModule('seatrial', () => seatrial, { virtual: true })

const example = async (file: string): Promise<seatrial.Platform> =>
  ((await import(`../docs/own-engines/${file}.ts`)) as { default: seatrial.Platform }).default

test.each([
  { file: 'update-engine', updates: 'always', fleet: 'never' },
  { file: 'fleet-engine', updates: 'never', fleet: 'always' },
  { file: 'fleet-agent', updates: 'never', fleet: 'always' },
] as const)('$file keeps every promise', async ({ file, ...drawn }) => {
  const platform = await example(file)
  const outcome = huntToTheEnd({ ...drawn, platform, pace: 'quick', seed: 1, maxRuns: 60, isSmallEnough: () => true })
  expect(outcome.kind === 'found' ? seatrial.violatedBy(outcome.minimal.judgement) : outcome.kind).toBe('held')
})

test('a machine waits for those that come first, whatever its engine keeps on the disk', async () => {
  const machine = { roles: ['worker'], group: '', channel: 'alpha' } as const
  const schedule: seatrial.Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 0, tuning: seatrial.QUICK_UPDATES },
    topology: {
      machines: [
        { id: 'm0', roles: ['etcd'], group: '', strategy: 'off' },
        { ...machine, id: 'm1', strategy: 'off' },
        { ...machine, id: 'm2', strategy: 'etcd-lock', after: ['m1'] },
      ],
    },
    steps: [
      { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
      { when: { at: 10_000 }, do: 'operator-reboot', machine: 'm1' },
    ],
  }
  const { judgement } = seatrial.runTrialNow(seatrial.simWorld, schedule, await example('update-engine'))
  expect(judgement.invariants.find(({ id }) => id === 'order-kept')?.verdict).toEqual({ kind: 'holds', judged: 1 })
})

test('a wrong argument throws in the line of the engine', () => {
  const { agent, disk, omaha, registry } = seatrial
  const config = { machine: 'm0', server: '', appId: '', callTimeoutMs: 1 } as seatrial.EngineConfig
  expect(() => disk.readFile('state.json' as never)).toThrow('readFile: file is "state.json", expected one of "engine"')
  expect(() => omaha.report(config, [omaha.installedEvents('1.1.0') as never])).toThrow('report: events[0] is a list')
  expect(() => agent.textOf('a.service' as never)).toThrow('textOf: unit is "a.service"')
  expect(() => registry.jobKey('a.service', 'claim' as never)).toThrow('jobKey: part is "claim"')
})
