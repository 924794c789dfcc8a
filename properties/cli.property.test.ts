// The command line, typed rightly and wrongly: exit codes classify, and what is wrong is said in one line.

import { spawnSync } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'

const main = fileURLToPath(new URL('../src/cli/main.ts', import.meta.url))
const scenario = (name: string) => fileURLToPath(new URL(`../scenarios/talk/${name}.json`, import.meta.url))

let folder: string
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-cli-'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

function seatrial(...args: readonly string[]) {
  const environment = { ...process.env, NODE_OPTIONS: '', DOCKER_HOST: 'unix:///nowhere/docker.sock' }
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: environment,
  })
  return { status, stdout, stderr, lines: stderr.trimEnd().split('\n') }
}

const file = (name: string, text: string | Buffer): string => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

describe('the command line', () => {
  test('runs a schedule, keeps the run, and shows, judges and replays it again', () => {
    const ran = seatrial('run', scenario('tripledouble-greedy'), '--out', 'greedy')
    expect(ran.status).toBe(1)
    expect(ran.stdout).toContain('Voluntary reboots left 1 of 3 etcd members')
    expect(readFileSync(join(folder, 'greedy', 'report.html'), 'utf8')).toContain('<!doctype html>')

    expect(seatrial('judge', 'greedy').status).toBe(1)
    expect(JSON.parse(seatrial('judge', 'greedy', '--json').stdout)).toMatchObject({ verdict: 'violated' })
    expect(seatrial('report', 'greedy', '--format', 'junit').stdout).toContain('<testsuite')
    const replayed = seatrial('replay', 'greedy', '--out', 'again')
    expect(replayed.status).toBe(1)
    expect(replayed.stdout).toContain('the same verdict as before (violated etcd-quorum), the same history to the byte')
    // The schedule alone is enough.
    expect(seatrial('replay', join('greedy', 'schedule.json'), '--out', 'alone').status).toBe(1)
  })

  const onLinux = existsSync('/dev/full') ? test : test.skip
  onLinux('says that its output did not fit on the disk, and does not pass for a verdict that holds', () => {
    const full = openSync('/dev/full', 'w')
    const written = (name: string) =>
      spawnSync(process.execPath, [main, 'run', scenario(name)], {
        ...{ cwd: folder, encoding: 'utf8', env: { ...process.env, NODE_OPTIONS: '' } },
        stdio: ['ignore', full, 'pipe'],
      })
    const [held, broken] = [written('tripledouble'), written('tripledouble-greedy')]
    closeSync(full)
    expect([held.status, broken.status]).toEqual([3, 1])
    expect(held.stderr).toMatch(/^seatrial: not all of the output could be written: ENOSPC.*\n$/)
  })

  test('a hunt for one promise does not call others kept that it saw broken', () => {
    const seeded = fileURLToPath(new URL('../platforms/seeded-bugs/cas-left-out.ts', import.meta.url))
    const typed = '--seed 1 --runs 20 --seconds 200 --workers 1 --updates never --fleet never --invariant off-means-off'
    const { stdout } = seatrial('hunt', ...typed.split(' '), '--platform', seeded, '--out', 'one-promise')
    expect(stdout).toMatch(/^broken .*semaphore-consistent \(\d+ schedules\)/m)
    expect(stdout).not.toMatch(/^(?:kept|untried) .*semaphore-consistent/m)
  })

  test('refuses a platform whose program is async, or that never finishes loading', () => {
    const refusal = (text: string) => seatrial('run', scenario('tripledouble'), '--platform', file('p.mjs', text))
    expect(refusal(`export default { name: 'p', *proveBoot() {}, async *lockDaemon() {} }`)).toMatchObject({
      status: 2,
      lines: [expect.stringContaining('lockDaemon is async')],
    })
    expect(refusal('await new Promise(() => {})')).toMatchObject({
      status: 2,
      lines: [expect.stringContaining('it awaits something that never comes')],
    })
  })

  test('replays a run on the platform that it was on, also where it was killed', () => {
    const seeded = fileURLToPath(new URL('../platforms/seeded-bugs/unlock-by-stranger.ts', import.meta.url))
    const ran = seatrial('run', scenario('tripledouble'), '--platform', seeded, '--out', 'seeded')
    const replayed = seatrial('replay', 'seeded', '--out', 'replayed')
    expect(replayed.status).toBe(ran.status)
    expect(replayed.stdout).toContain('the same history to the byte')
    rmSync(join(folder, 'replayed', 'result.json'))
    const again = seatrial('replay', join('replayed', 'schedule.json'), '--out', 'again-seeded')
    expect(again.stdout).toContain('unlock-by-stranger')
  })

  test('hunts, and prints nothing but the result with --json', () => {
    const held = seatrial('hunt', '--seed', '1', '--runs', '50', '--seconds', '300', '--json', '--out', 'hunt')
    expect(held.status).toBe(0)
    expect(JSON.parse(held.stdout)).toMatchObject({ seatrial: 'result', hunt: { seed: 1, runs: 50 } })
    expect(held.stderr).toBe('')
  })

  test.each(['run talk/trio', 'hunt --runs 1 --seed 1 --workers 1'])(
    '%s --json is JSON though the platform logs',
    (typed) => {
      const from = JSON.stringify(new URL('../src/machine/reference.ts', import.meta.url))
      const platform = file(
        'logs.mjs',
        `import { reference } from ${from}\nconsole.log('loaded')\nprocess.stdout.write('written')\nexport default reference\n`,
      )
      const { stdout, stderr } = seatrial(...typed.split(' '), '--platform', platform, '--json', '--out', 'logs')
      expect(JSON.parse(stdout)).toMatchObject({ seatrial: 'result' })
      expect(stderr).toMatch(/loaded[^]*written|written[^]*loaded/)
    },
  )

  test('shows what a run that was killed had, and says that it is not whole', () => {
    const whole = join(folder, 'greedy', 'history.jsonl')
    mkdirSync(join(folder, 'killed'))
    writeFileSync(join(folder, 'killed', 'history.jsonl'), readFileSync(whole, 'utf8').slice(0, 2_000))
    expect(seatrial('report', 'killed').stdout).toContain('tripledouble-greedy')
    expect(seatrial('judge', 'killed').status).toBe(2)
    expect(seatrial('replay', 'killed', '--out', 'whole').stdout).toMatch(/the run before was killed, the same history/)
  })

  test('carries no colours where nobody watches', () => {
    expect(seatrial('run', scenario('duo'), '--out', 'plain').stdout).not.toContain('\u001b')
  })

  test.each([['--version'], ['run', '--version'], ['--help'], ['hunt', '--help'], ['doctor', '--help']])(
    '%s %s ends well',
    (...args) => expect(seatrial(...args.filter((arg) => arg !== undefined)).status).toBe(0),
  )

  const good = JSON.parse(readFileSync(scenario('tripledouble'), 'utf8')) as { readonly steps: readonly object[] }
  const PUBLISHED = /("do":"publish","version":"1\.1\.0","channel":)"alpha"/
  const unknownMachine = { ...good, steps: [{ when: { at: 0 }, do: 'unlock', machine: 'm9' }] }

  test.each<[string, () => readonly string[], RegExp]>([
    ['a missing schedule', () => ['run', 'nope.json'], /^seatrial: nope\.json: there is no such file$/],
    ['a truncated one', () => ['run', file('cut.json', JSON.stringify(good).slice(0, -9))], /cut\.json: not JSON/],
    [
      'a foreign one',
      () => ['run', file('foreign.json', '{"a":1}')],
      /foreign\.json: has no field "seatrial", expected/,
    ],
    [
      'a newer one',
      () => ['run', file('newer.json', JSON.stringify({ ...good, version: 9 }))],
      /newer\.json: version: is 9, expected 1/,
    ],
    [
      'a step on an unknown machine',
      () => ['run', file('who.json', JSON.stringify(unknownMachine))],
      /who\.json: steps\[0\]: names an unknown machine "m9", expected one of m0, m1, m2$/,
    ],
    [
      'a truncated history',
      () => [
        'judge',
        file('cut.jsonl', '{"seatrial":"history","version":1,"world":"sim","platform":"x","schedule":{}}\n'),
      ],
      /cut\.jsonl: line 1: the history is cut short/,
    ],
    ['a missing run', () => ['report', 'nope'], /^seatrial: nope: there is no such file$/],
    [
      'a platform that is none',
      () => ['hunt', '--platform', file('none.ts', 'export default 7')],
      /none\.ts: its default export is no platform/,
    ],
    [
      'a platform for containers in the simulation',
      () => {
        const module = "export default { name: 'mine', *proveBoot() {}, *lockDaemon() {}, programs: { etcd: '3.5.0' } }"
        return ['run', 'talk/tripledouble', '--platform', file('real.ts', module)]
      },
      /"mine" has programs that run in containers only: play schedules with --world docker$/,
    ],
    [
      'an invariant that is none',
      () => ['hunt', '--invariant', 'nope'],
      /there is no invariant "nope", expected one of/,
    ],
    ['a campaign without a queue', () => ['hunt', '--campaign', 'night'], /--campaign: expected --queue too/],
    [
      'a slip of one',
      () => ['hunt', '--invariant', 'etcd-quorm'],
      /there is no invariant "etcd-quorm", did you mean "etcd-quorum"\?$/,
    ],
    [
      'an expectation of a promise that is none',
      () => ['run', file('hope.json', JSON.stringify({ ...good, expect: { violated: ['reboot-limits'] } }))],
      /hope\.json: expect\.violated\[0\]: there is no invariant "reboot-limits", did you mean "reboot-limit"\?$/,
    ],
    [
      'a release that no machine is ever offered for a slip',
      () => ['run', file('typo.json', JSON.stringify(good).replace(PUBLISHED, '$1"Alpha"'))],
      /typo\.json: steps\[\d\]\.channel: no machine follows "Alpha", did you mean "alpha"\?$/,
    ],
    [
      'a file in Latin-1',
      () => ['run', file('old.json', Buffer.from('{\n"name": "Caf\u00e9"}', 'latin1'))],
      /old\.json: not UTF-8: line 2 looks like Latin-1$/,
    ],
    [
      'units where no machine runs any',
      () => ['run', scenario('duo'), '--units', file('a.service', '[Service]\nExecStart=/usr/bin/app\n')],
      /duo\.json: no machine runs units, expected a group with "units: \{\}", or in a schedule a machine with "fleet"$/,
    ],
  ])('%s is wrong usage, in one line, and nothing is started', (_, args, message) => {
    const { status, stdout, lines } = seatrial(...args())
    expect(status).toBe(2)
    expect(lines).toHaveLength(1)
    expect(lines[0]).toMatch(message)
    expect(stdout).toBe('')
  })

  test('a hunt whose time is up before its schedules says so', () => {
    const { stdout } = seatrial('hunt', '--seed', '1', '--runs', '5000', '--seconds', '0.01', '--workers', '1')
    expect(stdout).toMatch(/^ended +its time was up before 5,000 schedules/m)
  })

  test('a hunt that has not tried every schedule of its size is undecided', () => {
    const { status, stdout } = seatrial('hunt', '--every', '2', '--runs', '3')
    expect([status, stdout]).toEqual([
      4,
      expect.stringContaining('before it had tried every schedule of up to 2 steps'),
    ])
    expect(stdout).not.toMatch(/^whole /m)
  })

  test('a run says what it misses of its schedule’s expectation', () => {
    const sound = JSON.parse(readFileSync(scenario('tripledouble'), 'utf8'))
    const expected = { violated: ['reboot-limit'], goals: ['boot-fallback'] }
    const { status, stderr } = seatrial('run', file('expects.json', JSON.stringify({ ...sound, expect: expected })))
    expect([status, stderr]).toEqual([0, expect.stringMatching(/reboot-limit to break.*\n.*boot-fallback to be met/)])
  })

  test('a hunt for a promise that nothing puts to the test is undecided', () => {
    const draws = ['--seed', '1', '--runs', '2', '--updates', 'never', '--fleet', 'never']
    const { status, stdout } = seatrial('hunt', ...draws, '--invariant', 'updates-arrive')
    expect([status, stdout]).toEqual([4, expect.stringContaining('no schedule of the hunt put it to the test')])
  })

  test('patience is refused in a shard, which looks at all of its schedules', () => {
    const { status, stderr } = seatrial('hunt', '--seed', '1', '--shard', '2/2', '--patience', '5')
    expect([status, stderr]).toEqual([2, expect.stringMatching(/--patience.* cannot be used with .*--shard/)])
  })

  test.each([['fly'], ['run'], ['run', 'x', '--world', 'mars'], ['hunt', '--seed', 'x'], ['hunt', '--seconds', '0']])(
    '%s %s %s is wrong usage',
    (...args) => expect(seatrial(...args.filter((arg) => arg !== undefined)).status).toBe(2),
  )

  test('Docker that is not there is told in one line with the remedy, and doctor says so too', () => {
    const { status, lines } = seatrial('run', scenario('duo'), '--world', 'docker')
    expect(status).toBe(3)
    expect(lines).toHaveLength(1)
    expect(lines[0]).toMatch(/npm run docker:setup/)
    const doctor = seatrial('doctor')
    expect(doctor.status).toBe(3)
    expect(doctor.stdout).toMatch(/^no {3}Docker .*npm run docker:setup$/m)
  })
})
