// The lock where etcd has two stores that could each hold it. What matters: never a holder in both.

import { describe, expect, test } from '@jest/globals'
import type { Port } from '../runtime/host.ts'
import { fail, unknown } from '../runtime/operation.ts'
import { FAILURES } from '../store/contract.ts'
import { StoreBench, StoreDouble } from '../store/store-fixture.ts'
import { bothStores, NO_V2_STORE } from './both-stores.ts'
import { type CtlAnswer, ctlLock, ctlSetMax, ctlStatus, ctlUnlock } from './ctl.ts'
import { airlockKey, SHUT } from './fleetlock/airlock-document.ts'
import { type FleetLockOperation, requestOf } from './fleetlock/protocol.ts'
import { answer } from './fleetlock/server.ts'
import { decode, encode, semaphoreKey } from './semaphore.ts'
import type { StoreName } from './which-store.ts'

const KEY = semaphoreKey('')
/** What locksmith writes wherever it finds nothing. */
const ITS_FRESH = '{"semaphore":1,"max":1,"holders":null}'
const REFUSED = { kind: 'failed', error: expect.stringContaining('neither sees the holders of the other') }
const DONE = { kind: 'done', lines: [] }

class Stores extends StoreDouble {
  readonly v2 = new StoreDouble()
  readonly v3 = new StoreDouble()
  both: Port = () => {}
  override readonly port: Port = (envelope, reply) => this.both(envelope, reply)
}

class Bench extends StoreBench<Stores> {
  /** The groups of which it was told that v2 is closed now. */
  readonly closed: string[] = []

  constructor(documents: Partial<Record<StoreName, string>> = {}) {
    super(new Stores())
    const { v2, v3 } = this.store
    this.store.both = bothStores(this.runner.kernel, { v2: v2.port, v3: v3.port }, (group) => this.closed.push(group))
    for (const name of ['v2', 'v3'] as const) this.put(name, documents[name])
  }

  put(name: StoreName, value: string | undefined): void {
    if (value !== undefined) this.store[name].mvcc.apply({ kind: 'put', key: KEY, value })
  }

  /** Undefined: there is no document. */
  semaphore(name: StoreName) {
    const value = this.store[name].mvcc.get(KEY)?.value
    return value === undefined ? undefined : decode(value)
  }

  holders = (): readonly string[] => [
    ...(this.semaphore('v2')?.holders ?? []),
    ...(this.semaphore('v3')?.holders ?? []),
  ]

  /** As somebody does who knows this store alone. */
  alone(name: StoreName, program: Parameters<Bench['run']>[0]): CtlAnswer {
    const alone = new StoreBench(this.store[name])
    return alone.run(program) as CtlAnswer
  }
}

const held = (...holders: string[]): string => encode({ free: 1 - holders.length, max: 1, holders })
const CLOSED = encode({ free: 0, max: 0, holders: [] })

describe('the lock is found', () => {
  test.each([
    ['nowhere', {}, 'v3'],
    ['in v2', { v2: ITS_FRESH }, 'v2'],
    ['in v3', { v3: ITS_FRESH }, 'v3'],
    ['in v2, closed in v3', { v2: ITS_FRESH, v3: CLOSED }, 'v2'],
    ['in v3, closed in v2', { v2: CLOSED, v3: ITS_FRESH }, 'v3'],
  ] as const)('%s: a slot is taken there, and the other store has none to give', (_, documents, store) => {
    const bench = new Bench(documents)
    expect(bench.run(ctlLock('', 'a'))).toEqual(DONE)
    expect(bench.semaphore(store)).toEqual({ free: 0, max: 1, holders: ['a'] })
    const other = store === 'v2' ? 'v3' : 'v2'
    expect(bench.alone(other, ctlLock('', 'b'))).toEqual({ kind: 'failed', error: 'Error locking: semaphore is at 0' })
    expect(bench.run(ctlStatus(''))).toEqual({ kind: 'done', lines: ['Available: 0', 'Max: 1', '', 'MACHINE ID', 'a'] })
    expect(bench.run(ctlUnlock('', 'a'))).toEqual(DONE)
    expect(bench.holders()).toEqual([])
  })

  test('after an operator has closed it, and it opens again where it was', () => {
    const bench = new Bench({ v2: ITS_FRESH })
    bench.run(ctlSetMax('', 0))
    expect(bench.run(ctlLock('', 'a'))).toMatchObject({ kind: 'failed' })
    expect(bench.run(ctlSetMax('', 2))).toEqual({ kind: 'done', lines: ['Old-Max: 0', 'Max: 2'] })
    expect(bench.semaphore('v2')?.max).toBe(2)
  })

  test('closed by who knows one store alone: it is not opened in the other', () => {
    const bench = new Bench({ v3: CLOSED })
    expect(bench.run(ctlLock('', 'a'))).toEqual({ kind: 'failed', error: 'Error locking: semaphore is at 0' })
    expect(bench.holders()).toEqual([])
  })

  test('by reading, which writes nothing', () => {
    const bench = new Bench()
    expect(bench.run(ctlStatus(''))).toEqual({ kind: 'done', lines: ['Available: 1', 'Max: 1'] })
    expect([bench.semaphore('v2'), bench.semaphore('v3')]).toEqual([undefined, undefined])
  })
})

describe("that Flatcar's locksmith is shut out", () => {
  test.each([
    ['told once for a new lock', {}, ['']],
    ['told once for a lock that v3 alone had', { v3: ITS_FRESH }, ['']],
    ['not told where the lock is in v2', { v2: ITS_FRESH }, []],
    ['not told where an operator has closed v2', { v2: CLOSED, v3: ITS_FRESH }, []],
  ])('is %s', (_, documents, told) => {
    const bench = new Bench(documents)
    bench.run(ctlStatus(''))
    expect(bench.closed).toEqual([])
    for (const program of [ctlSetMax('', 2), ctlLock('', 'a')]) bench.run(program)
    expect(bench.closed).toEqual(told)
  })
})

describe('two locks of one name', () => {
  test.each([
    ['fresh', ITS_FRESH, ITS_FRESH],
    ['held in one', held('a'), ITS_FRESH],
    ['held in both', held('a'), held('b')],
    ['closed while somebody holds a slot', ITS_FRESH, encode({ free: -1, max: 0, holders: ['b'] })],
    ['damaged', ITS_FRESH, '{'],
  ])('%s: nothing is granted, freed or shown', (_, v2, v3) => {
    const bench = new Bench({ v2, v3 })
    for (const program of [ctlLock('', 'c'), ctlUnlock('', 'a'), ctlSetMax('', 2), ctlStatus('')]) {
      expect(bench.run(program)).toEqual(REFUSED)
    }
    expect([bench.store.v2, bench.store.v3].map(({ mvcc }) => mvcc.get(KEY)?.value)).toEqual([v2, v3])
  })

  test('become one by what the refusal says', () => {
    const bench = new Bench({ v2: held('a'), v3: held('b') })
    expect(bench.run(ctlLock('', 'c'))).toMatchObject({
      error: expect.stringMatching(/v2 .*held by a\).* v3 .*held by b\)/),
    })
    bench.alone('v3', ctlUnlock('', 'b'))
    bench.alone('v3', ctlSetMax('', 0))
    expect(bench.run(ctlUnlock('', 'a'))).toEqual(DONE)
    expect(bench.run(ctlLock('', 'c'))).toEqual(DONE)
    expect(bench.semaphore('v2')?.holders).toEqual(['c'])
  })

  test('both closed: an operator says which to open', () => {
    const bench = new Bench({ v2: CLOSED, v3: CLOSED })
    expect(bench.run(ctlSetMax('', 1))).toMatchObject({ error: expect.stringContaining('open one of them') })
    bench.alone('v2', ctlSetMax('', 1))
    expect(bench.run(ctlLock('', 'a'))).toEqual(DONE)
  })
})

describe('locksmith, which comes in between', () => {
  const moments = [0, 1, 2, 3, 4, 5, 6]
  test.each([[{}], [{ v2: ITS_FRESH }], [{ v3: ITS_FRESH }], [{ v2: CLOSED, v3: ITS_FRESH }]])(
    'makes no second holder, whenever it comes: %j',
    (documents) => {
      const winners = moments.map((moment) => {
        const bench = new Bench(documents)
        let asked = 0
        const locksmith = (): undefined => {
          if (asked++ !== moment) return
          if (bench.semaphore('v2') === undefined) bench.put('v2', ITS_FRESH)
          if (bench.semaphore('v2')?.free === 1) bench.put('v2', held('theirs'))
        }
        bench.store.v2.before = bench.store.v3.before = locksmith
        bench.run(ctlLock('', 'ours'))
        return bench.holders().join()
      })
      expect(new Set([...winners, 'ours', 'theirs'])).toEqual(new Set(['ours', 'theirs']))
      expect(winners.at(-1)).toBe('ours') // it came too late
    },
  )
})

describe('a v2 store', () => {
  test('that is not served is not missed', () => {
    const bench = new Bench()
    bench.store.v2.before = () => fail(NO_V2_STORE)
    expect(bench.run(ctlLock('', 'a'))).toEqual(DONE)
    expect(bench.store.v2.mvcc.revision).toBe(new StoreDouble().mvcc.revision)
  })

  test.each([
    [FAILURES.forbidden, fail(FAILURES.forbidden)],
    ['no answer in time', unknown('no answer in time')],
  ])('that says nothing of the lock may have it: %s', (reason, outcome) => {
    const bench = new Bench({ v3: ITS_FRESH })
    bench.store.v2.before = () => outcome
    expect(bench.run(ctlLock('', 'a'))).toEqual({
      kind: 'failed',
      error: `Error locking: cannot tell whether etcd's v2 store has the lock (${reason}): say --store v3 if not`,
    })
    expect(bench.holders()).toEqual([])
  })

  test('that cannot be closed leaves the lock as it is', () => {
    const bench = new Bench({ v3: ITS_FRESH })
    bench.store.v2.before = ({ kind }) => (kind === 'txn' ? fail(FAILURES.forbidden) : undefined)
    expect(bench.run(ctlLock('', 'a'))).toMatchObject({
      error: expect.stringContaining("in etcd's v2 store (permission denied): say --store v3"),
    })
    expect(bench.holders()).toEqual([])
  })
})

test('what is not the lock is read in v3 alone', () => {
  const bench = new Bench()
  const asked = { request: { kind: 'range', key: 'else' }, options: {} }
  bench.store.both(asked, { answer: () => {}, open: true })
  expect([bench.store.v2.requests.length, bench.store.v3.requests.length]).toEqual([0, 1])
})

describe('a FleetLock server, where there may be an airlock too,', () => {
  const group = { name: 'default', slots: 1 }
  const ask = (operation: FleetLockOperation, id: string) => {
    const { path, headers, body } = requestOf(operation, id, group.name)
    return { method: 'POST', path, header: headers['fleet-lock-protocol'], body }
  }
  const key = semaphoreKey(group.name)

  test('grants from the v2 store, and airlock is out', () => {
    const bench = new Bench()
    bench.store.v2.mvcc.apply({ kind: 'put', key, value: held() })
    const serve = (operation: FleetLockOperation, id: string) =>
      bench.run(answer(ask(operation, id), { groups: [group], airlock: 'refuse' }))
    expect([serve('pre-reboot', 'a').status, serve('pre-reboot', 'b').status]).toEqual([200, 500])
    expect(decode(bench.store.v2.mvcc.get(key)?.value ?? '').holders).toEqual(['a'])
    expect(bench.store.v3.mvcc.get(airlockKey(group.name))?.value).toBe(SHUT)
    expect([serve('steady-state', 'a').status, serve('pre-reboot', 'b').status]).toEqual([200, 200])
  })

  test('takes nothing over from airlock into the v2 store', () => {
    const bench = new Bench()
    bench.store.v2.mvcc.apply({ kind: 'put', key, value: held() })
    const theirs = '{"total_slots":1,"holders":["a"]}'
    bench.store.v3.mvcc.apply({ kind: 'put', key: airlockKey(group.name), value: theirs })
    const refused = bench.run(answer(ask('pre-reboot', 'b'), { groups: [group], airlock: 'take-over' }))
    expect(refused).toMatchObject({ status: 500, body: { value: expect.stringContaining('say --store v3') } })
    expect(bench.store.v3.mvcc.get(airlockKey(group.name))?.value).toBe(theirs)
  })
})
