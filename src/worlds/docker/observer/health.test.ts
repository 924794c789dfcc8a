import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import type { StoreFact } from '../../../history/event.ts'
import { HealthWatch } from './health.ts'
import type { Status } from './leader.ts'

const SERVES: Status = { id: '1', leader: '1', term: 2 }
const SEEN = ['store.member', 'store.quorum', 'store.leader']

// No time passes, so no poll comes by itself.
beforeEach(() => void jest.useFakeTimers({ doNotFake: ['setImmediate'] }))
afterEach(() => void jest.useRealTimers())

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** One member, whose every answer the test gives. */
function bench() {
  const asked: PromiseWithResolvers<Status>[] = []
  const said: StoreFact['kind'][] = []
  const ask = (signal: AbortSignal): Promise<Status> => {
    const answer = Promise.withResolvers<Status>()
    signal.addEventListener('abort', () => answer.reject(signal.reason))
    asked.push(answer)
    return answer.promise
  }
  const member = { machine: 'm0', line: { ask, hangUp: () => {} }, expected: () => 'runs' as const }
  const watch = new HealthWatch([member], ({ kind }) => said.push(kind))
  const saidWhenLooked = (): Promise<readonly string[]> => watch.looked.then(() => [...said])
  return { watch, asked, saidWhenLooked, [Symbol.asyncDispose]: () => watch[Symbol.asyncDispose]() }
}

test('a member that began to serve between two polls is seen when its boot is good', async () => {
  await using it = bench()
  it.asked[0]?.reject(new Error('it starts'))
  await turn()
  it.watch.bootIsGood('m0')
  const said = it.saidWhenLooked()
  await turn()
  it.asked[1]?.resolve(SERVES)
  expect(await said).toEqual(SEEN)
})

test('a poll that began before the boot was good does not count as the look', async () => {
  await using it = bench()
  it.watch.bootIsGood('m0')
  const said = it.saidWhenLooked()
  it.asked[0]?.reject(new Error('it starts'))
  await turn()
  it.asked[1]?.resolve(SERVES)
  expect(await said).toEqual(SEEN)
})

test.each(['m0', 'worker'])('nobody waits for %s, whose member is seen to serve or who has none', async (machine) => {
  await using it = bench()
  it.asked[0]?.resolve(SERVES)
  await turn()
  it.watch.bootIsGood(machine)
  expect(await it.saidWhenLooked()).toEqual(SEEN)
  await turn()
  expect(it.asked).toHaveLength(1)
})

test('a member that does not serve holds nobody up for longer than one look', async () => {
  await using it = bench()
  it.watch.bootIsGood('m0')
  const said = it.saidWhenLooked()
  it.asked[0]?.reject(new Error('it starts'))
  await turn()
  it.asked[1]?.reject(new Error('it starts'))
  expect(await said).toEqual([])
})

test('the end of the run ends the wait', async () => {
  const it = bench()
  it.watch.bootIsGood('m0')
  await it[Symbol.asyncDispose]()
  expect(await it.saidWhenLooked()).toEqual([])
})
