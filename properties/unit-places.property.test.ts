// Whether people's units come to have a place, and what a run says where they have none or have lost it.

import { expect, test } from '@jest/globals'
import { APP, brought, CUT, order, said, start } from './units-said-fixture.ts'

const onSsd = (at: number, value: string | null) => ({
  when: { at },
  do: 'set-metadata',
  machine: 'app-1',
  key: 'disk',
  value,
})
const needsSsd = (...more: readonly string[]) =>
  start('web.service', APP, '[X-Fleet]', 'MachineMetadata=disk=ssd', ...more)
const GONE = { ...CUT, forMs: undefined }

test.each<[string, readonly object[]]>([
  ['its metadata', [needsSsd(), onSsd(200_000, null)]],
  ['its metadata soon', [needsSsd(), onSsd(60_000, null)]],
  ['the metadata of a global unit', [needsSsd('Global=true'), onSsd(200_000, null)]],
  ['its machine', [needsSsd(), GONE]],
])('the only unit is not well when it has lost %s', (_, steps) => {
  expect(said([onSsd(0, 'ssd'), ...steps], 2)).toMatch(
    /^web.service has no place in the end: no machine can take it \(.*metadata insufficient\)$/,
  )
})

test('one that has lost its place is excused while another runs, or when it is stopped', () => {
  const lost = [onSsd(0, 'ssd'), needsSsd(), onSsd(200_000, null)]
  expect(said([...lost, start('other.service', 'ExecStart=/usr/bin/sleep 99999')], 2)).toBe('holds')
  expect(said([...lost, order('stop-unit', 'web.service', 300_000)], 2)).toBe('holds')
})

test('of a global unit that no machine can take the reason is said', () => {
  expect(said([needsSsd('Global=true')])).toBe(
    'web.service has not run: no machine can take it (app-1: local Machine metadata insufficient)',
  )
})

test('an instance is made of the template that was submitted', () => {
  const template = brought('submit-unit', 'web@.service', ['[Service]', APP])
  expect(said([template, order('start-unit', 'web@1.service', 1_000)])).toBe('holds')
  expect(said([order('start-unit', 'web@1.service', 1_000)])).toMatch(/^web@1.service was not started: 409/)
})
