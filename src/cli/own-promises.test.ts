import { spawnSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterAll, expect, test } from '@jest/globals'
import { passingSample } from '../reporting/sample-result.ts'
import { configFileOf } from './config-file.ts'
import { ownPromises } from './own-promises.ts'
import { refuseTypos } from './slips.ts'

const folders: string[] = []
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true })))

function folderWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'seatrial-config-'))
  folders.push(folder)
  writeFileSync(join(folder, 'seatrial.config.mjs'), text)
  return folder
}

const mine = `{ id: 'mine', promise: 'It is.', nature: 'safety', cases: 'boot', judge: () => ({ kind: 'holds', judged: 0 }) }`

test('the default export of the file, where there is one', async () => {
  const { invariants } = await ownPromises(folderWith(`export default { invariants: [${mine}] }`))
  expect(invariants?.map(({ id }) => id)).toEqual(['mine'])
  expect(await ownPromises(tmpdir())).toEqual({})
})

test.each([
  ['export const invariants = []', 'expected a default export'],
  ['export default { promises: [] }', 'promises is unknown'],
  ["export default { invariants: [{ id: 'mine' }] }", 'invariants[0] has no promise'],
  [`export default { invariants: [${mine}, ${mine}] }`, 'invariants[1]: there is a "mine" already'],
  [`export default { invariants: ${mine} }`, 'invariants is no list'],
  [`export const invariants = [${mine}]\nexport default {}`, 'expected it within the default export'],
  ['export default {', 'cannot be loaded'],
])('%s is refused', async (text, why) => await expect(ownPromises(folderWith(text))).rejects.toThrow(why))

const idsIn = async (folder: string) => (await ownPromises(folder)).invariants?.map(({ id }) => id)

test('a default export that is a promise is waited for', async () =>
  expect(await idsIn(folderWith(`export default Promise.resolve({ invariants: [${mine}] })`))).toEqual(['mine']))

test('of two files none hides the other, but for what a compiler made of a source', async () => {
  const folder = folderWith('export default {}')
  writeFileSync(join(folder, 'seatrial.config.mts'), '')
  expect(configFileOf(folder)).toBe(join(folder, 'seatrial.config.mts'))
  writeFileSync(join(folder, 'seatrial.config.ts'), '')
  expect(() => configFileOf(folder)).toThrow('expected only one of them')
})

test('that of a project counts in all of its folders, and in no other', async () => {
  const root = folderWith(`export default { invariants: [${mine}] }`)
  const [within, other] = [join(root, 'a', 'b'), join(root, 'other')]
  for (const folder of [within, join(other, '.git')]) mkdirSync(folder, { recursive: true })
  expect(await idsIn(within)).toBeUndefined() // it is no project yet
  writeFileSync(join(root, 'package.json'), '{}')
  expect([await idsIn(within), await idsIn(other)]).toEqual([['mine'], undefined])
  chmodSync(root, 0o777)
  expect([await idsIn(within), await idsIn(root)]).toEqual([undefined, ['mine']])
})

test('a schedule may expect them', async () => {
  const goal = `{ id: 'my-goal', says: 'it is', met: () => undefined }`
  const own = await ownPromises(folderWith(`export default { invariants: [${mine}], goals: [${goal}] }`))
  const expecting = (id: string) => () =>
    refuseTypos('s.json', { ...passingSample().schedule, steps: [], expect: { violated: ['mine'], goals: [id] } }, own)
  expect(expecting('my-goal')).not.toThrow()
  expect(expecting('my-gaol')).toThrow('did you mean "my-goal"')
})

const main = fileURLToPath(new URL('main.ts', import.meta.url))
const env = { ...process.env, NODE_OPTIONS: '' }
const typedIn =
  (cwd: string) =>
  (...args: readonly string[]): string =>
    spawnSync(process.execPath, [main, ...args], { cwd, encoding: 'utf8', env }).output.join('')

test('a run that one of them left undecided does not hold where it is not known, and is shown where it lies now', () => {
  const cwd = folderWith(
    `export default { invariants: [{ ...${mine}, judge: () => ({ kind: 'undecided', why: 'no' }) }] }`,
  )
  const seatrial = typedIn(cwd)
  seatrial('run', 'talk/tripledouble', '--out', 'open')
  rmSync(join(cwd, 'seatrial.config.mjs'))
  renameSync(join(cwd, 'open'), join(cwd, 'moved'))
  expect(seatrial('judge', 'moved')).toContain('did not decide the promise "mine", which is not known here')
  expect(seatrial('report', 'moved/result.json')).toMatch(/^replay +npx seatrial replay moved$/m)
})

test('every command that judges or counts knows them', () => {
  const broken = `() => ({ kind: 'violated', violation: { says: 'It is not.', at: 0, events: [] } })`
  const cwd = folderWith(`export default { invariants: [{ ...${mine}, helper() {} }] }`)
  const seatrial = typedIn(cwd)
  seatrial('hunt', '--seed', '1', '--runs', '2', '--updates', 'never', '--fleet', 'never', '--out', 'hunt')
  expect(seatrial('merge', 'hunt')).toMatch(/^untried .*\bmine\b/m)
  rmSync(join(cwd, 'hunt', 'result.json')) // as where it was killed
  writeFileSync(join(cwd, 'seatrial.config.mjs'), `export default { invariants: [{ ...${mine}, judge: ${broken} }] }`)
  expect(seatrial('report', 'hunt')).toContain('VIOLATED  It is not.')
  seatrial('replay', 'hunt', '--out', 'broken')
  rmSync(join(cwd, 'seatrial.config.mjs'))
  expect(seatrial('replay', 'broken/schedule.json')).toContain('did not keep the promise "mine"')
  expect(seatrial('run', 'broken/schedule.json')).toContain('did not keep the promise "mine"')
  expect(seatrial('hunt', '--around', 'broken')).toContain('did not keep the promise "mine"')
  for (const command of ['judge', 'replay']) {
    expect(seatrial(command, 'broken')).toContain('did not keep the promise "mine", which is not known here')
  }
})

test('a find that broke one of them is refused where that is not known, also as a schedule alone', () => {
  const broken = `() => ({ kind: 'violated', violation: { says: 'It is not.', at: 0, events: [] } })`
  const cwd = folderWith(`export default { invariants: [{ ...${mine}, judge: ${broken} }] }`)
  const seatrial = typedIn(cwd)
  seatrial('hunt', '--seed', '1', '--runs', '1', '--updates', 'never', '--fleet', 'never', '--out', 'hunt')
  expect(seatrial('replay', 'hunt')).toMatch(/^replay +the same/m)
  renameSync(join(cwd, 'hunt', 'schedule.json'), join(cwd, 'kept.json'))
  rmSync(join(cwd, 'seatrial.config.mjs'))
  expect(seatrial('run', 'kept.json')).toContain('there is no invariant "mine"')
})

test('an action that computes for ever is cut off, and its line is named', () => {
  const cwd = folderWith(`import { z } from '${pathToFileURL(createRequire(main).resolve('zod')).href}'
const spin = { do: 'spin', schema: z.strictObject({ do: z.literal('spin') }), words: () => 'spin', arbitrary() {},
  *apply() { for (;;); } }
export default { actions: [spin] }`)
  const steps = [{ when: { at: 0 }, do: 'spin' }]
  writeFileSync(join(cwd, 'spin.json'), JSON.stringify({ ...passingSample().schedule, steps, expect: undefined }))
  const options = { cwd, env, encoding: 'utf8', timeout: 240_000, killSignal: 'SIGKILL' } as const
  const { status, stderr } = spawnSync(process.execPath, [main, 'run', 'spin.json'], options)
  expect([status, stderr]).toEqual([3, expect.stringMatching(/computes for ever.*seatrial\.config\.mjs:3:/s)])
})

test('a hunt that held says what is excepted, what had no case, and that the platform keeps something', () => {
  const cwd = folderWith(`export default { invariants: [${mine}], except: ['backs-off'] }`)
  writeFileSync(
    join(cwd, 'counting.mjs'),
    `import { record, reference } from '${new URL('../index.ts', import.meta.url).href}'
    let boots = 0
    export default { ...reference, name: 'counting', *lockDaemon(...given) {
      yield* record({ kind: 'mine.boot', nth: ++boots })
      yield* reference.lockDaemon(...given)
    } }`,
  )
  const seatrial = typedIn(cwd)
  const said = seatrial(...'hunt --platform ./counting.mjs --seed 1 --runs 3 --fleet never --out hunt'.split(' '))
  expect(said.match(/.*backs-off.*/g)).toEqual(['except   backs-off'])
  expect(said).toMatch(/^untried +mine had no case/m)
  expect(said).toMatch(/^mind .*gave another history/m)
  expect(seatrial('report', 'hunt')).toMatch(/Not judged, as asked: backs-off[^]*gave another history/)
})
