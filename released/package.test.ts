// The package as its users have it: built, installed from the tarball and from a git URL, and used there.

import { copyFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { releases, sampleOf, unpackRuns } from './samples.ts'
import { commitInto, packInto, root, UserProject } from './user-project.ts'

const project = new UserProject()
afterAll(() => project[Symbol.dispose]())

/** Every file of the installed package, with what is in it. */
function installedFiles(): ReadonlyMap<string, string> {
  const folder = join(project.folder, 'node_modules/seatrial')
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const paths = entries.map((entry) => join(entry.parentPath, entry.name)).toSorted()
  return new Map(paths.map((path) => [path.slice(folder.length + 1), readFileSync(path, 'utf8')]))
}

/** For long enough to read the hard cases, which begin with the second batch. */
const hunt = () => project.run('npx', 'seatrial', 'hunt', '--seed', '1', '--runs', '66', '--seconds', '200')

/** Runs the tests of the project with the jest of this checkout. */
const jest = () => project.run('node', '--experimental-vm-modules', join(root, 'node_modules/jest/bin/jest.js'))

let fromTarball: ReadonlyMap<string, string>

describe('installed from the tarball', () => {
  beforeAll(async () => {
    await project.install(await packInto(project.folder))
    fromTarball = installedFiles()
  })

  test('it holds programs, types and recipes, and nothing that is only for tests', () => {
    const paths = [...fromTarball.keys()]
    expect(paths).toEqual(expect.arrayContaining(['bin/seatrial.js', 'dist/index.d.ts', 'images/machine/Dockerfile']))
    // the manual has examples of tests for its readers
    const code = paths.filter((path) => !path.startsWith('docs/'))
    expect(code.filter((path) => /(?<!put-to-the-)\btest\b|fixture|sample-|contracts|_template/.test(path))).toEqual([])
    // whatever it is called
    expect(paths.filter((path) => path.startsWith('dist/') && fromTarball.get(path)?.includes('@jest/'))).toEqual([])
  })

  test('its command hunts', async () => {
    expect(await hunt()).toMatch(/^held +66 schedules.*\nplatform reference$/m)
  })

  test('what only a campaign needs is not installed, and it says how to get it', async () => {
    const campaign = project.run('npx', 'seatrial', 'hunt', '--queue', 'redis://127.0.0.1:1')
    await expect(campaign).rejects.toThrow('--queue needs two packages beside seatrial: npm install bullmq ioredis')
  })

  test('the test of the README fails as the README says, and holds for the reference', async () => {
    const [, code = ''] = /```ts\n([\s\S]*?)```/.exec(readFileSync(join(root, 'README.md'), 'utf8')) ?? []
    project.write('daemon.test.ts', code)
    // jest and its transformer are the ones of this checkout; what they load is the project's
    const transform = {
      '\\.ts$': [
        join(root, 'node_modules/@swc/jest'),
        { swcrc: false, jsc: { parser: { syntax: 'typescript' }, target: 'esnext' }, module: { type: 'es6' } },
      ],
    }
    project.write(
      'jest.config.json',
      JSON.stringify({ extensionsToTreatAsEsm: ['.ts'], testMatch: ['<rootDir>/*.test.ts'], transform }),
    )
    await expect(jest()).rejects.toThrow(/TrialFailed: ✘ VIOLATED  m0 began a reboot at \S+ without the lock/)
    project.write('daemon.test.ts', code.replace('expectTrial(mine)', 'expectTrial(reference)'))
    expect(await jest()).toContain('1 passed, 1 total')
  })

  test('the first steps of the manual, typed as they stand: a plan, and a daemon that fails until it is mended', async () => {
    const page = readFileSync(join(root, 'docs/FIRST-STEPS.md'), 'utf8')
    const blocks = (language: string) =>
      [...page.matchAll(/^```(\w*)\n(.*?)^```$/gms)].flatMap(([, of, text = '']) => (of === language ? [text] : []))
    const [init = '', plan = ''] = page.match(/^npx seatrial .*$/gm) ?? []
    await project.run('sh', '-c', init)
    expect(await project.run('sh', '-c', `${plan} --rollouts 2`)).toMatch(/^app \(10\) +1 /m)
    const [daemon = '', trial = ''] = blocks('ts')
    const [line, behind] = ['    yield* releaseUntilSure(lock)\n', '    let wanted = yield* bootGood(notices)\n']
    const typed = trial.replace("'vitest'", "'@jest/globals'")
    project.write('daemon.test.ts', typed)
    project.write('daemon.ts', daemon)
    const first = page.match(/^TrialFailed: ✘ VIOLATED {2}m0 lost its slot at \S+ its boot was not yet good/m)?.[0]
    await expect(jest()).rejects.toThrow(first)
    project.write('daemon.ts', daemon.replace(line + behind, behind + line))
    project.write('daemon.test.ts', typed.replace('20_000', '5_000')) // what holds takes as long as it may
    expect(await jest()).toContain('1 passed, 1 total')
  })

  test('a test is told of a call without yield* in what it imports', async () => {
    project.write(
      'forgetful.mjs',
      `import { reference, sleep } from 'seatrial'
      export default { ...reference, *lockDaemon(...all) { sleep(1); yield* reference.lockDaemon(...all) } }`,
    )
    project.write(
      'trial.mjs',
      `import { expectTrial } from 'seatrial'
      import mine from './forgetful.mjs'
      for (const seed of [1, 2]) await expectTrial(mine).toHold({ runs: 1, seed })`,
    )
    const said = await project.run('node', 'trial.mjs')
    expect(said.match(/SeatrialWarning: .*/g)).toEqual([
      'SeatrialWarning: forgetful.mjs:2: sleep(…) does nothing without yield*',
    ])
  })

  test.each(releases)('a program written against release %s compiles strictly, and runs', async (release) => {
    const folder = join(project.folder, release)
    mkdirSync(folder)
    unpackRuns(release, folder)
    const program = join(release, 'program.ts')
    project.write(program, sampleOf(release, 'program.ts'))
    const tsc = join(root, 'node_modules/@typescript/native/bin/tsc')
    const read = await project.run(
      'node',
      tsc,
      '--listFiles',
      '--strict',
      '--noEmit',
      '--module',
      'nodenext',
      '--target',
      'es2024',
      '--types',
      'node',
      program,
    )
    // these bring several releases of Node's types with them, which clash where packages are not laid out flat
    expect(read).not.toMatch(/dockerode|ssh2/)
    const [, held, all] = /^(\d+) of (\d+)$/m.exec(await project.run('node', program)) ?? []
    expect(Number(all)).toBeGreaterThan(80)
    expect(held).toBe(all)
  })
})

describe('installed from a git URL', () => {
  beforeAll(async () => {
    await project.install(await commitInto(project.folder))
  })

  test('it is the same, file by file', () => {
    expect([...installedFiles().keys()]).toEqual([...fromTarball.keys()])
    expect(installedFiles()).toEqual(fromTarball)
  })

  test('its command hunts', async () => {
    expect(await hunt()).toMatch(/^held +66 schedules/m)
  })
})

// the script alone, in a folder with no compiler: it says so when it wants to build
test.each([
  ['npm ci', 'ci', false],
  ['npx seatrial', 'exec', false],
  ['npm install', 'install', true],
])('%s in a checkout: whether it builds the package', async (_typed, command, builds) => {
  const checkout = join(project.folder, `checkout-${command}`)
  mkdirSync(join(checkout, 'scripts'), { recursive: true })
  copyFileSync(join(root, 'scripts/prepare.js'), join(checkout, 'scripts/prepare.js'))
  const said = await project.run('env', `npm_command=${command}`, 'node', join(checkout, 'scripts/prepare.js'))
  expect(said.includes('is not built')).toBe(builds)
})
