// What a command could pass over without a word, and must not: slips in a schedule, a history without its end, YAML without a name.

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, test } from '@jest/globals'
import { stringify } from 'yaml'
import { QUICK_FLEET, QUICK_UPDATES } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'

const main = fileURLToPath(new URL('../src/cli/main.ts', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'seatrial-passed-over-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const how = { cwd: folder, encoding: 'utf8', env: { ...process.env, NODE_OPTIONS: '' } } as const
const seatrial = (...args: readonly string[]) => spawnSync(process.execPath, [main, ...args], how)
const piped = (file: string, ...args: readonly string[]) =>
  spawnSync('sh', ['-c', `cat ${file} | "$@"`, 'sh', process.execPath, main, ...args], how)

function put(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return name
}

function scheduleOf(steps: readonly Step[], more: Partial<Schedule> = {}): Schedule {
  const machines = cluster({ both: 3 }).machines.map((spec) => ({ ...spec, channel: 'alpha', fleet: { metadata: {} } }))
  const tuning = { ...QUICK_UPDATES, fleet: QUICK_FLEET }
  return { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning, steps, ...more }
}

const written = (name: string, ...what: Parameters<typeof scheduleOf>): string =>
  put(name, JSON.stringify(scheduleOf(...what)))

const when = { at: 0 }
const SHOP = '[Service]\nExecStart=/usr/bin/docker run --rm example/shop\n'
const start = (unit: string, file: string): Step => ({ when, do: 'start-unit', machine: 'm0', unit, file })

describe('a slip in [X-Fleet] of a file that steps bring', () => {
  const slipped = `${SHOP}[X-Fleet]\nConflict=a@*.service\n`
  const file = written('conflict.json', [start('a@1.service', slipped), start('a@2.service', slipped)])
  const SAYS = 'unrecognized requirement in [X-Fleet] section: "Conflict"'

  test('is warned of once by a run, and not by its replay', () => {
    const { status, stderr } = seatrial('run', file, '--out', 'conflict')
    expect([status, stderr]).toEqual([0, `mind     conflict.json: steps[0].file: ${SAYS}\n`])
    expect(seatrial('replay', 'conflict/schedule.json', '--out', 'again').stderr).toBe('')
  })

  test('is of no account where --units has another file for it', () => {
    const { stderr } = seatrial('run', file, '--units', put('a@.service', slipped), '--out', 'conflict')
    expect(stderr).toBe(`mind     a@.service: ${SAYS}\n`)
  })

  test('is warned of by a hunt on that cluster, which may come through a pipe', () => {
    const { stderr } = piped(file, 'hunt', '--topology', '/dev/stdin', '--runs', '1', '--seed', '1', '--out', 'hunt')
    expect(stderr).toContain(`mind     a@1.service: ${SAYS}\n`)
    expect(stderr).not.toContain('seatrial:')
  })
})

test('a key of apps that is a slip is warned of and in the headline, also of a unit from --units, and not refused', () => {
  const file = written('apps.json', [], { apps: { 'example/shpo': { stopMs: 1 } } })
  const { status, stdout, stderr } = seatrial('run', file, '--units', put('shop.service', SHOP), '--out', 'apps')
  expect(stderr).toBe('mind     apps.json: apps: no unit names "example/shpo", did you mean "example/shop"?\n')
  expect([status, stdout]).toEqual([0, expect.stringContaining('No unit names example/shpo, which is in “apps”.')])
})

test('a hunt warns of it too, by the units that it runs', () => {
  const brought = start('old.service', SHOP.replace('shop', 'cart'))
  const file = written('hunted.json', [brought], { apps: { 'example/shpo': {}, 'example/catr': {} } })
  const flags = ['--units', put('shop.service', SHOP), '--runs', '1', '--seed', '1', '--out', 'hunted']
  expect(seatrial('hunt', '--topology', file, ...flags).stderr.match(/^mind .*/gm)).toEqual([
    'mind     apps: no unit names "example/shpo", did you mean "example/shop"?',
  ])
})

test('a channel that is misspelt in a configuration is refused by run, and replayed as it is', () => {
  const file = written('alpah.json', [
    { when, do: 'configure', machine: 'm0', channel: 'alpah' },
    { when, do: 'publish', version: '1.1.0', channel: 'alpha' },
  ])
  expect(seatrial('run', file, '--out', 'alpah')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('steps[0].channel: nothing is ever offered on "alpah", did you mean "alpha"?'),
  })
  expect(seatrial('replay', file, '--out', 'alpah').status).toBe(0)
})

describe('a stored run', () => {
  const steps: Step[] = [{ when, do: 'ask-reboot', machine: 'm0' }]

  test('says what was expected of it in vain, also beside JSON', () => {
    seatrial('run', written('vain.json', steps, { expect: { violated: ['etcd-quorum'] } }), '--out', 'vain')
    const says = expect.stringMatching(/expected etcd-quorum to break, and it did not/i)
    expect(seatrial('judge', 'vain')).toMatchObject({ status: 0, stdout: says })
    expect(seatrial('judge', 'vain', '--json')).toMatchObject({ status: 0, stderr: says })
    expect(seatrial('replay', 'vain', '--json', '--out', 'again')).toMatchObject({ status: 0, stderr: says })
  })

  test('without its result is shown as cut short wherever its history is, and only then', () => {
    seatrial('run', written('whole.json', steps), '--out', 'whole')
    const lines = readFileSync(join(folder, 'whole', 'history.jsonl'), 'utf8').split(/(?<=\n)/)
    mkdirSync(join(folder, 'cut'))
    for (const kept of [3, lines.length - 5]) {
      put('cut/history.jsonl', lines.slice(0, kept).join(''))
      const { status, stdout } = seatrial('report', 'cut')
      expect([status, stdout.split('\n')[0]]).toEqual([0, expect.stringContaining(`is cut short at line ${kept}`)])
      expect(stdout).not.toMatch(/sound .*history-whole|the run ended before/)
    }
    put('cut/history.jsonl', lines.join(''))
    expect(seatrial('report', 'cut').stdout).toMatch(/^✔ HOLDS/)
  })
})

test('YAML may come through a pipe', () => {
  const file = put('piped.yaml', stringify(scheduleOf([{ when, do: 'ask-reboot', machine: 'm0' }])))
  expect(piped(file, 'run', '/dev/stdin', '--out', 'piped')).toMatchObject({ status: 0, stderr: '' })
})

test('a replica of the cluster’s file that has no place is named before a hunt, and in each of its reports', () => {
  const file = `${SHOP}[X-Fleet]\nConflicts=shop@*\n`
  const crowded = written(
    'crowded.json',
    [1, 2, 3, 4].map((nth) => start(`shop@${nth}.service`, file)),
  )
  const { stderr } = seatrial('hunt', '--topology', crowded, '--runs', '1', '--seed', '1', '--out', 'crowded')
  expect(stderr).toMatch(/^untried +without any fault, shop@\d\.service /m)
  seatrial('merge', 'crowded', '--out', 'crowded-merged')
  for (const name of ['summary.txt', 'report.md', 'report.html']) {
    expect(readFileSync(join(folder, 'crowded-merged', name), 'utf8')).toMatch(/not tried.{1,3}without any fault/)
  }
})
