import { expect, test } from '@jest/globals'
import { askOnce, type Post } from '../../locksmith/fleetlock/strategy.ts'
import type { Platform } from '../../machine/platform.ts'
import { reference } from '../../machine/reference.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import { type Outcome, type Program, sleep } from '../../runtime/operation.ts'
import { request } from '../../runtime/wire.ts'
import { impairFleetLock, type LockServerFault, mend, timeFleetLock } from '../world.ts'
import { machineOf, run } from './updates-fixture.ts'

const machines = [machineOf('m0'), machineOf('m1', { roles: ['worker'], group: 'app', strategy: 'fleetlock' })]

const post: Post = function* (path, body, headers) {
  const outcome = yield* request(FLEETLOCK_HOST, FLEETLOCK_HOST, { path, body, headers }, 1_000)
  return outcome as Outcome<{ readonly status: number; readonly body: string }>
}

/** How the server answered before, during and after a fault. */
function answered(how: LockServerFault, platform = reference): readonly string[] {
  const said: string[] = []
  function* ask(): Program<void> {
    const ms = yield* timeFleetLock(1_000)
    said.push(ms === undefined ? 'never' : ms <= 10 ? 'at once' : ms >= 500 ? 'late' : `after ${ms} ms`)
  }
  function* conductor(): Program<void> {
    yield* ask()
    const id = yield* impairFleetLock(how)
    yield* ask()
    yield* mend(id)
    yield* ask()
  }
  run(conductor(), undefined, { topology: { machines }, platform })
  return said
}

test.each([
  ['down', 'never'],
  ['hung', 'never'],
  ['slow', 'late'],
] as const)('%s: it answers %s, until that is mended', (how, during) => {
  expect(answered(how)).toEqual(['at once', during, 'at once'])
})

test("the probe is none of the platform's business", () => {
  const paths: string[] = []
  const slow: Platform = {
    ...reference,
    *answerFleetLock(request, config) {
      paths.push(request.path)
      yield* sleep(2_000)
      return yield* reference.answerFleetLock(request, config)
    },
  }
  expect(answered('down', slow)).toEqual(['at once', 'never', 'at once'])
  expect(paths.filter((path) => !path.startsWith('/v1/'))).toEqual([])
})

test('what it was killed in the middle of is not done, and it begins anew, with a source of its own', () => {
  function* conductor(): Program<void> {
    yield* sleep(5_000) // the store serves
    yield* mend(yield* impairFleetLock('down'))
    const client = { id: 'm1', group: 'app', post, backoffMs: 1, backoffMaxMs: 1, freshMs: 1, serverTimeoutMs: 1 }
    expect(yield* askOnce(client, 'pre-reboot')).toEqual({ kind: 'granted' })
  }
  const { events } = run(conductor(), undefined, { topology: { machines } })
  expect(events.find(({ kind }) => kind === 'lock.attempt')).toMatchObject({ source: 'fleetlock.2', by: 'm1' })
})
