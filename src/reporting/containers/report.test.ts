import { expect, test } from '@jest/globals'
import { faultScheduleOf } from '../../containers/trial/codec.ts'
import { runTrial, type Trial } from '../../containers/trial/conductor.ts'
import { huntContainers } from '../../containers/trial/hunt.ts'
import type { StartSubject } from '../../containers/trial/ports.ts'
import { type ContainerResult, formatContainerResult, replayableOf, verdictOf } from '../../containers/trial/result.ts'
import { shop } from '../../containers/trial/shop-fixture.ts'
import { parseContainerResult } from '../../containers/trial/stored-result.ts'
import { containerHeadline } from './headline.ts'
import { containerPage } from './page.ts'
import { containerSummary } from './summary.ts'

async function resultOf(steps: readonly object[], options = {}): Promise<ContainerResult> {
  const world = shop(options)
  const schedule = faultScheduleOf({ seatrial: 'container-schedule', version: 1, steps })
  const trial = await world.clock.through(runTrial(schedule, { ...world, signal: new AbortController().signal }))
  return {
    ...{ seatrial: 'container-result', version: 1, id: 'x', compose: ['compose.yaml'], workload: 'test:/test' },
    ...{ trial, verdict: verdictOf(trial), wallMs: 12_000, replay: 'npx seatrial replay reports/runs/x' },
    environment: { seatrial: '1', node: 'v24', startedAt: '2026-01-01T00:00:00Z' },
  }
}

const cut = { at: '4.8s', do: 'cut', service: 'a', peer: 'b', for: '700ms' }

test('somebody with a red build reads what broke, when, how often, and what to type', async () => {
  const result = await resultOf([cut])
  const hunt = {
    seed: 7,
    runs: 20,
    ended: 'found',
    faults: { cut: 9 },
    refused: { slow: 'no netem' },
    goals: [],
  } as const
  const found = { run: 4, seen: 5, of: 6, fromSteps: 4, runs: 16 }
  const summary = containerSummary({ ...result, hunt: { ...hunt, found } }, { colour: false })
  expect(summary).toMatch(
    /^✘ VIOLATED {2}When a is cut off from b for 700ms, finally_count ended with code 1: counted \d+, expected \d+\.\n/,
  )
  expect(summary).toContain('It showed in 5 of 6 runs of this schedule. Found in run 4 of the hunt.')
  expect(summary).toMatch(/00:04\.810 {2}a is cut off from b, for 700ms\n/)
  expect(summary).toMatch(/✘ finally_count ended with code 1\n +\| counted/)
  expect(summary).toContain('! slow was not tried: no netem')
  expect(summary).toMatch(/replay {3}npx seatrial replay reports\/runs\/x\n$/)
  const page = containerPage(result)
  expect(page).toMatch(/<h1>When a is cut off from b for 700ms, finally_count ended with code 1: counted/)
  expect(page).toContain('log of a')
})

test('what holds, and what cannot be set up, is said as plainly', async () => {
  const of = async (...given: Parameters<typeof resultOf>) =>
    containerSummary(await resultOf(...given), { colour: false }).split('\n')[0]
  expect(await of([])).toBe('✔ HOLDS  2 promises hold, through 0 faults.')
  expect(await of([cut], { firstFails: true })).toBe(
    '! HARNESS FAULT  The trial says nothing about the services: first_open ended with code 1: no such table.',
  )
})

test('nothing is said to hold through faults that were refused, or without the last check', async () => {
  const of = async (...given: Parameters<typeof resultOf>) =>
    containerSummary(await resultOf(...given), { colour: false })
  const [early, hang] = [
    { ...cut, at: '1s' },
    { at: '1s', do: 'hang', service: 'c', for: '1s' },
  ]
  expect(await of([cut], { refuses: ['cut'] })).toMatch(
    /^\? UNDECIDED {2}No grounds to say: each fault was refused\.[^]*! step 1 was not tried: this kernel cannot cut/,
  )
  expect(await of([early, hang], { refuses: ['cut'] })).toMatch(/^✔ HOLDS {2}2 promises hold, through 1 fault\./)
  expect(await of([early], { hangs: true })).toMatch(
    /^\? UNDECIDED .*finally_count was left out, since parallel_driver_add did not come to its end/,
  )
})

test('nor of a hunt that has come to no fault, or with none of them to the last check', async () => {
  const { trial } = await resultOf([])
  expect(verdictOf(trial, { faults: {}, checked: 0 })).toBe('undecided')
  expect(verdictOf(trial, { faults: { cut: 2 }, checked: 0 })).toBe('undecided')
  expect(verdictOf(trial, { faults: { cut: 2 }, checked: 1 })).toBe('holds')
})

test('a fault that was refused is not blamed for what broke', async () => {
  const headline = async (...steps: readonly object[]) =>
    containerHeadline({ ...(await resultOf(steps, { refuses: ['hang'] })), verdict: 'violated' })
  const hang = { at: '1s', do: 'hang', service: 'c', for: '1s' }
  expect(await headline(hang)).toMatch(/^Without any fault, /)
  expect(await headline(hang, cut)).toMatch(/^When a is cut off from b for 700ms, /)
  expect(await headline(hang, cut, { ...cut, at: '6s' })).toMatch(/^With 2 faults, /)
})

test('a promise that breaks all the time is told once, and counted', async () => {
  const { trial, ...result } = await resultOf([])
  const drivers = trial.events.filter((event) => event.kind === 'command.ended').slice(1, 10)
  const events = drivers.map((event) => ({ ...event, code: 3, output: 'no' }))
  const summary = containerSummary({ ...result, verdict: 'violated', trial: { ...trial, events } }, { colour: false })
  expect(summary).toMatch(/ended with code 3\n +\| no\n.*ended with code 3 again 8 times\n/)
})

test('what services and commands print is text and nothing else', async () => {
  const result = await resultOf([cut])
  const evil = '</pre><script>alert(1)</script>\u001b[31m'
  const trial = { ...result.trial, services: [evil], logs: { [evil]: evil } }
  const reports = containerPage({ ...result, trial }) + containerSummary({ ...result, trial }, { colour: false })
  expect(reports).not.toContain('\u001b')
  expect(containerPage({ ...result, trial })).not.toContain('<script')
})

test('a stored result has all that a replay takes', async () => {
  const result = await resultOf([cut])
  expect(replayableOf(formatContainerResult(result))).toEqual({
    ...{ compose: ['compose.yaml'], workload: 'test:/test', verdict: 'violated' },
    schedule: result.trial.schedule,
  })
})

test('what holds while a service is gone says so, of a hunt whichever run it was in', async () => {
  const world = shop()
  const gone = async () => (world.counts.started === 1 ? ['c has ended'] : [])
  const start: StartSubject = async (signal) => ({ ...(await world.start(signal)), gone })
  const options = { start, clock: world.clock, signal: new AbortController().signal }
  const trials: Trial[] = []
  const hunt = await world.clock.through(
    huntContainers({
      ...{ ...options, seed: 1, lastsMs: 1_000, budgetMs: 600_000, maxRuns: 2 },
      onRun: ({ trial }) => void trials.push(trial),
    }),
  )
  const result = await resultOf([])
  const stored = parseContainerResult(formatContainerResult({ ...result, trial: trials[0]! }))
  expect(containerHeadline(stored)).toBe('2 promises hold, through 0 faults; c has ended.')
  const { found: _, ...told } = hunt
  expect(containerHeadline({ ...result, hunt: { ...told, seed: 1 } })).toMatch(/2 runs .*; c has ended\.$/)
})
