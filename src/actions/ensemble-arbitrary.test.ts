import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { readUnit } from '../fleet/read-unit.ts'
import { HABITS } from './as-written.ts'
import { ensemble } from './ensemble-arbitrary.ts'
import { everyUnit } from './units-arbitrary.ts'

const drawn = fc.sample(ensemble(['m0', 'm1']), { seed: 1, numRuns: 500 })
const ensembles = drawn.map((units) => units.map(({ name, text }) => readUnit(name, text)))

test('peers are others of the same ensemble', () => {
  for (const units of ensembles) {
    for (const unit of units) {
      const others = units.flatMap(({ name }) => (name === unit.name ? [] : [name]))
      expect(others).toEqual(expect.arrayContaining([...unit.requirements.peers]))
    }
  }
})

test('some have several units with peers and no circle among them, so that all can run', () => {
  const isBuiltUp = (units: (typeof ensembles)[number]) =>
    units.every(({ requirements }, index) =>
      requirements.peers.every((peer) => units.slice(0, index).some(({ name }) => name === peer)),
    )
  const tied = ensembles.filter((units) => units.filter(({ requirements }) => requirements.peers.length > 0).length > 1)
  expect(tied.filter(isBuiltUp).length).toBeGreaterThan(25)
})

test('what few units of the list have comes about: two peers, a global peer, two keys of metadata', () => {
  const isGlobal = (units: (typeof ensembles)[number], peer: string) =>
    units.some(({ name, requirements }) => name === peer && requirements.global)
  const each = ensembles.flatMap((units) => units.map(({ requirements }) => ({ units, ...requirements })))
  expect(each.filter(({ peers }) => peers.length > 1).length).toBeGreaterThan(20)
  expect(each.filter(({ units, peers }) => peers.some((peer) => isGlobal(units, peer))).length).toBeGreaterThan(20)
  expect(each.filter(({ metadata }) => metadata.size > 1).length).toBeGreaterThan(20)
})

test.each(HABITS.map((write, index) => [index, write] as const))(
  'habit %i changes files, and not what they ask for',
  (_, write) => {
    const units = [...drawn.flat(), ...everyUnit([])]
    const changed = units.filter(({ name, text }) => write(text, name) !== text)
    expect(changed).not.toEqual([])
    for (const { name, text } of changed) {
      expect(readUnit(name, write(text, name)).requirements).toEqual(readUnit(name, text).requirements)
    }
  },
)

test('some wait for another one that is slow to start', () => {
  const waits = (units: (typeof drawn)[number]) =>
    units.some(
      (slow) => slow.text.includes('ExecStartPre=') && units.some(({ text }) => text.includes(`After=${slow.name}`)),
    )
  expect(drawn.filter(waits).length).toBeGreaterThan(20)
})
