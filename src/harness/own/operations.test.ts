import { expect, test } from '@jest/globals'
import * as seatrial from '../../index.ts'
import * as world from '../../worlds/world.ts'

type Name = keyof typeof world & keyof typeof seatrial
const call = (from: object, name: string, given: readonly unknown[]): unknown =>
  Reflect.apply(Reflect.get(from, name) as () => unknown, undefined, given)

test.each<[Name, readonly unknown[], string]>([
  ['cut', ['m0', 'm1', 'Both'], 'cut: direction is "Both", expected one of "both", "answers"'],
  ['cut', ['m0', 'm1'], 'cut: direction is undefined'],
  ['setClock', ['m0'], 'setClock: skewMs is undefined'],
  ['setClock', ['m0', '5000'], 'setClock: skewMs is "5000"'],
  ['mend', [[1, 2]], 'mend: id is a list'],
  ['mend', ['m0'], 'mend: id is "m0"'],
  ['cutPeers', ['m0'], 'cutPeers: peer is undefined'],
])('%s%j is refused', (name, given, says) => expect(() => call(seatrial, name, given)).toThrow(says))

const SOUND: Partial<Record<string, readonly unknown[]>> = {
  cut: ['m0', 'm1', 'answers'],
  mend: [1],
  setClock: ['m0', -5_000],
  awaitEvent: [() => true],
}

test.each(Object.keys(world).filter((name) => name in seatrial))('%s takes what is right, and no other', (name) => {
  const given = SOUND[name] ?? ['m0', 'm1']
  expect(call(seatrial, name, given)).toEqual(call(world, name, given))
  expect(() => call(seatrial, name, given.with(0, { id: 'm0' }))).toThrow(new RegExp(`^${name}: \\w+ is \\{ id \\}`))
})
