// What `replay`, `run` and `report` say of a stored run that was moved, edited or cut off.

import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { stripVTControlCharacters } from 'node:util'
import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { QUICK_UPDATES } from '../../machine/tuning.ts'
import { formatResult, parseResult } from '../../reporting/result-codec.ts'
import type { RunResult } from '../../reporting/result.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { formatSchedule } from '../../schedule/codec.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { judgeAgain } from '../judge-again.ts'
import { reportCommand } from './report.ts'

// V8's flags are the whole process's, and code that was compiled for other tests would be refused after a change.
jest.unstable_mockModule('../../v8/flags.ts', () => ({ tuneForTrials: () => undefined }))
const { replayCommand } = await import('./replay.ts')
const { runCommand } = await import('./run.ts')

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-replay-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const at = (...names: readonly string[]): string => join(folder, ...names)
const read = (...names: readonly string[]): string => readFileSync(at(...names), 'utf8')

/** All that a command prints, on either output. */
async function said(command: () => Promise<unknown>): Promise<string> {
  let text = ''
  const spies = [process.stdout, process.stderr].map((stream) =>
    jest.spyOn(stream, 'write').mockImplementation((chunk) => Boolean((text += String(chunk)))),
  )
  await command().finally(() => spies.forEach((spy) => spy.mockRestore()))
  return stripVTControlCharacters(text)
}

const replay = (path: string, out = 'again') => said(() => replayCommand(at(path), { out: at(out) }))
const run = (path: string, out: string, platform?: string) =>
  said(() => runCommand(at(path), { world: 'sim', out: at(out), ...(platform && { platform }) }))

const SEEDED = fileURLToPath(new URL('../../../platforms/seeded-bugs/uncoordinated.ts', import.meta.url))
const schedule: Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: QUICK_UPDATES, topology: cluster({ members: 3 }) },
  steps: ['m0', 'm1', 'm2'].map((machine) => ({ when: { at: 0 }, do: 'ask-reboot', machine })),
}

/** Leaves a run in `run`. */
async function stored(platform?: string): Promise<RunResult> {
  writeFileSync(at('mine.json'), formatSchedule(schedule))
  await run('mine.json', 'run', platform)
  return parseResult(read('run/result.json'))
}

describe('the schedule of a run on another platform', () => {
  beforeEach(() => stored(SEEDED))

  test('is run on the reference with a word of that, unless a platform was typed', async () => {
    const mind = /^mind .*on the platform "uncoordinated".*: npx seatrial run \S+ --platform \S*uncoordinated\.ts/m
    expect(await run('run/schedule.json', 'again')).toMatch(mind)
    expect(await run('run/schedule.json', 'again', 'reference')).not.toMatch(/^mind/m)
    rmSync(at('run/history.jsonl'))
    expect(await run('run/schedule.json', 'run')).toMatch(mind)
  })

  test('is compared with its run, and away from it with nothing', async () => {
    expect(await replay('run/schedule.json')).toMatch(/the same verdict as before .*the same history to the byte/)
    copyFileSync(at('run/schedule.json'), at('schedule.json'))
    expect(await replay('schedule.json')).toMatch(/^replay +nothing to compare with: .*"reference".*--platform/m)
  })
})

test.each(['run', 'run/history.jsonl', 'run/schedule.json'])(
  'a replay of %s leads with the promise that was found',
  async (path) => {
    const result = await stored(SEEDED)
    const [first, ...others] = violatedBy(result.judgement)
    const invariant = others.at(-1) ?? ''
    expect([first, '']).not.toContain(invariant)
    writeFileSync(at('run/result.json'), formatResult({ ...result, origin: { seed: 1, run: 5, invariant } }))
    expect(/^ {2}✘ (\S+)/m.exec(await replay(path))?.[1]).toBe(invariant)
    expect(/^ {2}✘ (\S+)/m.exec(read('again/summary.txt'))?.[1]).toBe(invariant)
    expect(/^ {2}✘ (\S+)/m.exec(await said(() => judgeAgain(at(path), {})))?.[1]).toBe(invariant)
  },
)

describe('a schedule that was edited in its run', () => {
  const edited = formatSchedule({ ...schedule, seed: 2 })
  beforeEach(async () => {
    await stored()
    writeFileSync(at('run/schedule.json'), edited)
  })

  test('is not what the run stands for, and the replay says how to play it', async () =>
    expect(await replay('run')).toMatch(/^mind .*schedule\.json: differs .*: npx seatrial replay \S*schedule\.json/m))

  test('is played where it is named', async () => {
    expect(await replay('run/schedule.json', 'run')).toMatch(/^replay +nothing to compare with: .* differs /m)
    expect([read('run/schedule.json'), existsSync(at('run/schedule.edited.json'))]).toEqual([edited, false])
  })

  test('is kept, each time, where another run is written there', async () => {
    expect(await replay('run', 'run')).toMatch(/^mind .*schedule\.edited\.json$/m)
    writeFileSync(at('run/schedule.json'), '{ half done')
    expect(await run('mine.json', 'run')).toMatch(/^mind .*schedule\.edited-2\.json$/m)
    expect([read('run/schedule.edited.json'), read('run/schedule.edited-2.json')]).toEqual([edited, '{ half done'])
  })

  test('is none where it was only laid out anew', async () => {
    writeFileSync(at('run/schedule.json'), `\ufeff${JSON.stringify(schedule, null, 4).replaceAll('\n', '\r\n')}`)
    expect(await replay('run', 'run')).not.toMatch(/^mind/m)
  })
})

test('a result that is cut off is said to be, with what still serves', async () => {
  await stored()
  const whole = read('run/result.json')
  const report = () => reportCommand(at('run'), { format: 'terminal' })
  const cut = /result\.json: is cut short at line \d+; the history beside it is whole: npx seatrial judge \S*run/
  for (const length of [0, 500, whole.length - 50, whole.lastIndexOf('},') + 1, whole.length - 2]) {
    writeFileSync(at('run/result.json'), whole.slice(0, length))
    await expect(report()).rejects.toThrow(cut)
    await expect(replay('run')).rejects.toThrow(cut)
  }
  expect(await replay('run/schedule.json')).toContain('the same history to the byte')
  writeFileSync(at('run/history.jsonl'), read('run/history.jsonl').slice(0, -50))
  await expect(report()).rejects.toThrow(/is cut short at line \d+$/)
  writeFileSync(at('run/result.json'), whole.replace('"events": [', '"events" ['))
  await expect(report()).rejects.toThrow('not JSON')
})

test.each(['run/mine.html', 'page.html', 'else where/page.html'])('%s links to the other finds', async (out) => {
  const result = await stored(SEEDED)
  const find = { fingerprint: 'f', invariant: 'x', says: '', seed: 1, run: 1, times: 1, steps: 1, folder: 'finds/2-x' }
  const tally = { seed: 1, runs: 1, ms: 1, virtualMs: 1, goals: {}, steps: {}, violated: [], undecided: 0 }
  const run = out === 'page.html' ? 'a #1 & b' : 'run'
  for (const name of [run, 'else where']) mkdirSync(at(name), { recursive: true })
  writeFileSync(at(run, 'result.json'), formatResult({ ...result, hunt: { ...tally, finds: [find] } }))
  await reportCommand(at(run), { format: 'html', out: at(out) })
  const [, href = ''] = /href="([^"]*report\.html)"/.exec(read(out)) ?? []
  expect(fileURLToPath(new URL(href, pathToFileURL(at(out))))).toBe(at(run, 'finds/2-x/report.html'))
})
