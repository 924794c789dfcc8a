import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { CannotDo, type ContainerFault, type InForce } from '../../../containers/contract.ts'
import { Turns } from './hands-turns.ts'

beforeEach(() => void jest.useFakeTimers())
afterEach(() => void jest.useRealTimers())

const of = (kind: string, more: object = {}): ContainerFault =>
  ({ do: kind, service: 'web', forMs: 2_000, ...more }) as ContainerFault

/** `begin` returns when everything that can go on has done so. */
function turnsWith(mend: () => Promise<string> = async () => 'over') {
  const turns = new Turns()
  const begun: InForce[] = []
  const begin = async (fault: ContainerFault): Promise<void> => {
    void turns.take(fault, async () => ({ witness: fault.do, mend })).then((inForce) => begun.push(inForce))
    await jest.advanceTimersByTimeAsync(0)
  }
  return { turns, begin, begun }
}

test.each([
  ['waits', of('hang'), 2_000, of('kill')],
  ['waits', of('hang'), 1_990, of('hang')],
  ['waits', of('kill'), 2_000, of('cut')],
  ['waits', of('restart'), 2_000, of('cut', { service: 'db', peer: 'web' })],
  ['waits', of('fill-disk'), 2_000, of('fill-disk')],
  ['does not wait', of('hang'), 1_000, of('kill')],
  ['does not wait', of('hang'), 2_000, of('cut')],
  ['does not wait', of('cut'), 2_000, of('kill')],
  ['does not wait', of('kill'), 2_000, of('kill', { service: 'db' })],
])('it %s for the mend of %j: after %d ms, %j', async (does, earlier, afterMs, later) => {
  const { begin, begun } = turnsWith()
  await begin(earlier)
  await jest.advanceTimersByTimeAsync(afterMs)
  await begin(later)
  expect(begun).toHaveLength(does === 'waits' ? 1 : 2)
  await begun[0]?.mend()
  await jest.advanceTimersByTimeAsync(0)
  expect(begun).toHaveLength(2)
})

test('it waits for a mend that is under way before its time, until that has failed', async () => {
  const mending = Promise.withResolvers<string>()
  const { begin, begun } = turnsWith(() => mending.promise)
  await begin(of('hang'))
  const mended = begun[0]?.mend()
  await begin(of('kill'))
  expect(begun).toHaveLength(1)
  mending.reject(new Error('stuck'))
  await expect(mended).rejects.toThrow('stuck')
  await jest.advanceTimersByTimeAsync(0)
  expect(begun).toHaveLength(2)
})

test('it does not wait for one that was refused, nor for ever for one that nobody mends', async () => {
  const { turns, begin, begun } = turnsWith()
  await expect(turns.take(of('hang', { forMs: 0 }), () => Promise.reject(new CannotDo('no')))).rejects.toThrow('no')
  await begin(of('hang', { forMs: 0 }))
  await begin(of('kill'))
  expect(begun).toHaveLength(1)
  await jest.runAllTimersAsync()
  expect(begun).toHaveLength(2)
})
