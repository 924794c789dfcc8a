import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { folderForTests, heardOn } from './files-fixture.ts'
import { readSchedule } from './files.ts'
import { readUnits } from './units-folder.ts'

const { folder, saved } = folderForTests('schedule-files')

const warningsOf = async (act: () => unknown): Promise<string> => (await heardOn(process.stderr, act)).says

function toldOf(...some: readonly object[]): Promise<string> {
  const steps = some.map((step) => ({ when: { at: 0 }, machine: 'etcd-1', ...step }))
  const groups = { etcd: { machines: 3, units: {} } }
  const file = saved('s.json', JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps }))
  return warningsOf(() => readSchedule(file))
}

test.each(['@units', '@units/web@.service'])('drop-ins beside %s are told of once, as for --units', async (file) => {
  saved('units/web@.service', '[Service]\nExecStart=/usr/bin/web\n')
  for (const name of ['web@.service.d/10.conf', 'web@2.service.d/10.conf']) saved(`units/${name}`, '[Service]\n')
  const told = await toldOf(...['web@1.service', 'web@2.service'].map((unit) => ({ do: 'start-unit', unit, file })))
  expect(told.match(/fleet takes no drop-ins/g)).toHaveLength(2)
  expect(told).toBe(await warningsOf(() => readUnits(join(folder, 'units'))))
})

const configuring = (text: string): Promise<string> => toldOf({ do: 'configure', text: `@${saved('a.conf', text)}` })

test('a file to configure a machine with that has nothing for its daemons is told of', async () => {
  expect(await configuring('metadata="role=web"\n')).toMatch(/^mind .*steps\[0\]\.text: .*a\.conf .*set-metadata/)
  expect(await configuring('NAME=Flatcar\n')).toMatch(/^mind .*a\.conf sets nothing that/)
})

test.each(['', '# as delivered\n', 'GROUP=beta\nmetadata=a=b\n', '[updates]\nenabled = false\n'])(
  'and %j is not',
  async (text) => expect(await configuring(text)).toBe(''),
)
