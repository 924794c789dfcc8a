import { expect, test } from '@jest/globals'
import { fail } from '../../runtime/operation.ts'
import { ClaimingService, claimStore } from './application.ts'
import { UpdateBench } from './fixture.ts'
import { openUpdateService } from './service.ts'

const ID = '5b810680-e36a-4879-b98a-4f989e80b899'

test('a store is of the application that came first, however that is written', () => {
  const bench = new UpdateBench()
  bench.offer(1) // as servers left it that did not say
  for (const app of [`{${ID}},shop`, ID.toUpperCase(), 'Shop'])
    expect(bench.run(claimStore(app))).toEqual({ kind: 'ours' })
  expect(bench.run(claimStore('blog'))).toEqual({ kind: 'taken', by: `{${ID}},shop` })
  expect(bench.run(claimStore('shop'))).toEqual({ kind: 'ours' })
})

function claiming(appId: string) {
  const seen = { opened: 0 }
  const service = new ClaimingService(appId, () => {
    seen.opened++
    return openUpdateService({ appId, codebase: 'http://127.0.0.1:1/', name: 'test', startsAt: 0 })
  })
  return { service, seen }
}

test('a server that goes on claiming its store writes once, and keeps what it has cached', () => {
  const [bench, { service, seen }] = [new UpdateBench(), claiming('shop')]
  for (let round = 0; round < 3; round++) expect(bench.run(service.claim())).toEqual({ kind: 'ours' })
  expect([seen.opened, bench.store.requests.filter(({ kind }) => kind === 'txn').length]).toEqual([1, 1])
})

test('it begins anew after an outage, in which the store may have been restored', () => {
  const [bench, { service, seen }] = [new UpdateBench(), claiming('shop')]
  bench.run(service.claim())
  bench.store.before = () => fail('unreachable')
  expect(bench.run(service.claim())).toEqual({ kind: 'unsure', why: 'unreachable' })
  bench.store.before = () => undefined
  expect([bench.run(service.claim()), seen.opened]).toEqual([{ kind: 'ours' }, 2])
})

test('so it does on a store that was wiped, which it claims again unless another has', () => {
  const [bench, wiped, taken, { service, seen }] = [
    new UpdateBench(),
    new UpdateBench(),
    new UpdateBench(),
    claiming('shop'),
  ]
  bench.offer(1)
  bench.run(service.claim())
  expect([wiped.run(service.claim()), seen.opened]).toEqual([{ kind: 'ours' }, 2])
  expect(wiped.run(claimStore('blog'))).toEqual({ kind: 'taken', by: 'shop' })
  taken.run(claimStore('blog'))
  expect(taken.run(service.claim())).toEqual({ kind: 'taken', by: 'blog' })
})
