import { setTimeout as pause } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals'
import { liveRunner } from '../../../runtime/live.ts'
import type { Json } from '../../../runtime/wire.ts'
import { release } from '../../../updates/rollout/decision-fixture.ts'
import { decodeCatalogue } from '../../../updates/rollout/catalogue-codec.ts'
import { TheirCatalogue } from './their-catalogue.ts'
import { theirUpdatesPort } from './updates-port.ts'

const { version, size, sha256 } = release('2.0.0')
const two = { channel: 'alpha', version, size, sha256 }

describe("what somebody else's update server is to offer", () => {
  let heard: unknown[]
  let why: string | undefined
  let takesMs: number
  let runner: ReturnType<typeof liveRunner>
  let catalogue: TheirCatalogue
  beforeEach(() => {
    heard = []
    why = undefined
    takesMs = 0
    runner = liveRunner(Date.now())
    catalogue = new TheirCatalogue({
      kernel: runner.kernel,
      telling: async ({ revision, catalogue: document }) =>
        void heard.push([revision, decodeCatalogue(document).packages.map((each) => each.version)]),
      told: async (done) => void heard.push(done),
      tell: async (change: Json) => {
        heard.push(change)
        return pause(takesMs, why)
      },
    })
  })
  afterEach(() => runner[Symbol.dispose]())

  test('the server is told the change, and what each group is to get then', async () => {
    expect(await catalogue.ask('publish', two)).toMatchObject({ status: 200 })
    const alpha = { track: 'alpha', release: { version, size, sha256, name: '2.0.0.tgz' } }
    const groups = expect.arrayContaining([
      expect.objectContaining({ ...alpha, release: expect.objectContaining(alpha.release) }),
      expect.objectContaining({ track: 'beta', release: null }),
    ])
    expect(heard).toEqual([[2, ['2.0.0']], expect.objectContaining({ do: 'publish', ...two, groups }), true])
  })

  test('it is told which step that is, also where the request has another name', async () => {
    await catalogue.ask('policy', { track: 'alpha', policy: { safeMode: true } })
    expect(heard).toContainEqual(expect.objectContaining({ do: 'policy', step: 'set-policy' }))
  })

  test('an operator waits for as long as the telling takes, which has a limit of its own', async () => {
    takesMs = 50
    const answered = Promise.withResolvers<unknown>()
    const request = { kind: 'admin', what: 'publish', body: two, withinMs: 1 }
    theirUpdatesPort('', catalogue)(request, { answer: answered.resolve } as never)
    expect(await answered.promise).toMatchObject({ kind: 'ok', value: { status: 200 } })
  })

  test('it is told nothing that our own server would refuse, or that is so already', async () => {
    expect(await catalogue.ask('promote', { version, channel: 'beta' })).toMatchObject({ status: 404 })
    expect(await catalogue.ask('instances', { track: 'alpha' })).toMatchObject({ status: 404 })
    expect(heard).toEqual([])
    await catalogue.ask('publish', two)
    heard.length = 0
    expect(await catalogue.ask('publish', two)).toMatchObject({ status: 200 })
    expect(heard).toEqual([])
  })

  test('what it could not be told is as it was before, and can be asked for again', async () => {
    why = 'curl: (22) 404'
    const refused = await catalogue.ask('publish', two)
    expect(refused).toEqual({ status: 409, body: 'The update server could not be told: curl: (22) 404' })
    expect(heard.at(-1)).toBe(false)
    why = undefined
    expect(await catalogue.ask('publish', two)).toMatchObject({ status: 200 })
    expect(heard.at(-1)).toBe(true)
  })
})
