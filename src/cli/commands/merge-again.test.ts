// A result of `merge`, or of a campaign that did not come to its end, is joined with what it lacked.

import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { parseResult } from '../../reporting/result-codec.ts'
import type { HuntShare, HuntSummary } from '../../reporting/result.ts'
import { passingSample } from '../../reporting/sample-result.ts'
import { writeHunt } from '../hunt-directory.ts'
import { openDirectory } from '../run-directory.ts'
import { mergeCommand } from './merge.ts'

let folder: string
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-merge-'))
  for (const output of [process.stdout, process.stderr]) jest.spyOn(output, 'write').mockReturnValue(true)
  for (const index of [1, 2, 3]) await hunted(`s${index}`, { done: [index] })
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(folder, { recursive: true, force: true })
})
const at = (name: string) => join(folder, name)
const said = (output: NodeJS.WriteStream) => jest.mocked(output).write.mock.calls.join('').replaceAll(at('/'), '')

async function hunted(name: string, share: Partial<HuntShare>, more: Partial<HuntSummary> = {}, run = passingSample()) {
  using directory = openDirectory(at(name), { startedAt: new Date(0), world: 'sim', called: 'hunt' })
  const sums = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, goals: {}, steps: {}, violated: [] }
  const shares = [{ seed: 7, options: '', of: 3, runs: 192, done: [], ...share }]
  await writeHunt(directory, { hunt: { ...sums, ended: 'runs', shares, ...more }, runs: [run] })
}

async function merge(names: string, out = 'out') {
  jest.clearAllMocks()
  const exit = await mergeCommand(names.split(' ').map(at), { out: at(out) })
  const { hunt } = parseResult(readFileSync(join(at(out), 'result.json'), 'utf8'))
  return { exit, runs: hunt?.runs, missing: hunt?.missing }
}
const WHOLE = { exit: 0, runs: 192, missing: undefined }

test('promises, goals and steps of one’s own are told as the results have them, without their config', async () => {
  const run = passingSample()
  const own = { ...run.judgement.invariants[0]!, id: 'mine', cases: 'outage' }
  const seen = { judged: { mine: 5, idle: 0 }, goals: { fast: 2, never: 0 }, steps: { odd: 3 }, inVain: { odd: 3 } }
  const judgement = { ...run.judgement, invariants: [...run.judgement.invariants, own] }
  await hunted('own', { seed: 8, of: 1, runs: 64, done: [1] }, { ...seen, seed: 8 }, { ...run, id: 'z', judgement })
  await merge('s1 s2 s3 own')
  const lines = [
    /^kept .*mine \(5 outages\)$/m,
    /^untried +idle had no case/m,
    /^met +fast \(2\)$/m,
    /^not met .*, never$/m,
  ]
  for (const line of [...lines, /^untried +no step "odd" was seen to take effect/m])
    expect(said(process.stdout)).toMatch(line)
})

test('a whole shard whose beginning is in the sums of a merge is said to be left out', async () => {
  await hunted('cut', { cut: [2] }, { runs: 1, ended: 'time' })
  await merge('s1 cut', 'm')
  expect(await merge('m s2 s3')).toEqual({ exit: 3, runs: 129, missing: ['the end of shard 2/3 of seed 7'] })
  expect(said(process.stderr)).toMatch(/^mind +s2: left out, .* shard 2\/3 of seed 7.*join the hunts themselves\n$/)
  for (const names of ['m s1 s2 s3', 's3 s2 m m s1', 'cut s1 s2 s2 s3']) {
    expect([await merge(names), said(process.stderr)]).toEqual([WHOLE, ''])
  }
})

test('a merge of shards with fewer --runs gives way to those with more', async () => {
  for (const index of [1, 2]) await hunted(`few${index}`, { done: [index], runs: 96 }, { runs: 32 })
  await merge('few1 few2', 'm')
  expect(await merge('m s1 s2 s3')).toEqual(WHOLE)
})

test.each([
  'what was left when the campaign vanished from the server',
  'what was left when the campaign could not be led on (OOM)',
  'what the server had when it stopped answering',
  'share 2 (it never ends well)',
])('a campaign lacks %s until all of its shares are there', async (what) => {
  await hunted('campaign', { done: [1] }, { ended: 'interrupted', missing: [what] })
  expect(await merge('campaign s3', 'm')).toMatchObject({ exit: 3, missing: [what, 'shard 2/3 of seed 7'] })
  expect([await merge('campaign s2 s3'), await merge('m s2')]).toEqual([WHOLE, WHOLE])
})

test('one that time has ended does not tell its shares, and goes on lacking one that failed', async () => {
  const missing = ['share 2 (it never ends well)']
  await hunted('campaign', {}, { ended: 'time', missing, shares: [{ seed: 7, options: '', of: 1, done: [1] }] })
  expect(await merge('campaign', 'm')).toMatchObject({ exit: 3, missing })
  expect(await merge('m')).toMatchObject({ exit: 3, missing })
})

test('shards that could not be read can be added, also one by one', async () => {
  await merge('s1 bad2 bad3', 'm')
  expect(await merge('m s2', 'n')).toMatchObject({ exit: 3, missing: ['shard 3/3 of seed 7'] })
  expect([await merge('m s2 s3'), await merge('n s3')]).toEqual([WHOLE, WHOLE])
})

test('what could not be read, and may have been another hunt, is made up for by no shard', async () => {
  await hunted('night', { seed: 8, of: 1, runs: 64, done: [1] }, { seed: 8 })
  await hunted('cut', { cut: [3] }, { runs: 1, ended: 'time' })
  for (const first of ['s1 s2 s3 bad', 's1 s2 bad worse', 's1 s2 night bad', 's1 s2 cut bad']) {
    await merge(first, 'm')
    const { exit, missing } = await merge('m s1 s2 s3')
    expect([first, exit, missing?.[0]]).toEqual([first, 3, expect.stringContaining(at('bad'))])
    expect(said(process.stderr)).toMatch(/^mind +m: .*join the hunts themselves\n$/)
  }
})
