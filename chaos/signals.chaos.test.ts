// A command that has a cluster in containers is asked to end, in every way there is: nothing stays behind.

import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { main } from './ctl.ts'
import { left, until } from './left-behind.ts'

const folder = mkdtempSync(join(tmpdir(), 'seatrial-signals-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Its storm lasts until somebody ends it. */
const schedule: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: cluster({ both: 1 }),
  tuning: { ...QUICK, stormMs: 300_000 },
  steps: [
    { when: { at: 0 }, do: 'set-max', group: '', max: 2 },
    { when: { at: 300_000 }, do: 'ask-reboot', machine: 'm0' },
  ],
}
const file = join(folder, 'schedule.json')
writeFileSync(file, JSON.stringify(schedule))

const COMMANDS = {
  run: ['run', file, '--world', 'docker'],
  up: ['up', '--topology', file, '--pace', 'quick', '--listen', '127.0.0.1:0'],
} as const

const seatrial = (...typed: readonly string[]): ChildProcess =>
  spawn(process.execPath, [main, ...typed], {
    cwd: folder,
    stdio: 'ignore',
    env: { ...process.env, NODE_OPTIONS: '' },
  })

const saysStorm = (history: string): boolean =>
  existsSync(history) && readFileSync(history, 'utf8').includes('"phase":"storm"')

/** Resolves in mid-storm, as the run's directory says. */
async function inStorm(command: keyof typeof COMMANDS, name: string) {
  const out = join(folder, `${command}-${name}`)
  const child = seatrial(...COMMANDS[command], '--out', out)
  const exit = once(child, 'exit')
  await until(async () => saysStorm(join(out, 'history.jsonl')), 120_000)
  return { child, exit, pid: child.pid as number, result: join(out, 'result.json') }
}

/** The fourth is in a hurry: it is let go at once, and another process sweeps. */
const ENDINGS = [['SIGINT'], ['SIGTERM'], ['SIGHUP'], ['SIGINT', 'SIGTERM'], ['SIGKILL']] as const
const IN_ORDER = 3

test.each([
  ['run', [130, 'no result']],
  ['up', [0, 'a result']],
] as const)(
  'of `%s` nothing is left, however it ends',
  async (command, inOrder) => {
    const cases = await Promise.all(ENDINGS.map((signals) => inStorm(command, signals.join('-'))))
    const ended = await Promise.all(
      cases.map(async ({ child, exit, pid, result }, n) => {
        for (const signal of ENDINGS[n] ?? []) child.kill(signal)
        const [code, signal] = (await exit) as [number | null, string | null]
        const things = n < IN_ORDER ? await left(pid) : 'swept later'
        return [signal ?? code, existsSync(result) ? 'a result' : 'no result', things]
      }),
    )
    const tidy = [...inOrder, 0]
    const torn = [130, 'SIGKILL'].map((how) => [how, 'no result', 'swept later'])
    expect(ended).toEqual([tidy, tidy, tidy, ...torn])
    if (command === 'up') {
      // the limit is part of the cluster, the reboot is not
      expect(JSON.parse(readFileSync(cases[0]!.result, 'utf8')).schedule.steps).toMatchObject([
        { do: 'set-max', max: 2 },
      ])
    }
    await until(async () => (await left(cases[3]?.pid ?? 0)) === 0)
    expect(await once(seatrial('sweep', '--after', String(cases[4]?.pid)), 'exit')).toEqual([0, null])
    expect(await left(cases[4]?.pid ?? 0)).toBe(0)
  },
  120_000,
)
