import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { parseResult } from '../../reporting/result-codec.ts'
import type { HuntSummary, RunResult } from '../../reporting/result.ts'
import { passingSample, violatedSample } from '../../reporting/sample-result.ts'
import { parseSchedule } from '../../schedule/codec.ts'
import { UsageError } from '../exit.ts'
import { writeHunt } from '../hunt-directory.ts'
import { openDirectory } from '../run-directory.ts'
import { restOfHunt } from '../stored-head.ts'
import { mergeCommand } from './merge.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'seatrial-merge-'))
  for (const output of [process.stdout, process.stderr]) jest.spyOn(output, 'write').mockReturnValue(true)
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(folder, { recursive: true, force: true })
})
const at = (...names: readonly string[]) => join(folder, ...names)
const merged = (): RunResult => parseResult(readFileSync(at('merged', 'result.json'), 'utf8'))
const merge = (...names: readonly string[]) =>
  mergeCommand(
    names.map((name) => at(name)),
    { out: at('merged') },
  )

const find = (fingerprint: string): RunResult => ({ ...violatedSample(), origin: { seed: 7, run: 3, fingerprint } })

/** A shard as `hunt --shard` leaves it. */
async function shard(index: number, ...runs: readonly RunResult[]): Promise<void> {
  using directory = openDirectory(at('shards', `${index}`), { startedAt: new Date(0), world: 'sim', called: 'shard' })
  const finds = runs.map((run, place) => ({
    ...{ fingerprint: run.origin?.fingerprint ?? '', invariant: 'x', says: '', seed: 7, run: 3, times: 1, steps: 1 },
    ...(place > 0 && { folder: `finds/${place + 1}-x` }),
  }))
  const sums = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, goals: {}, steps: {}, violated: [] }
  const hunt = { ...sums, finds, shares: [{ seed: 7, options: '', of: 3, done: [index] }] }
  await writeHunt(directory, { hunt, runs: runs.length > 0 ? runs : [passingSample()] })
}

test('joins a folder of shards: each bug is a run that can be replayed from there', async () => {
  await shard(1, find('a'), find('b'))
  await shard(2)
  await shard(3, find('b'))
  expect(await merge('shards')).toBe(1)
  const { hunt, replay } = merged()
  expect(hunt).toMatchObject({ runs: 192, finds: [{ fingerprint: 'a' }, { fingerprint: 'b', times: 2 }] })
  expect(hunt?.missing).toBeUndefined()
  expect(replay).toContain(at('merged'))
  const [, second] = hunt?.finds ?? []
  expect(readFileSync(at('merged', second?.folder ?? '', 'summary.txt'), 'utf8')).toContain(second?.folder)
  await shard(1) // a hunt that is written over another leaves none of its finds
  expect(existsSync(at('shards', '1', 'finds'))).toBe(false)
})

test('the schedule on which an undecided verdict rests lies beside the report, and is the one to replay', async () => {
  const sample = passingSample()
  const invariant = sample.judgement.invariants[0]!.id
  for (const [options, steps, cases] of [
    ['--platform mine', sample.schedule.steps, 0],
    ['', [], 1],
  ] as const) {
    using directory = openDirectory(at('shards', `${cases}`), { startedAt: new Date(0), world: 'sim', called: 'hunt' })
    const sums = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 1, goals: {}, steps: {}, violated: [] }
    const shortestUndecided = { schedule: { ...sample.schedule, steps }, invariant, why: `of ${steps.length} steps` }
    const seen = { shortestUndecided, judged: { [invariant]: cases }, shares: [{ seed: 7, options, of: 1, done: [1] }] }
    await writeHunt(directory, { hunt: { ...sums, ...seen }, runs: [sample] })
  }
  expect(await merge('shards')).toBe(4)
  expect(merged().replay).toContain(at('merged', 'undecided.json'))
  expect(parseSchedule(readFileSync(at('merged', 'undecided.json'), 'utf8')).steps).toEqual(sample.schedule.steps)
})

test('the shortest undecided schedule of all shards is named, and lies beside the report', async () => {
  const sample = passingSample()
  const undecided = (seed: number) => ({ schedule: { ...sample.schedule, seed }, invariant: 'x', why: `it is ${seed}` })
  for (const index of [1, 2]) {
    using directory = openDirectory(at('shards', `${index}`), { startedAt: new Date(0), world: 'sim', called: 'shard' })
    const sums = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 1, goals: {}, steps: {}, violated: [] }
    const shares = [{ seed: 7, options: '', of: 2, done: [index] }]
    const hunt = { ...sums, shares, shortestUndecided: undecided(10 - index) }
    await writeHunt(directory, { hunt, runs: [sample] })
  }
  expect(await merge('shards')).toBe(0)
  expect(parseSchedule(readFileSync(at('merged', 'undecided.json'), 'utf8'))).toEqual(undecided(8).schedule)
  const printed = jest.spyOn(process.stdout, 'write').mock.calls.map(([text]) => String(text))
  expect(printed.join('')).toMatch(/2 schedules did not settle.*\n +the shortest is undecided.json: x, it is 8\n/)
})

test('is not green while a shard is missing or broken, and is once it is there', async () => {
  await shard(1)
  await shard(2)
  mkdirSync(at('shards', '3'))
  expect(await merge('shards')).toBe(3)
  writeFileSync(at('shards', '3', 'result.json'), '{"seatrial":"result","ver')
  expect(await merge('shards')).toBe(3)
  expect(merged().hunt?.missing).toEqual([expect.stringContaining(at('shards', '3')), 'shard 3/3 of seed 7'])
  rmSync(at('shards', '3'), { recursive: true })
  expect(await merge('shards')).toBe(3)
  await shard(3)
  expect(await merge('shards')).toBe(0)
  expect(await merge('nowhere')).toBe(3)
})

test('what a partial result lacks can be added to it', async () => {
  await shard(1)
  await shard(2)
  expect(await merge('shards')).toBe(3)
  await shard(3)
  expect(await mergeCommand([at('merged'), at('shards', '3')], { out: at('whole') })).toBe(0)
  await expect(merge('merged', 'shards/3')).rejects.toThrow(UsageError) // it would be written over what is read
})

test('one that comes to nothing does not leave the verdict of the last one', async () => {
  await shard(1)
  await merge('shards')
  expect(await merge('gone')).toBe(3)
  expect(existsSync(at('merged', 'result.json'))).toBe(false)
})

test('what it is to join is not taken away with the folder that it writes to', async () => {
  await shard(1, find('a'), find('b'))
  const out = at('shards', '1')
  for (const given of ['result.json', join('finds', '2-x')]) {
    await expect(mergeCommand([join(out, given)], { out })).rejects.toThrow('is one of the hunts')
  }
})

test('a result stands for its hunt, with all finds', async () => {
  await shard(1, find('a'), find('b'))
  await merge(join('shards', '1', 'result.json'))
  expect(merged().hunt?.finds).toHaveLength(2)
})

test('a find whose folder cannot be made is printed, and so is the verdict', async () => {
  await shard(1, find('a'), find('b'))
  await merge('shards')
  const blocked = at('merged', merged().hunt?.finds?.[1]?.folder ?? '')
  rmSync(blocked, { recursive: true })
  writeFileSync(blocked, 'in the way')
  jest.clearAllMocks()
  expect(await merge('shards')).toBe(1)
  const printed = jest.mocked(process.stdout).write.mock.calls.join('')
  expect(printed).toMatch(/VIOLATED[^]*save this, of finds\/2-[\w-]+, as a file[^]*"seatrial": "schedule"/)
})

test('whoever replays or judges its one run is told of the other finds, and of what is missing', async () => {
  await shard(1, find('a'), find('b'))
  await shard(2)
  expect(restOfHunt(at('shards', '2'))).toEqual([])
  await merge('shards')
  expect(restOfHunt(at('merged'))).toEqual([
    'this is one of the 128 schedules of a hunt without an answer (not looked at: shard 3/3 of seed 7)',
    expect.stringMatching(/^another find: npx seatrial replay \S+merged.finds.2-/),
  ])
})

/** A hunt of seed 7 that has found nothing, or this. */
async function hunted(path: string, more: Partial<HuntSummary>, run = passingSample()): Promise<void> {
  using directory = openDirectory(at(path), { startedAt: new Date(0), world: 'sim', called: 'hunt' })
  const sums = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, goals: {}, steps: {}, violated: [] }
  await writeHunt(directory, { hunt: { ...sums, ended: 'runs', ...more }, runs: [run] })
}
const night = (seed: number) => ({ seed, shares: [{ seed, options: '', of: 1, done: [1] }] })
const said = (output: NodeJS.WriteStream): string => jest.mocked(output).write.mock.calls.join('')

test('a hunt behind a link or in a hidden folder is there, each once, and a link to nothing is missing', async () => {
  await hunted('nights/a', {}) // without shares, as older versions left it: only its place tells that it is the same
  await hunted('nights/.b', night(2))
  await hunted('elsewhere', night(3), find('c'))
  const links = { c: 'elsewhere', latest: 'nights/a', loop: 'nights', 'a/loop': 'nights/a' }
  for (const [name, to] of Object.entries(links)) symlinkSync(at(to), at('nights', name))
  expect(await merge('nights', 'nights/latest')).toBe(1)
  expect(merged().hunt?.runs).toBe(192)
  expect(merged().hunt?.missing).toBeUndefined()
  rmSync(at('elsewhere'), { recursive: true })
  expect(await merge('nights')).toBe(3)
  expect(merged().hunt?.missing).toEqual([expect.stringContaining(at('nights', 'c'))])
})

test('a result in a folder hides no hunt below it, and is written anew while it has nothing of its own', async () => {
  const inPlace = () => mergeCommand([at('nights')], { out: at('nights') })
  await hunted('nights/a', night(1))
  mkdirSync(at('nights', 'b'))
  expect(await inPlace()).toBe(3)
  await hunted('nights/b', night(2))
  expect([await merge('nights'), await inPlace()]).toEqual([0, 0])
  await hunted('nights/c', night(3), find('c'))
  expect([await merge('nights'), await inPlace()]).toEqual([1, 1])
  rmSync(at('nights', 'c'), { recursive: true })
  await hunted('nights/d', night(4))
  await expect(inPlace()).rejects.toThrow('is one of the hunts')
  expect(await merge('nights')).toBe(1)
  expect(merged().hunt?.runs).toBe(256)
})

test("a hunt's directory may have other hunts in it, and other things", async () => {
  await shard(1, find('a'), find('b'))
  renameSync(at('shards', '1'), at('hunt'))
  await hunted('hunt/next', night(2), find('c'))
  await merge('hunt')
  expect(merged().hunt?.finds).toHaveLength(3)
  await hunted('plain', night(1))
  await hunted('plain/next', night(2))
  mkdirSync(at('plain', 'notes'))
  expect([await merge('plain'), merged().hunt?.runs]).toEqual([0, 128])
})

test('a shard with fewer --runs than another one lacks its end', async () => {
  const part = (index: number, runs: number) =>
    hunted(`shards/${index}-${runs}`, {
      runs: runs / 2,
      shares: [{ seed: 7, options: '', of: 2, done: [index], runs }],
    })
  await part(1, 128)
  await part(2, 512)
  expect(await merge('shards')).toBe(3)
  expect(merged().hunt?.missing).toEqual(['the end of shard 1/2 of seed 7'])
  expect(said(process.stderr)).toContain('different --runs: shard 1/2 with 128; shard 2/2 with 512')
  await part(2, 128)
  expect(await merge('shards')).toBe(3)
  await part(1, 512)
  expect([await merge('shards'), merged().hunt?.runs]).toEqual([0, 512])
})

test('says of which hunt the time was up before its --runs', async () => {
  await hunted('short', { ...night(1), ended: 'time', asked: 5000 })
  await merge('short')
  expect(said(process.stdout)).toMatch(/^ended +\S+short: its time was up before 5,000 schedules/m)
})

/** A shard of seed 7, whose hunt has so many `--runs`. */
const piece = (index: number, of: number, runs: number, run?: RunResult) =>
  hunted(`${of}/${index}`, { runs: runs / of, shares: [{ seed: 7, options: '', of, done: [index], runs }] }, run)

test('the same schedules count once, however they were split', async () => {
  await hunted('plain', { ...night(7), runs: 128 }, find('a'))
  await piece(1, 1, 64)
  await piece(1, 2, 128, find('a'))
  await piece(2, 2, 128)
  for (const index of [1, 2, 3]) await piece(index, 3, 192, index === 1 ? find('a') : undefined)
  const cases = { 'plain 2': 128, '2 plain': 128, '2 1': 128, 'plain 2/2': 128, '1 2 3 plain': 192, '2/1 3': 192 }
  for (const [names, runs] of Object.entries(cases)) {
    await merge(...names.split(' '))
    expect([names, merged().hunt]).toMatchObject([names, { runs, finds: [{ times: 1 }] }])
    expect(merged().hunt?.missing).toBeUndefined()
  }
  expect(said(process.stderr)).toBe('')
})

test('says that splits overlap where neither is known to have all of the other', async () => {
  await hunted('timed', { ...night(7), runs: 640, ended: 'time' }) // a campaign's shares leave gaps
  await hunted('plain', night(7))
  await piece(1, 2, 128)
  await piece(2, 2, 128)
  expect([await merge('timed', '2'), merged().hunt?.runs]).toEqual([0, 768])
  expect([await merge('plain', '2/1'), merged().hunt?.missing]).toEqual([3, ['shard 2/2 of seed 7']])
  expect(said(process.stderr).match(/seed 7 was hunted in one piece and in 2 shards: /g)).toHaveLength(2)
})
