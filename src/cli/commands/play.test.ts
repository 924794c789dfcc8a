import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, expect, jest, test } from '@jest/globals'
import { playCommand } from './play.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-play-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** What a cluster is sent. This one refuses all, with the order as its reason. */
async function ordered(step: string, ...fields: readonly string[]): Promise<unknown> {
  await using cluster = createServer((asked, reply) => {
    void text(asked).then((error) => reply.setHeader('connection', 'close').end(JSON.stringify({ error })))
  }).listen(0, '127.0.0.1')
  await once(cluster, 'listening')
  const at = `http://127.0.0.1:${(cluster.address() as AddressInfo).port}`
  return await playCommand(step, fields, { at }).catch((error: Error): unknown => JSON.parse(error.message))
}

test.each<[string, object]>([
  ['set-metadata machine=1 key=2 value=true', { machine: '1', key: '2', value: 'true' }],
  ['set-metadata value=[a]', { value: '[a]' }],
  ['set-metadata value=null', { value: null }],
  ['set-max group=1 max=2', { group: '1', max: 2 }],
  ['publish version=1.10 channel=null', { version: '1.10', channel: 'null' }],
  ['set-policy track=7 policy={"updatesEnabled":false}', { track: '7', policy: { updatesEnabled: false } }],
  ['known-to-the-cluster forMs=3 on=true version=1.10', { forMs: 3, on: true, version: '1.10' }],
])('each field of %s is what its step takes there', async (typed, fields) => {
  const [step = '', ...rest] = typed.split(' ')
  expect(await ordered(step, ...rest)).toEqual({ do: step, ...fields })
})

test('so is what is in a file, which is text wherever that will do', async () => {
  const file = join(folder, 'value')
  writeFileSync(file, 'null')
  expect(await ordered('set-metadata', `value=@${file}`)).toMatchObject({ value: 'null' })
  writeFileSync(file, '{ "updatesEnabled": false }\n')
  expect(await ordered('set-policy', `policy=@${file}`)).toMatchObject({ policy: { updatesEnabled: false } })
})

test.each(['submit-unit', 'load-unit', 'start-unit'])(
  'the path of a file is not taken for its text by %s',
  async (step) => {
    await expect(playCommand(step, ['file=u/a.service'], { at: 'http://127.0.0.1:1' })).rejects.toThrow(
      '"file=u/a.service" is not the text of a unit file, expected file=@u/a.service',
    )
    const file = '[Service]\nExecStart=/usr/bin/app'
    expect(await ordered(step, `file=${file}`)).toEqual({ do: step, file })
  },
)

test('nor by configure, whose text may be a single line', async () => {
  await expect(playCommand('configure', ['text=package.json'], { at: 'http://127.0.0.1:1' })).rejects.toThrow(
    'expected text=@package.json',
  )
  expect(await ordered('configure', 'text=GROUP=beta')).toMatchObject({ text: 'GROUP=beta' })
})

const refused = (typed: string): Promise<unknown> => {
  const [step = '', ...fields] = typed.split(' ')
  return playCommand(step, fields, { at: 'no URL' }).catch((error: Error) => error.message)
}

test.each([
  ['set-policy policy={"safeMode":true} policy.safeMode=false', 'policy.safeMode'],
  ['set-policy policy.safeMode=false policy={"safeMode":true}', 'policy.safeMode'],
  ['set-policy policy=1 policy.safeMode=false', 'policy'],
])('%s gives a field twice', async (typed, name) => {
  expect(await refused(typed)).toBe(`${name} is given twice, with different values`)
})

test.each([
  ['1.1.0', [[expect.stringContaining('version is given more than once: only its last value is played')]]],
  ['1.2.0', []],
])('of one name the last value counts, and where %s came before, what is lost is said', async (first, warnings) => {
  using stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  expect(await ordered('withdraw', `version=${first}`, 'version=1.2.0')).toEqual({ do: 'withdraw', version: '1.2.0' })
  expect(stderr.mock.calls).toEqual(warnings)
})

test('a field within a field has a name with a dot', async () => {
  const fields = ['policy.updatesEnabled=false', 'policy={"periodMs":5}', 'policy.timeZone=1']
  expect(await ordered('set-policy', ...fields)).toEqual({
    do: 'set-policy',
    policy: { updatesEnabled: false, periodMs: 5, timeZone: '1' },
  })
})

test.each([
  [
    'set-policy updatesEnabled=false',
    'set-policy has no field "updatesEnabled", did you mean "policy.updatesEnabled"?',
  ],
  ['set-policy trakc=beta', 'set-policy has no field "trakc", did you mean "track"?'],
  ['set-policy group=beta', 'set-policy has no field "group", expected track, policy'],
  ['withdraw do=promote', 'withdraw has no field "do", expected version'],
])('%s is refused in the words that were typed', async (typed, why) => expect(await refused(typed)).toBe(why))
