import { expect, test } from '@jest/globals'
import { plainConf } from './plain-conf.ts'

test('a plain file says what it says', () => {
  expect(plainConf('  # off\n \nREBOOT_STRATEGY=off\n')).toMatchObject({ strategy: 'off' })
})

test.each([
  ['a byte order mark', '\uFEFFREBOOT_STRATEGY=off\n'],
  ['a space from a web page', '\u00A0REBOOT_STRATEGY=off\n'],
  ['a space before a key', ' GROUP=beta\n'],
  ['a space after a value', 'GROUP=beta \n'],
  ['more than a machine reads', `${'#'.repeat(65_536)}\nGROUP=beta\n`],
  ['the line ends of Windows', 'REBOOT_STRATEGY=off\r\n'],
])('of one with %s nobody can say', (_, text) => expect(plainConf(text)).toBeUndefined())
