import { PassThrough } from 'node:stream'
import type Dockerode from 'dockerode'
import { describe, expect, test } from '@jest/globals'
import { MachineContainer } from './container.ts'

const engineSays = (statusCode: number, message: string): Error => Object.assign(new Error(message), { statusCode })

/** A container that cannot be paused, and whose end comes after so many milliseconds. */
const unpausable = (error: Error, endsAfterMs: number): MachineContainer =>
  new MachineContainer({
    pause: () => Promise.reject(error),
    wait: () => new Promise((resolve) => setTimeout(() => resolve({ StatusCode: 82 }), endsAfterMs).unref()),
  } as unknown as Dockerode.Container)

test.each([
  [304, 'container already stopped'],
  [409, 'container cfa6 is not running'],
])('a container that has stopped already is no failure: %i, %s', (status, message) =>
  expect(unpausable(engineSays(status, message), 60_000).pause()).resolves.toBeUndefined(),
)

test.each([
  'Cannot pause container cfa6: OCI runtime pause failed: container not running: unknown',
  'Cannot pause container cfa6: cannot pause a stopped container: unknown',
])('nor is one that ended between the look of the engine and that of the runtime: %s', (message) =>
  expect(unpausable(engineSays(500, message), 20).pause()).resolves.toBeUndefined(),
)

test('anything else is', async () => {
  const broken = engineSays(500, 'OCI runtime pause failed: unable to freeze: unknown')
  await expect(unpausable(broken, 60_000).pause()).rejects.toBe(broken)
})

test.each([
  [2, ['b', 'c']],
  [5, ['a', 'b', 'c']],
])('sightings of the store do not push the last %d lines out of a log', async (lines, last) => {
  const log = ['a', 'b', ...Array.from({ length: 40 }, (_, n) => `store revision ${n} seen at 1`), 'c']
  const framed = (line: string) => Buffer.from([1, 0, 0, 0, 0, 0, 0, line.length + 1, ...Buffer.from(`${line}\n`)])
  const logs = async ({ tail }: { tail: number }) => Buffer.concat(log.slice(-tail).map(framed))
  expect(await new MachineContainer({ logs } as unknown as Dockerode.Container).tail(lines)).toEqual(last)
})

describe('a run of a container', () => {
  const nobody = { push: () => {}, end: () => {} }

  /** Its output is over at once; its end comes so. */
  const started = (wait: () => Promise<{ readonly StatusCode: number }>, Status = 'running') =>
    new MachineContainer(
      {
        attach: async () => new PassThrough().end(),
        start: async () => {},
        wait,
        inspect: async () => ({ State: { Status, ExitCode: 81 } }),
        modem: { demuxStream: (stream: PassThrough) => stream.resume() },
      } as unknown as Dockerode.Container,
      20,
    ).start({ stdout: nobody, stderr: nobody })

  test('ends with its status', async () =>
    expect(await (await started(async () => ({ StatusCode: 82 }))).exited).toBe(82))

  test('and so it does where the engine is late in telling, and has it for ended when it is asked', async () =>
    expect(await (await started(() => new Promise(() => {}), 'exited')).exited).toBe(81))

  test.each([
    ['says nothing more of it, but does not tell its end', () => new Promise<never>(() => {})],
    ['is gone', () => Promise.reject(new Error('away'))],
  ])('has an unknown end when the engine %s', async (_, wait) => {
    expect(await (await started(wait)).exited).toBeUndefined()
  })
})
