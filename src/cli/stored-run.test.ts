import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals'
import { formatLine, type HistoryHeader } from '../history/codec.ts'
import { formatResult } from '../reporting/result-codec.ts'
import type { RunResult } from '../reporting/result.ts'
import { passingSample } from '../reporting/sample-result.ts'
import { formatSchedule } from '../schedule/codec.ts'
import { headerOf } from './run-directory.ts'
import { platformBeside, platformOf, readRun, runBeside } from './stored-run.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-stored-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const result = passingSample()
const { schedule, events } = result
const put = (name: string, text: string): string => {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}
const killed = (header: HistoryHeader = headerOf(result), ...lines: readonly string[]) =>
  put('history.jsonl', [formatLine(header), ...events.slice(0, 3).map(formatLine), ...lines].join(''))

describe('what was run before', () => {
  test('is what its result says, and what its history says where it was killed', async () => {
    killed(undefined, '{"id":"m0/')
    const before = await readRun(folder)
    expect(before).toMatchObject({ schedule, world: result.world, events: events.slice(0, 3) })
    expect(before?.judgement).toBeUndefined()
    put('result.json', formatResult(result))
    expect(await readRun(folder)).toMatchObject({ schedule, judgement: result.judgement })
  })

  test('is a schedule where there is no more', async () => {
    expect(await readRun(put('schedule.json', formatSchedule(schedule)))).toBeUndefined()
    expect(await readRun(folder)).toBeUndefined()
    await expect(readRun(join(folder, 'result.json'))).rejects.toThrow(/result\.json: there is no such file$/)
  })

  test('cannot be played again where it was worked by hand and killed', async () => {
    const ordered = { id: 'c/9', at: 9, source: 'c', seq: 9, kind: 'step.applied', step: 99, does: 'hang' } as const
    killed(undefined, formatLine(ordered))
    await expect(readRun(folder)).rejects.toThrow(/it was worked by hand and killed/)
    const lacking = put('schedule.json', formatSchedule(schedule))
    await expect(runBeside(lacking)).rejects.toThrow(/schedule\.json: it was worked by hand and killed/)
    put('result.json', '')
    expect(await runBeside(lacking)).toBeUndefined()
  })
})

describe('the platform of a run', () => {
  const on = async (of: Partial<RunResult>) => {
    put('result.json', formatResult({ ...result, platform: 'reference', replay: 'npx seatrial replay x', ...of }))
    return platformOf('x', (await readRun(folder))!)
  }

  test('is the reference, unless the run names another', async () => {
    expect(await on({})).toBeUndefined()
    await expect(on({ platform: 'mine' })).rejects.toThrow(
      'x: ran on the platform "mine"; type: seatrial replay x --platform <its module>',
    )
  })

  test('is looked for where it was, also by the command that older results show', async () => {
    const missing = 'x: ran on the platform "mine", and ./gone.ts is not there; type: seatrial replay x --platform'
    await expect(on({ platform: 'mine', platformPath: './gone.ts' })).rejects.toThrow(missing)
    await expect(on({ platform: 'mine', replay: 'npx seatrial replay x --platform ./gone.ts' })).rejects.toThrow(
      missing,
    )
  })

  test('is that of the run in whose directory a schedule is', () => {
    const alone = put('schedule.json', formatSchedule(schedule))
    expect(platformBeside(alone)).toBeUndefined()
    killed(headerOf({ ...result, platform: 'mine', platformPath: './mine.ts' }))
    expect(platformBeside(alone)).toMatchObject({ platform: 'mine', platformPath: './mine.ts' })
  })
})

test('what a hunt had drawn was on the platform of its find', () => {
  killed({ ...headerOf(result), platform: 'mine', platformPath: './mine.ts' })
  expect(platformBeside(put('drawn.json', formatSchedule(schedule)))).toMatchObject({ platformPath: './mine.ts' })
})
