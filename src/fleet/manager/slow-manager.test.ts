import { expect, test } from '@jest/globals'
import { checkedManager } from './checked-manager.ts'
import { A, FOREVER, ManagerBench } from './manager-fixture.ts'
import { slowManager } from './slow-manager.ts'

function loading() {
  const bench = new ManagerBench()
  const answers: unknown[] = []
  const end = bench.begin(
    (function* () {
      answers.push(yield* slowManager(checkedManager(bench.manager), 10).load(A, FOREVER))
    })(),
  )
  const after = (ms: number) => {
    bench.pass(ms)
    return [bench.unit(A) !== undefined, answers.length]
  }
  return { after, end }
}

test('an order is carried out when it has arrived, and answered as much later', () => {
  expect([9, 1, 9, 1].map(loading().after)).toEqual([
    [false, 0],
    [true, 0],
    [true, 0],
    [true, 1],
  ])
})

test.each([
  [9, false],
  [10, true],
])('an agent that ends after %d ms has had its order carried out: %s', (ms, isDone) => {
  const { after, end } = loading()
  after(ms)
  end()
  expect(after(100)).toEqual([isDone, 0])
})
