import { describe, expect, test } from '@jest/globals'
import { airlockKey, encodeAirlock, SHUT } from '../../locksmith/fleetlock/airlock-document.ts'
import { LocksmithctlBench, ME } from './locksmithctl-fixture.ts'

describe('locksmithctl status', () => {
  test('shows a group that there is not yet as a fresh one, and no holders', async () => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('status')).toBe(0)
    expect(ctl.printed).toEqual(['Available: 1', 'Max: 1'])
    expect(ctl.document()).toBeNull()
    expect(ctl.closed).toBe(1)
  })

  test('lists the holders, of its group alone', async () => {
    const ctl = new LocksmithctlBench()
    ctl.hold(['b', 'a'].toSorted(), 1, 'db')
    expect(await ctl.run('status', undefined, { group: 'db' })).toBe(0)
    expect(ctl.printed).toEqual(['Available: -1', 'Max: 1', '', 'MACHINE ID', 'a', 'b'])
  })
})

describe('locksmithctl lock and unlock', () => {
  test('say nothing when they have done it, for this machine or for another', async () => {
    const ctl = new LocksmithctlBench()
    ctl.hold([], 2)
    expect(await ctl.run('lock')).toBe(0)
    expect(await ctl.run('lock', 'a')).toBe(0)
    expect(ctl.document()).toEqual({ semaphore: 0, max: 2, holders: ['a', ME] })
    expect(await ctl.run('unlock', 'a')).toBe(0)
    expect(await ctl.run('unlock')).toBe(0)
    expect(ctl.document()).toEqual({ semaphore: 2, max: 2, holders: [] })
    expect([...ctl.printed, ...ctl.errors]).toEqual([])
  })

  test.each([
    ['lock', 'a', 'Error locking: holder exists'],
    ['lock', 'c', 'Error locking: semaphore is at -1'],
    ['unlock', 'c', 'Error unlocking: holder does not exist'],
  ])('%s %s of a full semaphore that a and b hold: %s', async (command, id, error) => {
    const ctl = new LocksmithctlBench()
    ctl.hold(['a', 'b'], 1)
    expect(await ctl.run(command, id)).toBe(1)
    expect(ctl.errors).toEqual([error])
    expect(ctl.document()).toEqual({ semaphore: -1, max: 1, holders: ['a', 'b'] })
  })

  test.each([[undefined], ['']])('a machine id that reads %p is none', async (machineId) => {
    const ctl = new LocksmithctlBench()
    ctl.machineId = machineId
    expect(await ctl.run('lock')).toBe(1)
    expect(await ctl.run('unlock')).toBe(1)
    expect(ctl.errors).toEqual(['Cannot read machine-id', 'Cannot read machine-id'])
  })

  test.each([
    ['lock', 'b'],
    ['unlock', 'a'],
  ])('%s of two machines does neither', async (command, id) => {
    const ctl = new LocksmithctlBench()
    ctl.hold(['a'], 3)
    expect(await ctl.run(command, id, { surplus: ['c'] })).toBe(2)
    expect(ctl.errors).toEqual([`${command} takes one machine id`])
    expect(ctl.document()).toMatchObject({ holders: ['a'] })
  })

  test('an empty id is wrong usage', async () => expect(await new LocksmithctlBench().run('unlock', '')).toBe(2))

  test('a write that is not answered may have happened, and says so', async () => {
    const ctl = new LocksmithctlBench()
    ctl.onWrite = 'lost'
    expect(await ctl.run('lock', 'a')).toBe(1)
    expect(ctl.errors).toEqual(['Error locking: no answer in time (it may have happened: see the status)'])
  })

  test('a write that came too late did not happen, and does not say that it may have', async () => {
    const ctl = new LocksmithctlBench()
    ctl.onWrite = 'raced'
    expect(await ctl.run('lock', 'a')).toBe(1)
    expect(ctl.errors).toEqual(['Error locking: the semaphore changed meanwhile'])
    expect(ctl.document()).toMatchObject({ holders: ['z'] })
  })
})

describe('locksmithctl set-max', () => {
  test.each([
    ['4', ['Old-Max: 1', 'Max: 4'], { semaphore: 2, max: 4, holders: ['a', 'b'] }],
    ['0', ['Old-Max: 1', 'Max: 0'], { semaphore: -2, max: 0, holders: ['a', 'b'] }],
    ['1', ['Old-Max: 1', 'Max: 1'], { semaphore: -1, max: 1, holders: ['a', 'b'] }],
  ])('%s prints what it was and is', async (max, lines, document) => {
    const ctl = new LocksmithctlBench()
    ctl.hold(['a', 'b'], 1)
    expect(await ctl.run('set-max', max)).toBe(0)
    expect(ctl.printed).toEqual(lines)
    expect(ctl.document()).toEqual(document)
  })

  test.each([
    [undefined, 'New maximum value must be set.'],
    ['x', 'Invalid maximum value: x'],
    ['1.5', 'Invalid maximum value: 1.5'],
    ['-1', 'Invalid maximum value: -1'],
    ['', 'Invalid maximum value: '],
    ['99999999999999999999', 'Invalid maximum value: 99999999999999999999'],
  ])('%p is refused', async (max, error) => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('set-max', max)).toBe(1)
    expect(ctl.errors).toEqual([error])
  })

  test('takes one number, and tells two as locksmithctl does', async () => {
    const ctl = new LocksmithctlBench()
    expect(await ctl.run('set-max', '2', { surplus: ['3'] })).toBe(1)
    expect(ctl.errors).toEqual(['New maximum value must be set.'])
  })

  test('prints no maximum that was not set', async () => {
    const ctl = new LocksmithctlBench()
    ctl.onWrite = 'lost'
    expect(await ctl.run('set-max', '3')).toBe(1)
    expect(ctl.printed).toEqual([])
    expect(ctl.errors).toEqual(['Error setting value: no answer in time (it may have happened: see the status)'])
  })
})

describe('another lock that may be meant', () => {
  test('is that of zincati, for the group without a name', async () => {
    const ctl = new LocksmithctlBench()
    await ctl.run('set-max', '0')
    ctl.hold(['z1'], 1, 'default')
    await ctl.run('status', undefined, { group: 'default' })
    expect(ctl.errors).toEqual([])
    expect(await ctl.run('set-max', '0')).toBe(0)
    expect(ctl.errors).toEqual(["Note: zincati's machines have a lock of their own: --group default"])
  })

  test('is that of airlock, unless it is shut', async () => {
    const ctl = new LocksmithctlBench()
    for (const value of [SHUT, encodeAirlock({ max: 1, holders: ['z1'] })]) {
      ctl.mvcc.apply({ kind: 'put', key: airlockKey('app'), value })
      expect(await ctl.run('status', undefined, { group: 'app' })).toBe(0)
    }
    expect(ctl.errors).toEqual([expect.stringMatching(/^Note: airlock has a lock of its own for app/)])
  })
})

test.each([
  ['the only one is waited for', ['slow'], 0],
  ['and so is the last', ['dead', 'slow'], 0],
  ['one before it must leave time for the others', ['slow', 'dead'], 1],
])('of endpoints that take half of the time-out %s', async (_, endpoints, exit) => {
  const bench = new LocksmithctlBench()
  bench.takesMs.set('slow', 300_000).set('dead', Infinity)
  expect(await bench.run('status', undefined, { endpoints, timeoutMs: 600_000 })).toBe(exit)
})
