import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { expect, jest, test } from '@jest/globals'

const leaveSweeper = jest.fn()
jest.unstable_mockModule('./sweeper.ts', () => ({ leaveSweeper }))
const { Interrupt } = await import('./interrupt.ts')

const main = fileURLToPath(new URL('main.ts', import.meta.url))

/** A command that goes on until it is interrupted, and says so when it is ready; no etcd is asked for anything. */
const SERVES = ['fleetlock', '--listen', '127.0.0.1:0', '--endpoint', 'http://127.0.0.1:1']

test('a signal that is passed on a second time does not mean: out at once', () => {
  using _said = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  using exit = jest.spyOn(process, 'exit').mockReturnValue(undefined as never)
  using interrupt = new Interrupt()
  process.emit('SIGTERM', 'SIGTERM')
  process.emit('SIGTERM', 'SIGTERM')
  expect([interrupt.signal.aborted, exit.mock.calls]).toEqual([true, []])
})

test.each([
  [{ makesContainers: true }, 1],
  [{}, 0],
])('a second signal ends a command with %j at once, and leaves %i sweepers', (options, sweepers) => {
  leaveSweeper.mockClear()
  using _said = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  using exit = jest.spyOn(process, 'exit').mockReturnValue(undefined as never)
  using _interrupt = new Interrupt(options)
  process.emit('SIGINT', 'SIGINT')
  process.emit('SIGTERM', 'SIGTERM')
  expect(exit.mock.calls).toEqual([[130]])
  expect(leaveSweeper).toHaveBeenCalledTimes(sweepers)
})

test.each([
  ['Ctrl-C', ['SIGINT']],
  ['a kill', ['SIGTERM']],
  ['a terminal that is closed, which whoever started this passes on,', ['SIGHUP', 'SIGHUP', 'SIGTERM']],
] as const)('%s ends what is under way in good order, though nobody reads any more', async (_, signals) => {
  const child = spawn(process.execPath, [main, ...SERVES], { stdio: ['ignore', 'pipe', 'pipe'], env: { PATH: '' } })
  const exit = once(child, 'exit')
  await once(child.stdout, 'data')
  child.stdout.destroy()
  child.stderr.destroy()
  for (const signal of signals) child.kill(signal)
  expect(await exit).toEqual([0, null])
})
