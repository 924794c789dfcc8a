import { expect, test } from '@jest/globals'
import { claimStore } from './application.ts'
import { UpdateBench } from './fixture.ts'

const ID = '5b810680-e36a-4879-b98a-4f989e80b899'

test('a store is of the application that came first, however that is written', () => {
  const bench = new UpdateBench()
  bench.offer(1) // as servers left it that did not say
  for (const app of [`{${ID}},shop`, ID.toUpperCase(), 'Shop'])
    expect(bench.run(claimStore(app))).toEqual({ kind: 'ours' })
  expect(bench.run(claimStore('blog'))).toEqual({ kind: 'taken', by: `{${ID}},shop` })
  expect(bench.run(claimStore('shop'))).toEqual({ kind: 'ours' })
})
