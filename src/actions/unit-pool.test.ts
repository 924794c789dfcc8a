import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { parseUnitFile } from '../fleet/unit-file/parse.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { ownUnits, SAMPLE_UNITS } from './unit-pool.ts'

const WEB = {
  name: 'web@.service',
  text: '[Service]\nExecStart=/usr/bin/app\n\n[X-Fleet]\nMachineMetadata=rack=%i\nMachineMetadata=region=eu\n',
}
const LOGS = { name: 'logs.service', text: '[Service]\nExecStart=/usr/bin/app\n\n[X-Fleet]\nGlobal=true' }
const topology = { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) }

const drawn = <T>(arbitrary: fc.Arbitrary<T>) => fc.sample(arbitrary, { seed: 1, numRuns: 300 })

test('somebody’s units are drawn with their texts, and instances in place of a template', () => {
  const { unit, everywhere } = ownUnits([WEB, LOGS]).in(topology)
  const units = drawn(unit)
  const names = [1, 2, 3, 4].map((instance) => `web@${instance}.service`)
  expect([...new Set(units.map(({ name }) => name))].toSorted()).toEqual(['logs.service', ...names])
  const whole = units.filter(({ text }) => text === WEB.text || text === LOGS.text)
  expect(whole.length).toBeGreaterThan(200)
  expect(everywhere).toEqual(LOGS)
})

test('another file of the same name sets the same, and is not the same', () => {
  for (const [before, after] of drawn(ownUnits([WEB, LOGS]).in(topology).changed)) {
    expect(after.name).toBe(before.name)
    const options = parseUnitFile(before.text)
    expect(parseUnitFile(after.text).slice(0, options.length)).toEqual(options)
    expect(after.text).not.toBe(before.text)
  }
})

test('conflicting units are two, where there are two', () => {
  const { conflicting } = ownUnits([WEB]).in(topology)
  for (const [one, other] of drawn(conflicting!)) expect(one.name).not.toBe(other.name)
  expect(ownUnits([LOGS]).in(topology).conflicting).toBeUndefined()
})

test('what they ask of metadata is known', () =>
  expect(ownUnits([WEB, LOGS]).metadata).toEqual(
    new Map([
      ['rack', ['1', '2', '3']],
      ['region', ['eu']],
    ]),
  ))

test('a unit that another one has started comes with that one', () => {
  const app = { name: 'app.service', text: '[Unit]\nRequires=db.service\n\n[Service]\nExecStart=/usr/bin/app\n' }
  const db = { name: 'db.service', text: '[Service]\nExecStart=/usr/bin/db\n' }
  expect(new Set(drawn(ownUnits([app, LOGS, db]).in(topology).needing!))).toEqual(new Set([[db, app]]))
  expect(ownUnits([LOGS, db]).in(topology).needing).toBeUndefined()
})

test('a unit comes with all that must be on its machine, also by way of others', () => {
  const beside = (name: string, ...peers: readonly string[]) => ({
    name: `${name}.service`,
    text: `[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\n${peers.map((peer) => `MachineOf=${peer}.service\n`).join('')}`,
  })
  const podsOf = (...units: Parameters<typeof ownUnits>[0]) => {
    const { pod } = ownUnits(units).in(topology)
    return pod && new Set(drawn(pod).map((some) => some.map(({ name }) => name[0]).join('')))
  }
  expect(podsOf(beside('a'), beside('b', 'a'), beside('c', 'b', 'missing'), LOGS)).toEqual(new Set(['ab', 'abc']))
  expect(podsOf(beside('a', 'b'), beside('b', 'a'))).toEqual(new Set(['ab', 'ba']))
  expect(podsOf(beside('a'), LOGS)).toBeUndefined()
})

test('of the samples, a unit that another one needs is slow to start, or is not', () => {
  const needed = drawn(SAMPLE_UNITS.in(topology).needing!).map(([{ text }]) => text.includes('sleep 3'))
  expect(new Set(needed)).toEqual(new Set([true, false]))
})
