import { expect, test } from '@jest/globals'
import { unusedApps } from './unused-apps.ts'

const unused = (key: string, command: string, name = 'web@1.service'): readonly string[] =>
  unusedApps({ [key]: {} }, [{ name, text: `[Service]\nEnvironment=TAG=1.2\nExecStart=${command}\n` }])

test.each([
  ['web@1.service', '/bin/x'],
  ['web@.service', '/bin/x'],
  ['/opt/shop', '-/opt/shop --port 80'],
  ['/opt/shop', '/bin/sh -c "cd /; exec /opt/shop;"'],
  ['/opt/my shop', '"/opt/my shop"'],
  ['example/shop', 'docker run example/shop:1.2'],
  ['example/shop:latest', 'docker run example/shop'],
  ['hub:5000/shop', 'docker run hub:5000/shop@sha256:abc'],
  ['example/shop:1.2', 'docker run example/shop:${TAG}'],
  ['example/web', 'docker run example/%p:$TAG'],
])('%s can mean %s', (key, command) => expect(unused(key, command)).toEqual([]))

test.each([
  ['web@2.service', '/bin/x'],
  ['web.service', '/bin/x'],
  ['shop', '/opt/shop'],
  ['example/sho', 'docker run example/shop'],
  ['example/shop:1.3', 'docker run example/shop:1.2'],
  ['example/shpo', 'docker run $FLAGS example/shop'],
])('%s cannot mean %s', (key, command) => expect(unused(key, command)).toEqual([key]))

test('a cluster without units may know of any', () => expect(unusedApps({ 'example/shop': {} }, [])).toEqual([]))
