import { expect, test } from '@jest/globals'
import type { MachineFact } from '../history/event.ts'
import { WIRE_PORT } from '../runtime/wire.ts'
import { STORE_PORT } from '../store/contract.ts'
import { countingPorts } from './repeated-calls.ts'

type Made = readonly [port: string, request: unknown]

const read = (key: string): Made => [STORE_PORT, { request: { kind: 'range', key }, options: {} }]
const WATCH: Made = [STORE_PORT, { request: { kind: 'watch', key: 'a' }, options: {} }]
const RESPONSE: Made = [WIRE_PORT, { kind: 'respond', token: 1, body: null }]

/** What is told of 200 rounds of these calls, each so long after the one before. */
function toldOf(everyMs: number, round: (index: number) => readonly Made[]): readonly MachineFact[] {
  const told: MachineFact[] = []
  let [time, arrived, made] = [0, 0, 0]
  const port = (): void => {
    arrived++
  }
  const witness = { now: () => time, record: (fact: MachineFact) => void told.push(fact) }
  const ports = countingPorts('m0', { [STORE_PORT]: port, [WIRE_PORT]: port }, witness)
  for (let index = 0; index < 200; index++, time += everyMs) {
    for (const [name, request] of round(index)) {
      made++
      ports[name]!(request, { open: true, answer: () => undefined })
    }
  }
  expect(arrived).toBe(made)
  return told
}

test('a loop without a pause is told of, with its commonest call', () => {
  const repeated = { kind: 'call.repeated', machine: 'm0', call: 'range of a', times: 128, withinMs: 254 }
  expect(toldOf(2, () => [read('a')])).toEqual([repeated])
  expect(toldOf(4, () => [WATCH, read('b')])[0]).toMatchObject({ call: 'watch of a', times: 64 })
})

test.each<[string, number, (index: number) => readonly Made[]]>([
  ['with a pause', 40, () => [read('a')]],
  ['that are all different', 1, (index) => [read(`key-${index}`)]],
  ['for somebody who asks', 1, () => [read('a'), RESPONSE]],
])('calls %s are not', (_, everyMs, round) => expect(toldOf(everyMs, round)).toEqual([]))
