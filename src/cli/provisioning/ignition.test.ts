// Configs that are sound as YAML, and that Ignition does not take so.

import { expect, test } from '@jest/globals'
import { checkConfigCommand } from '../commands/check-config.ts'
import { configuredBy } from '../commands/init-config.ts'
import { folderForTests, heardOn } from '../files-fixture.ts'

const { saved } = folderForTests('ignition')

const checked = (text: string) =>
  heardOn(process.stdout, () => checkConfigCommand([saved('node.ign', text)], { format: 'terminal' }))

const config = (ignition: object, contents: object = { source: 'data:,GROUP%3Dbeta%0A' }): string =>
  JSON.stringify({ ignition, storage: { files: [{ path: '/etc/flatcar/update.conf', contents }] } }, undefined, 1)
const SOUND = config({ version: '3.3.0' })

test.each(['2.3.0', '3.3.0', '3.6.0-experimental'])('version %s is read', async (version) =>
  expect((await checked(config({ version }))).exit).toBe(0),
)

test.each([
  ['a comma too many', SOUND.replace('"3.3.0"', '"3.3.0",'), 'it is not JSON'],
  ['single quotes', SOUND.replace('"3.3.0"', "'3.3.0'"), 'it is not JSON'],
  ['a byte-order mark', `\uFEFF${SOUND}`, 'byte-order mark'],
  ["Butane's version", config({ version: '1.0.0' }), 'ignition.version is "1.0.0"'],
  ['half a version', config({ version: '3.3' }), 'ignition.version is "3.3"'],
  ['no version', config({}), 'ignition.version is missing'],
])('with %s no machine boots, and a cluster is made of it only with a warning', async (_, text, why) => {
  await expect(checked(text)).rejects.toThrow(why)
  const { says } = await heardOn(process.stderr, () => configuredBy([saved('node.ign', text)], false))
  expect(says).toContain(why)
})

test("Butane's inline gives an empty file", async () =>
  expect(await checked(config({ version: '3.3.0' }, { inline: 'GROUP=beta\n' }))).toEqual({
    exit: 1,
    says: expect.stringMatching(/✘ .*"inline", which only Butane knows/s),
  }))

test('one that only takes in another says that this was not read', async () => {
  const text = JSON.stringify({ ignition: { version: '3.3.0', config: { merge: [{ source: 'data:,%7B%7D' }] } } })
  await expect(checked(text)).rejects.toThrow('not read: ignition.config.merge takes in another config')
})
