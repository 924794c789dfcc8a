import { expect, test } from '@jest/globals'
import { type Scripted, scriptedRunner } from '../workload/workload-fixture.ts'
import { faultScheduleOf } from './codec.ts'
import { runTrial, type Trial } from './conductor.ts'
import { type ContainerResult, formatContainerResult, replayableOf, verdictOf, whyUndecided } from './result.ts'
import { shop } from './shop-fixture.ts'

type Script = Readonly<Record<string, Scripted>>

const [WELL, BROKEN] = [{ takesMs: 10 }, { takesMs: 10, code: 1 }]
const SEEDS = [1, 2, 3, 4, 5, 6]
const LOST = JSON.stringify({ antithesis_assert: { assert_type: 'always', message: 'none is lost', condition: false } })
const well = (...names: readonly string[]): Script => Object.fromEntries(names.map((name) => [name, WELL]))

/** @param before is played again, by what its result has of it */
function play(script: Script, { seed = 1, before, says }: { seed?: number; before?: Trial; says?: string[] } = {}) {
  const { clock, start } = shop()
  const result = { seatrial: 'container-result', version: 1, compose: [], workload: '', verdict: 'violated' }
  const stored =
    before && replayableOf(formatContainerResult({ ...result, trial: before } as unknown as ContainerResult))
  const schedule =
    stored?.schedule ?? faultScheduleOf({ seatrial: 'container-schedule', version: 1, lasts: '3s', seed })
  return clock.through(
    runTrial(schedule, {
      ...{ clock, signal: new AbortController().signal, earlier: stored?.earlier },
      start: async (signal) => ({ ...(await start(signal)), runner: scriptedRunner(clock, script, says) }),
    }),
  )
}

const ranIn = ({ events }: Trial) => new Set(events.flatMap((event) => ('command' in event ? [event.command] : [])))

test.each<[string, Script, Script]>([
  ['its ending', { parallel_driver_x: WELL, eventually_z: BROKEN }, well('eventually_a', 'finally_a')],
  ['what has set it up', { first_z: WELL, parallel_driver_x: BROKEN }, well('first_a', 'first_b')],
  ['its only driver', { singleton_driver_z: BROKEN }, well('singleton_driver_a', 'parallel_driver_a')],
  ['drivers that took turns', { parallel_driver_x: BROKEN }, well('singleton_driver_a')],
  ['its template', { 'z/parallel_driver_x': BROKEN }, well('a/parallel_driver_x', 'b/parallel_driver_x')],
])('a replay keeps %s, though the workload has more by now', async (_, script, more) => {
  for (const seed of SEEDS) {
    const before = await play(script, { seed })
    const again = await play({ ...script, ...more }, { before })
    expect([verdictOf(again), ranIn(again)]).toEqual(['violated', ranIn(before)])
  }
})

test.each<[string, Script, Script, string[]?]>([
  ['eventually_z', { parallel_driver_x: WELL, eventually_z: BROKEN }, well('parallel_driver_x')],
  ['eventually_z', { parallel_driver_x: WELL, eventually_z: BROKEN }, well('parallel_driver_x', 'eventually_a')],
  ['parallel_driver_z', { parallel_driver_z: BROKEN }, well('parallel_driver_x')],
  ['anytime_z', well('parallel_driver_x', 'anytime_z'), well('parallel_driver_x'), [LOST]],
])('a replay of what broke is undecided without %s, and holds once it is mended', async (name, was, is, says = []) => {
  const before = await play(was, { says })
  expect(verdictOf(before)).toBe('violated')
  expect(whyUndecided(await play(is, { before }))).toBe(
    `${name} of the stored run was not run: the workload has it no more`,
  )
  expect(verdictOf(await play(well(...Object.keys(was)), { before }))).toBe('holds')
})

test('and where the command that broke does not come to its end', async () => {
  const before = await play({ anytime_a: WELL, parallel_driver_z: BROKEN })
  const again = await play({ anytime_a: WELL, parallel_driver_z: { takesMs: 3_600_000 } }, { before })
  expect(whyUndecided(again)).toBe('parallel_driver_z of the stored run was not run to its end')
})

test('a replay of what has held needs none of its commands', async () => {
  const before = await play(well('parallel_driver_x', 'eventually_z'))
  expect(verdictOf(await play(well('parallel_driver_y', 'eventually_a'), { before }))).toBe('holds')
})
