import { expect, test } from '@jest/globals'
import { settling, welcome } from './up-words.ts'

const said = (machine: object, more = {}): string =>
  [...welcome('http://127.0.0.1:4915', { machines: [{ id: 'm0', ...machine }], ...more })].join('\n')

test('the welcome names only the paths that this cluster serves', () => {
  expect(said({ fleet: 'http://f' })).toContain('/app, /app/PORT, /fleet/v1)')
  expect(said({}, { updates: 'http://u' })).toContain('(the update server: /admin)')
  expect(said({})).not.toMatch(/\/app|fleet|\/admin/)
})

test('it says, below the address of the cluster, that what goes to the others is not noted', () => {
  expect(said({}, { updates: 'http://u' })).toMatch(/all of it .*\n +Only what goes through this last address is noted/)
})

test('the end says how long it may take, and why', () => {
  expect(settling(120_000)).toMatch(/at most 2 min: a machine that waits for the lock or its window/)
})
