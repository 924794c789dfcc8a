import { expect, test } from '@jest/globals'
import { faultScheduleOf } from '../../containers/trial/codec.ts'
import { runTrial, type Trial } from '../../containers/trial/conductor.ts'
import { huntContainers } from '../../containers/trial/hunt.ts'
import type { StartSubject } from '../../containers/trial/ports.ts'
import { type ContainerResult, verdictOf } from '../../containers/trial/result.ts'
import { shop } from '../../containers/trial/shop-fixture.ts'
import { againWords, cautions, containerHeadline } from '../../reporting/containers/headline.ts'
import { toldOf } from './results.ts'

const { signal } = new AbortController()

const resultOf = (trial: Trial): ContainerResult => ({
  ...{ seatrial: 'container-result', version: 1, id: 'x', compose: [], workload: 'test', wallMs: 1, replay: '' },
  ...{ trial, verdict: verdictOf(trial), environment: { seatrial: '1', node: 'v24', startedAt: '' } },
})

/** The shop with its driver and these other commands, cut off at the wrong moment. */
async function run(others: readonly string[], down: readonly string[] = [], at = '4.8s'): Promise<ContainerResult> {
  const { clock, start: open } = shop()
  const start: StartSubject = async () => {
    const subject = await open(signal)
    return {
      ...subject,
      runner: { ...subject.runner, list: async () => ['parallel_driver_add', ...others] },
      down: async () => down.map((service) => ({ service, how: 'ended with 7', output: '' })),
    }
  }
  const steps = [{ at, do: 'cut', service: 'a', peer: 'b', for: '700ms' }]
  const schedule = faultScheduleOf({ seatrial: 'container-schedule', version: 1, steps })
  return resultOf(await clock.through(runTrial(schedule, { start, clock, signal })))
}

test('where only drivers were judged, the headline says so, and what would help', async () => {
  const result = await run([])
  expect(containerHeadline(result)).toBe('1 promise holds, through 1 fault, but no check has judged the services.')
  expect(cautions(result)).toEqual([expect.stringContaining('eventually_')])
})

test.each(['anytime_a', 'eventually_a', 'finally_a'])('%s is a check', async (check) => {
  const result = await run([check], [], '1s')
  expect([containerHeadline(result), ...cautions(result)]).toEqual(['2 promises hold, through 1 fault.'])
})

test('an assertion in any run of a hunt is a check', async () => {
  const promises = [{ id: 'always: x', says: 'x', verdict: 'held', cases: 1 }] as const
  const hunt = { seed: 1, runs: 3, ended: 'time', faults: { cut: 2 }, refused: {}, goals: [], promises } as const
  expect(cautions({ ...(await run([])), hunt })).toEqual([])
})

test('the headline names each service that stays away, beside what broke first', async () => {
  expect(containerHeadline(await run(['finally_count'], ['c']))).toMatch(/code 1: counted .*\. Also, c ended with 7\.$/)
  expect(containerHeadline(await run([], ['b', 'c']))).toMatch(/700ms, b ended with 7\. Also, c ended with 7\.$/)
  expect(containerHeadline(await run(['anytime_a', 'finally_count']))).toMatch(/\. Also, 1 more promise broke\.$/)
})

test.each([
  [true, /Made small/],
  [false, /of the hunt\. Nothing smaller came of \d+ more runs\.$/],
])('a find is said to be made small only if it was: %s', async (showsAgain, words) => {
  let isFound = false
  const world = shop({ chance: () => showsAgain || !isFound })
  const options = { ...world, signal, seed: 1, lastsMs: 15_000, budgetMs: 3_600_000, maxRuns: 100 }
  const hunt = await world.clock.through(huntContainers({ ...options, onFind: () => void (isFound = true) }))
  expect(againWords({ ...resultOf(hunt.found!.trial), hunt: toldOf(hunt, 1) })).toMatch(words)
})
