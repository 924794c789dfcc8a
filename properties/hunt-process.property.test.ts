// A hunt or a run as a process of its own: what a signal leaves of it, and what a platform on trial can do to it.

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { parseResult } from '../src/reporting/result-codec.ts'

const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'seatrial-hunt-'))
afterAll(() => rmSync(folder, { recursive: true }))

interface End {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  readonly output: string
  readonly out: string
}

const resultIn = (out: string) => parseResult(readFileSync(join(out, 'result.json'), 'utf8'))

const hunt = (called: string, seconds: number, signal?: NodeJS.Signals): Promise<End> =>
  misbehaving(['hunt', '--seed', '1', '--seconds', `${seconds}`], called, signal)

/** The first schedule shows it, so a second thread would only do the same. */
const huntOf = (misdeed: string): Promise<End> =>
  misbehaving(['hunt', '--seed', '1', '--runs', '2'], misdeed, undefined, misdeed)

/** A command on the misbehaving platform; the signal is sent as soon as a trial is under way. */
function misbehaving(typed: readonly string[], called: string, signal?: NodeJS.Signals, misdeed = ''): Promise<End> {
  const out = join(folder, called)
  const options = [...typed, '--platform', path('hunt-fixture.ts'), '--out', out]
  const env = { ...process.env, NODE_OPTIONS: '', MISDEED: misdeed }
  const child = spawn(process.execPath, [path('../src/cli/main.ts'), ...options], { env })
  let output = ''
  let sent = false // each thread of the hunt says that a trial is under way, and a second signal would mean: out at once
  child.stdout.on('data', (text) => (output += String(text)))
  child.stderr.on('data', (text) => {
    if (!signal || sent || !String(text).includes('under way')) return
    sent = true
    child.kill(signal)
  })
  return new Promise((done) => child.on('close', (code, by) => done({ code, signal: by, output, out })))
}

describe('in a working directory that has been removed', () => {
  test.each([
    [
      ['run', path('../hard-cases/soaks-after-refused-reboot.json')],
      /^seatrial: reports.*: cannot be written \(there is no such folder\)\n$/,
    ],
    [['hunt', '--runs', '1'], /^seatrial: the working directory is gone, expected one that is there\n$/],
  ])('a command ends with one line (%#)', (typed, line) => {
    const command = ['-c', 'rmdir "$PWD" && exec "$@"', 'sh', process.execPath, path('../src/cli/main.ts'), ...typed]
    const { status, stderr } = spawnSync('sh', command, {
      cwd: mkdtempSync(join(folder, 'removed-')),
      env: { ...process.env, NODE_OPTIONS: '' },
      ...({ encoding: 'utf8', timeout: 60_000, killSignal: 'SIGKILL' } as const),
    })
    expect([status, stderr]).toEqual([2, expect.stringMatching(line)])
  })
})

describe('a hunt that is stopped', () => {
  test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('by %s shows and writes what it has', async (signal) => {
    const { code, output, out } = await hunt(signal, 600, signal)
    expect(output).toMatch(/^(?:held|hunted) +(?:1 schedule|[\d,]+ schedules), .*, until it was interrupted$/m)
    expect(code).toBe(130)
    expect(resultIn(out).hunt?.runs).toBeGreaterThan(0)
    expect(readFileSync(join(out, 'junit.xml'), 'utf8')).toContain('<error message="it was interrupted"')
  })

  test('by SIGKILL leaves no result that is half written, and the next one hunts in the same place', async () => {
    const killed = await hunt('again', 600, 'SIGKILL')
    expect([killed.signal, existsSync(join(killed.out, 'result.json'))]).toEqual(['SIGKILL', false])
    expect((await hunt('again', 0.1)).code).toBe(0)
  })
})

describe('a long hunt that has found something', () => {
  const [main, env] = [path('../src/cli/main.ts'), { ...process.env, NODE_OPTIONS: '' }]
  const seatrial = (...typed: string[]) => spawnSync(process.execPath, [main, ...typed], { env, encoding: 'utf8' })

  /** The signal is sent as soon as a find is told. */
  async function stoppedBy(signal: NodeJS.Signals) {
    const out = join(folder, `found-${signal}`)
    const options =
      '--all --seconds 61 --seed 1 --workers 1 --fleet never --updates never --invariant semaphore-consistent'
    const platform = path('../platforms/seeded-bugs/cas-left-out.ts')
    const child = spawn(process.execPath, [main, 'hunt', ...options.split(' '), '--platform', platform, '--out', out], {
      env,
    })
    child.stdout.resume()
    const closed = once(child, 'close')
    const [told] = await Promise.race([once(child.stderr, 'data'), closed])
    child.kill(signal)
    await closed
    const [, find = ''] = /^so far +semaphore-consistent broke in run \d+; .* replay (\S+)/.exec(String(told)) ?? []
    expect(find).toContain('so-far-')
    return { out, find }
  }

  test('has not lost it when it is killed, and says how to go on', async () => {
    const { out, find } = await stoppedBy('SIGKILL')
    expect(violatedBy(resultIn(find).judgement)).toContain('semaphore-consistent')
    expect(seatrial('report', out).stderr).toContain(`npx seatrial hunt --around ${out}`)
    expect(seatrial('merge', out, '--out', `${out}-merged`).status).toBe(1)
    expect(resultIn(`${out}-merged`)).toMatchObject({
      schedule: resultIn(find).schedule,
      hunt: { missing: [expect.stringContaining('was killed')] },
    })
    expect(seatrial('hunt', '--around', out, '--first', '--workers', '1', '--out', `${out}-small`).status).toBe(1)
    expect(resultIn(`${out}-small`).schedule.steps.length).toBeLessThan(resultIn(find).schedule.steps.length)
  })

  test('has it only once when it ends in order', async () => {
    const { out, find } = await stoppedBy('SIGTERM')
    expect([resultIn(out).origin?.invariant, existsSync(find)]).toEqual(['semaphore-consistent', false])
  })
})

test('a run of days stops at a signal', async () => {
  const short = JSON.parse(readFileSync(path('../scenarios/talk/tripledouble.json'), 'utf8'))
  const steps = [{ when: { at: 86_400_000 }, do: 'ask-reboot', machine: 'm0' }]
  const file = join(folder, 'days.json')
  writeFileSync(file, JSON.stringify({ ...short, tuning: { ...short.tuning, stormMs: 172_800_000 }, steps }))
  const { code, out } = await misbehaving(['run', file], 'days', 'SIGINT')
  expect([code, existsSync(join(out, 'result.json'))]).toEqual([130, false])
})

describe('a platform', () => {
  test.each([
    ['exits', /crashed at .*: it ended its process: process\.exit\(0\), at .*hunt-fixture\.ts/],
    ['kills', /crashed at .*: it ended its process: process\.kill\(\d+, SIGKILL\), at .*hunt-fixture\.ts/],
    ['forgets a promise', /process crashed at .*: nobody waits, at .*hunt-fixture\.ts/],
    ['computes', /crashed at .*: it does not come back: .*, at .*lockDaemon .*hunt-fixture\.ts/],
  ])('that %s has crashed, and the hunt says where', async (misdeed, says) => {
    const { code, output, out } = await huntOf(misdeed)
    expect(output).toMatch(says)
    expect(code).toBe(1)
    expect(violatedBy(resultIn(out).judgement)).toContain('no-crash')
  })

  test('that breaks a promise only once fails the hunt, which says that it is flaky', async () => {
    const { code, output, out } = await huntOf('throws once')
    expect(output).toMatch(/^found +no-crash, in run \d+; flaky\n.*VIOLATED .*only this once.* This is flaky: /m)
    expect([code, resultIn(out).origin?.flaky]).toEqual([1, true])
  })

  test.each([
    ['exits by name', 1, /crashed at .*: it ended its process: process\.exit\(0\)/],
    ['exits later', 1, /process crashed at .*: it ended its process: process\.exit\(0\)/],
    ['leaves a timer', 0, /HOLDS/],
    ['is held up once', 0, /HOLDS/],
  ])('that %s gets its verdict from a run, which ends with %d', async (misdeed, code, says) => {
    const end = await misbehaving(['run', 'talk/tripledouble'], misdeed, undefined, misdeed)
    expect(end).toMatchObject({ code, output: expect.stringMatching(says) })
  })
})

test.each([
  ['hunt', ['--seed', '1', '--runs', '2', '--fleet', 'never', '--updates', 'never']],
  ['run', [path('../scenarios/talk/tripledouble.json')]],
])('%s says so where nothing of the platform runs', (command, typed) => {
  const options = [
    '--platform',
    path('../platforms/seeded-bugs/no-fence.ts'),
    '--out',
    join(folder, `unused-${command}`),
  ]
  const { stderr } = spawnSync(process.execPath, [path('../src/cli/main.ts'), command, ...typed, ...options], {
    env: { ...process.env, NODE_OPTIONS: '' },
    encoding: 'utf8',
  })
  expect(stderr).toContain('nothing of "no-fence" runs here (fleet), only the reference: no machine runs units')
})

test('a call that lacks its yield* is named, and nothing else is said', () => {
  const lines = [
    `import { put, reference } from '${relative(folder, path('../src/index.ts'))}'`,
    `export default { ...reference, name: 'mine', *proveBoot(context: never) {`,
    `put({ key: 'booted', value: '' })`,
    'yield* reference.proveBoot(context) } }',
  ]
  writeFileSync(join(folder, 'mine.mts'), lines.join('\n'))
  const typed = ['run', path('../scenarios/talk/tripledouble.json'), '--platform', './mine.mts', '--json']
  const { stderr, status } = spawnSync(process.execPath, [path('../src/cli/main.ts'), ...typed], {
    cwd: folder,
    env: { ...process.env, NODE_OPTIONS: '', FORCE_COLOR: undefined, NO_COLOR: '1' },
    encoding: 'utf8',
  })
  expect([status, stderr]).toEqual([0, 'untried  mine.mts:3: put(…) does nothing without yield*\n'])
})
