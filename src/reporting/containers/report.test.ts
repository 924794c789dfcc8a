import { expect, test } from '@jest/globals'
import { ServiceFailed } from '../../containers/service-failed.ts'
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

test('a fault that came after the promise broke is not blamed', async () => {
  const result = await resultOf([cut, { at: '8s', do: 'kill', service: 'c', for: '1s' }])
  const brokenAt = (at: number): string => {
    const promises = result.trial.judgement.promises.map((promise) => ({ ...promise, at }))
    return containerHeadline({ ...result, trial: { ...result.trial, judgement: { promises, goals: [] } } })
  }
  expect(brokenAt(1_000)).toMatch(/^Without any fault, /)
  // it acts before it is seen to
  expect(brokenAt(4_905)).toMatch(/^When a is cut off from b/)
  expect(brokenAt(9_000)).toMatch(/^With 2 faults, /)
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

test('a run that holds names the fault that something else has ended', async () => {
  const result = await resultOf(['1s', '3s'].map((at) => ({ at, do: 'hang', service: 'c', for: '1s' })))
  const events = result.trial.events.map((event) =>
    event.kind === 'fault.ended' && event.step === 2 ? { ...event, seen: 'b ran', cutShort: true as const } : event,
  )
  expect(containerSummary({ ...result, trial: { ...result.trial, events } }, { colour: false })).toMatch(
    /^✔ HOLDS .*through 1 fault\.[^]*! step 2 was cut short: b ran\n/,
  )
})

test('nothing is said to hold of a hunt that has come to no fault, or with none of them to the last check', async () => {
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
    ...{ compose: ['compose.yaml'], workload: 'test:/test', verdict: 'violated', services: ['a', 'b', 'c'] },
    schedule: result.trial.schedule,
    earlier: { ran: ['first_open', 'parallel_driver_add', 'finally_count'], broke: ['exit: finally_count'] },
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

test('a service that has ended by itself is named beside the verdict, also where a kill has begun its count anew', async () => {
  const world = shop()
  const start: StartSubject = async (signal) => {
    const subject = await world.start(signal)
    let restarts = 2
    const begin: typeof subject.hands.begin = async (fault) => {
      const inForce = await subject.hands.begin(fault)
      const mend = () => {
        if (fault.do === 'kill' && fault.service === 'c') restarts = 1
        return inForce.mend()
      }
      return { ...inForce, mend }
    }
    return { ...subject, hands: { ...subject.hands, begin }, restartsOf: async (name) => (name === 'c' ? restarts : 0) }
  }
  const options = { start, clock: world.clock, signal: new AbortController().signal }
  const steps = [
    { at: '1s', do: 'hang', service: 'c', for: '1s' },
    { at: '3s', do: 'kill', service: 'c', for: '1s' },
    { at: '3s', do: 'kill', service: 'a', for: '1s' },
  ]
  const schedule = faultScheduleOf({ seatrial: 'container-schedule', version: 1, steps })
  const trial = await world.clock.through(runTrial(schedule, options))
  expect([verdictOf(trial), trial.restarted]).toEqual(['holds', { c: 3 }])
  const stored = parseContainerResult(formatContainerResult({ ...(await resultOf([])), trial }))
  const words = 'c ended by itself and was restarted 3 times'
  expect(containerSummary(stored, { colour: false }).split('\n')[1]).toBe(`! ${words}`)
  expect(containerPage(stored)).toContain(words)
  const { found: _, ...hunt } = await world.clock.through(
    huntContainers({ ...options, spared: ['c'], seed: 1, lastsMs: 1_000, budgetMs: 600_000, maxRuns: 2 }),
  )
  expect(containerSummary({ ...stored, hunt: { ...hunt, seed: 1 } }, { colour: false })).toContain(
    '! c ended by itself and was restarted 4 times in 2 runs\n',
  )
})

test('services that do not come up leave a result, with what they printed', async () => {
  const { clock } = shop()
  const logs = { app: "Cannot find module 'pg'\nat main", db: 'ready' }
  const failed = new ServiceFailed('app', 'ended with 1\nat main').with(logs)
  const told: unknown[] = []
  const { ended, last } = await clock.through(
    huntContainers({
      ...{ start: () => Promise.reject(failed), clock, signal: new AbortController().signal },
      ...{ seed: 1, lastsMs: 1_000, budgetMs: 600_000, maxRuns: 2, onUnstarted: (error) => void told.push(error) },
    }),
  )
  expect([ended, told, last?.logs]).toEqual(['unready', [failed], logs])
  const result = { ...(await resultOf([])), trial: last!, verdict: verdictOf(last!) }
  const stored = parseContainerResult(formatContainerResult(result))
  expect(containerHeadline(stored)).toBe('The trial says nothing about the services: app: ended with 1.')
  expect(containerPage(stored)).toContain('Cannot find module')
  expect(containerPage(stored)).not.toMatch(/NaN|Infinity/)
})

test('a hunt that holds shows the promises of all its runs, and what it did not come to', async () => {
  const promises = [{ id: 'exit: finally_other', says: 'the other one', verdict: 'held', cases: 1 }] as const
  const hunt = { seed: 1, runs: 3, ended: 'time', faults: { cut: 2 }, refused: {}, goals: [], promises } as const
  const result = { ...(await resultOf([])), hunt: { ...hunt, untried: { a: ['kill', 'hang'], b: ['kill'] } } }
  const stored = parseContainerResult(formatContainerResult(result))
  for (const shown of [containerSummary(stored, { colour: false }), containerPage(stored)]) {
    expect(shown).toContain('the hunt ended before it had tried: kill, hang of a; kill of b')
    expect(shown).toContain('the other one')
  }
})
