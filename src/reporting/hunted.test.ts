import { expect, test } from '@jest/globals'
import { formats } from './formats/index.ts'
import { joinHunts, type Hunted, resultOfHunt } from './hunted.ts'
import { parseResult, formatResult } from './result-codec.ts'
import type { HuntShare, RunResult } from './result.ts'
import { judgementOf, passingSample, violatedSample } from './sample-result.ts'
import { HuntsOverlap } from './shares.ts'

const held = passingSample()
const violated = violatedSample()

/** A run that shows a bug by this promise. */
function find(promise: string, fingerprint: string, run: number, steps = 2): RunResult {
  const violation = { says: `${promise} broke`, at: 1, events: [] }
  return {
    ...violated,
    judgement: judgementOf({ [promise]: { kind: 'violated', violation } }, 'violated'),
    schedule: { ...violated.schedule, steps: violated.schedule.steps.slice(0, steps) },
    origin: { seed: 7, run, fingerprint, times: 3 },
  }
}

const share = (part: Partial<HuntShare>): HuntShare => ({ seed: 7, options: '', of: 3, done: [], ...part })

const hunted = (shares: readonly HuntShare[], runs: readonly RunResult[], looked = 100): Hunted => ({
  runs,
  hunt: {
    ...{ seed: 7, runs: looked, ms: 10, virtualMs: 1000, undecided: 1, waiting: 1 },
    ...{ goals: { a: 1 }, steps: { hang: 2 }, judged: { x: 4 }, violated: [], shares },
  },
})

const drains = find('locks-drain', 'drains', 5)
const shards = [
  hunted([share({ done: [1] })], [held]),
  hunted([share({ done: [2] })], [find('reboot-limit', 'limit', 70), drains]),
  hunted([share({ done: [3] })], [find('reboot-limit', 'limit', 130, 1)]),
]

test('a run that held answers for hunts with the same options, and for no other', () => {
  const open = { ...held, judgement: judgementOf({ x: { kind: 'undecided', why: 'it did not run' } }, 'undecided') }
  const of = (run: RunResult, seed: number, options: string) =>
    hunted([share({ seed, options, of: 1, done: [1] })], [run])
  const verdictOf = (...hunts: Hunted[]) => resultOfHunt(joinHunts(hunts))?.judgement.verdict
  expect(verdictOf(of(open, 1, '--units a'), of(held, 2, '--units a'))).toBe('holds')
  expect(verdictOf(of(open, 1, '--units a'), of(held, 2, '--units b'))).toBe('undecided')
  expect(verdictOf(of(held, 1, ''), of(violated, 2, '--platform a'), of(open, 3, '--units a'))).toBe('violated')
  expect(verdictOf(joinHunts([of(open, 1, '--units a'), of(held, 2, '')]), of(held, 3, ''))).toBe('undecided')
})

test('shards that never put their promise to the test are undecided, though another hunt did', () => {
  const id = held.judgement.invariants[0]!.id
  const sought = [1, 2].map((index) => hunted([share({ options: `--invariant ${id}`, of: 2, done: [index] })], [held]))
  const other = hunted([share({ of: 1, done: [1] })], [held])
  const judging = { ...other, hunt: { ...other.hunt, judged: { [id]: 1 } } }
  expect(resultOfHunt(joinHunts([...sought, judging]))?.judgement.verdict).toBe('undecided')
})

test('a promise that had cases, and was decided in none, leaves the whole hunt undecided', () => {
  const invariant = held.judgement.invariants[0]!.id
  const verdict = (of: number, cases: number) => {
    const { hunt, runs } = hunted([share({ of, done: [1] })], [held])
    const shortestUndecided = { schedule: held.schedule, invariant, why: 'it cannot tell' }
    return resultOfHunt({ runs, hunt: { ...hunt, shortestUndecided, judged: { [invariant]: cases } } })?.judgement
      .verdict
  }
  expect([verdict(1, 0), verdict(1, 1), verdict(2, 0)]).toEqual(['undecided', 'holds', 'holds'])
})

test('every report of such a hunt names the schedule of which it speaks, which is not the one that it shows', () => {
  const invariant = held.judgement.invariants[0]!.id
  const { hunt, runs } = hunted([share({ of: 1, done: [1] })], [held])
  const shortestUndecided = { schedule: held.schedule, invariant, why: 'it cannot tell' }
  const result = resultOfHunt({ runs, hunt: { ...hunt, shortestUndecided, judged: { [invariant]: 0 } } })!
  for (const { render } of formats)
    expect(render(result, { colour: false })).toContain('undecided.json: it cannot tell')
})

test('a find is not said to have met what other schedules of its hunt met', () => {
  const goals = [{ id: 'a', says: 'only another schedule came here', met: false, events: [] }]
  const { render } = formats.find(({ id }) => id === 'terminal')!
  const told = (run: RunResult) => {
    const result = resultOfHunt(
      hunted([share({ of: 1, done: [1] })], [{ ...run, judgement: { ...run.judgement, goals } }]),
    )
    return render(result!, { colour: false }).includes('only another schedule')
  }
  expect([told(held), told(violated)]).toEqual([true, false])
})

test('any promise is left open, also one that the shortest undecided schedule is not about, and beside another hunt', () => {
  const [first, second] = held.judgement.invariants.map(({ id }) => id)
  const shortestUndecided = { schedule: held.schedule, invariant: first!, why: 'it cannot tell' }
  const seen = { shortestUndecided, open: { [first!]: 1, [second!]: 2 }, judged: { [first!]: 5, [second!]: 0 } }
  const parts = [1, 2].map((index) => {
    const { hunt, runs } = hunted([share({ options: '--platform mine', of: 2, done: [index] })], [held])
    return { runs, hunt: { ...hunt, ...seen } }
  })
  const other = hunted([share({ of: 1, done: [1] })], [held])
  const judging = { ...other, hunt: { ...other.hunt, judged: { [second!]: 1 } } }
  for (const hunts of [parts, [...parts, judging]]) {
    const open = resultOfHunt(joinHunts(hunts))?.judgement.invariants.filter(({ verdict }) => verdict.kind !== 'holds')
    expect(open).toMatchObject([
      { id: second, verdict: { why: 'no schedule of the hunt decided it, and 4 left it open' } },
    ])
  }
})

test('shards make one hunt: sums, and each bug once by its smallest schedule, the one that matters most first', () => {
  const all = joinHunts(shards)
  expect(all.hunt).toMatchObject({
    ...{ runs: 300, ms: 30, virtualMs: 3000, undecided: 3, waiting: 3, goals: { a: 3 }, steps: { hang: 6 } },
    ...{ judged: { x: 12 }, shares: [share({ done: [1, 2, 3] })], violated: ['reboot-limit', 'locks-drain'] },
    finds: [
      { fingerprint: 'limit', run: 130, times: 6, steps: 1 },
      { fingerprint: 'drains', run: 5, times: 3, steps: 2, folder: 'finds/2-locks-drain' },
    ],
  })
  expect(all.hunt.missing).toBeUndefined()
  expect(joinHunts(shards.toReversed())).toEqual(all)
  expect(joinHunts([joinHunts(shards.slice(1)), shards[0]!])).toEqual(all)
  const result = resultOfHunt(all)!
  expect(parseResult(formatResult(result))).toEqual(result)
})

test('a shard that came twice counts once, and the whole one in place of one that was cut short', () => {
  const cut = hunted([share({ cut: [3] })], [held], 20)
  expect(joinHunts([cut, ...shards, ...shards])).toEqual(joinHunts(shards))
  expect(() => joinHunts([joinHunts(shards.slice(0, 2)), joinHunts(shards.slice(1))])).toThrow(HuntsOverlap)
})

test('what only a hunt has found that does not count is found all the same', () => {
  const short = hunted([share({ of: 1, done: [1] })], [held], 1)
  const long = hunted([share({ of: 1, cut: [1] })], [drains], 136)
  expect(joinHunts([short, long]).hunt.finds).toMatchObject([{ fingerprint: 'drains', times: 3 }])
})

test('why the harness failed in one shard is told beside the find of another', () => {
  const assumptions = [{ id: 'harness-sound', says: '', broken: { why: 'the world did not come up', events: [] } }]
  const failed: RunResult = { ...held, judgement: { ...held.judgement, verdict: 'harness-fault', assumptions } }
  const all = joinHunts([hunted([share({ cut: [1] })], [failed]), ...shards.slice(1)])
  expect(all.hunt.missing).toEqual([expect.stringContaining('did not come up'), 'the end of shard 1/3 of seed 7'])
  expect(joinHunts([all]).hunt.missing).toEqual(all.hunt.missing)
})

test('no report of a hunt says less than it knows', () => {
  const said = (format: string, result: RunResult) =>
    formats.find(({ id }) => id === format)!.render(result, { colour: false })
  const partial = resultOfHunt(joinHunts([shards[1]!]))!
  expect(said('html', partial)).not.toContain('no verdict below counts')
  const { hunt } = shards[0]!
  const aside = said('html', { ...held, hunt: { ...hunt, broken: { 'reboot-limit': 2 } } })
  expect(aside).toContain('Broken: reboot-limit')
  expect(aside).not.toContain('All others held')
  const origin = { seed: 7, run: 1, shrunk: { fromSteps: 18, runs: 0, ms: 0 } }
  for (const format of ['terminal', 'markdown']) {
    expect(said(format, { ...violated, origin, hunt: { ...hunt, ended: 'interrupted' } })).toMatch(
      /until it was interrupted.*not shrunk/,
    )
  }
})

test('shards for a promise that none of them has judged are undecided together', () => {
  const options = '--invariant reboot-limit'
  const both = [1, 2].map((index) => hunted([share({ options, of: 2, done: [index] })], [held]))
  const verdicts = [both[0]!, joinHunts(both)].map((each) => resultOfHunt(each)?.judgement.verdict)
  expect(verdicts).toEqual(['holds', 'undecided'])
})

test('what is missing is said, and is never green', () => {
  const [first, second] = shards as [Hunted, Hunted]
  const alone = joinHunts([first, hunted([share({ cut: [2] })], [held])], ['shards/4: cannot be read'])
  expect(alone.hunt.missing).toEqual([
    ...['shards/4: cannot be read', 'shard 3/3 of seed 7', 'the end of shard 2/3 of seed 7'],
  ])
  expect(resultOfHunt(alone)?.judgement.verdict).toBe('harness-fault')
  expect(resultOfHunt(joinHunts([first]))?.judgement.verdict).toBe('harness-fault')
  expect(resultOfHunt(joinHunts([second]))?.judgement.verdict).toBe('violated') // a find is one, whatever else is missing
  expect(resultOfHunt(joinHunts([hunted([share({ of: 1, done: [1] })], [held])]))?.judgement.verdict).toBe('holds')
})
