import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals'
import type { Container, ContainerRun, Exit } from '../machines/container.ts'
import { ServerProcess } from './server-process.ts'

/** A program that runs until somebody ends it, or ends at once. */
class Program implements Container {
  starts = 0
  endsAtOnce = false
  end: (status: Exit) => void = () => {}

  async start(): Promise<ContainerRun> {
    this.starts++
    const { promise, resolve } = Promise.withResolvers<Exit>()
    this.end = resolve
    if (this.endsAtOnce) resolve(1)
    return { exited: promise }
  }
  async kill(): Promise<void> {
    this.end(137)
  }
  async pause(): Promise<void> {}
  async unpause(): Promise<void> {}
  async tail(): Promise<readonly string[]> {
    return ['no store']
  }
}

describe("somebody else's server", () => {
  let program: Program
  let crashes: string[]
  let kept: ServerProcess
  let answer: number | string
  const keep = (mayEnd: boolean): ServerProcess =>
    new ServerProcess({
      ...{ container: program, what: 'the server', fault: (what) => void crashes.push(what) },
      theirs: {
        ...{ program: { called: 'mine', port: 8080, ready: '/healthz' }, mayEnd },
        ask: async () => (program.endsAtOnce || !kept.runs ? 'it was closed' : answer),
        crashed: (_, how) => void crashes.push(how),
      },
    })
  beforeEach(() => {
    program = new Program()
    crashes = []
    answer = 200
  })
  afterEach(() => kept[Symbol.dispose]())

  test('that ends before it is ready cannot be used', async () => {
    program.endsAtOnce = true
    kept = keep(false)
    await expect(kept.start()).rejects.toThrow('mine ended before it was ready\nno store')
  })

  test.each([
    ['it was closed', 'mine was not ready within 60 s: GET /healthz at its port 8080 had no answer (it was closed)'],
    [404, 'mine was not ready within 60 s: GET /healthz at its port 8080 was answered with 404'],
  ])('that is never ready is told where it was asked, and what came of it last: %s', async (last, says) => {
    answer = last
    let now = 0
    using _clock = jest.spyOn(performance, 'now').mockImplementation(() => (now += 40_000))
    kept = keep(false)
    await expect(kept.start()).rejects.toThrow(`${says}\nno store`)
  })

  test('that waits for something else is started until it is ready, and only then may it crash', async () => {
    program.endsAtOnce = true
    kept = keep(true)
    const ready = kept.start()
    setTimeout(() => (program.endsAtOnce = false), 500)
    await ready
    expect(program.starts).toBe(2)
    expect(crashes).toEqual([])
    program.end(3)
    while (program.starts < 3) await new Promise((resolve) => setTimeout(resolve, 20))
    expect(crashes).toEqual(['exit status 3\nno store'])
  })

  test('that was killed runs again once that is over', async () => {
    kept = keep(false)
    await kept.start()
    const again = await kept.kill()
    expect(kept.runs).toBe(false)
    await again()
    expect([kept.runs, program.starts, crashes]).toEqual([true, 2, []])
  })
})
