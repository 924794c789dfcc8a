import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { CannotDo } from '../contract.ts'
import type { WorkloadEvent } from './events.ts'
import { JumpingClock, type Scripted, scriptedRunner } from './workload-fixture.ts'
import { Workload, type WorkloadOptions } from './workload.ts'
import { kindOf } from './template.ts'

interface Span {
  readonly command: string
  readonly from: number
  readonly to: number
  /** In which order things were told: two may happen at one instant. */
  readonly first: number
  readonly last: number
  readonly because?: string | undefined
}

const STORM_MS = 5_000

async function tried(script: Record<string, Scripted>, more: Partial<WorkloadOptions> = {}) {
  const clock = new JumpingClock()
  const events: WorkloadEvent[] = []
  const runner = scriptedRunner(clock, script)
  const tell = (event: WorkloadEvent): void => void events.push(event)
  const workload = await Workload.read({ runner, seed: 1, clock, tell, signal: NEVER, ...more })
  const ready = await clock.through(workload.begin())
  const begunAt = clock.now()
  const faultsOver = clock.sleep(STORM_MS, NEVER)
  if (ready) await clock.through(workload.run(faultsOver))
  const commands = spansOf(events)
  return { ready, begunAt, overAt: begunAt + STORM_MS, events, commands, seeds: runner.seeds, plan: workload.plan }
}
const NEVER = new AbortController().signal

function spansOf(events: readonly WorkloadEvent[]): readonly Span[] {
  return events.flatMap((event, first) => {
    if (event.kind !== 'command.started') return []
    const last = events.findIndex((other) => other.kind === 'command.ended' && other.run === event.run)
    const end = events[last]
    if (end?.kind !== 'command.ended') throw new Error(`${event.command} never ended`)
    return [{ command: event.command, from: event.at, to: end.at, first, last, because: end.because }]
  })
}

const overlap = (one: Span, other: Span): boolean => one !== other && one.first < other.last && other.first < one.last
const isDriver = ({ command }: Span): boolean => command.includes('_driver_')

const NAMES = [
  ...['first_a', 'first_b', 'parallel_driver_a', 'parallel_driver_b', 'serial_driver_a', 'serial_driver_b'],
  ...['singleton_driver_a', 'anytime_a', 'eventually_a', 'finally_a', 'finally_b', 'helper_a', 'README.md'],
]
const SCRIPTS = fc
  .tuple(
    fc.subarray(NAMES),
    fc.array(fc.integer({ min: 0, max: 4_000 }), { minLength: NAMES.length, maxLength: NAMES.length }),
  )
  .map(([names, times]) => Object.fromEntries(names.map((name, at) => [name, { takesMs: times[at] ?? 0 }])))
  .filter((script) => Object.keys(script).some((name) => name.includes('_driver_') || name.startsWith('anytime_')))

describe('the rules of test templates', () => {
  test('hold for any template, seed and pace', async () => {
    await fc.assert(
      fc.asyncProperty(SCRIPTS, fc.nat(), async (script, seed) => {
        const { commands, begunAt, overAt } = await tried(script, { seed })
        const of = (kind: string) => commands.filter(({ command }) => kindOf(command) === kind)
        expect(commands.every(({ command }) => kindOf(command))).toBe(true)
        // one command sets up, before anything else
        expect(of('first')).toHaveLength(Object.keys(script).some((name) => name.startsWith('first_')) ? 1 : 0)
        expect(commands.filter(({ from, command }) => from < begunAt && !command.startsWith('first_'))).toEqual([])
        // a serial driver shares the services with no driver, and a singleton driver with none in the whole run
        const drivers = commands.filter(isDriver)
        for (const serial of of('serial')) expect(drivers.filter((other) => overlap(serial, other))).toEqual([])
        if (of('singleton').length > 0) expect(drivers).toHaveLength(1)
        // when the faults are over no driver begins, and one command ends the run, alone
        expect([...drivers, ...of('anytime')].filter(({ from }) => from > overAt)).toEqual([])
        const endings = [...of('eventually'), ...of('finally')]
        expect(endings).toHaveLength(Object.keys(script).some((name) => /^(eventually|finally)_/.test(name)) ? 1 : 0)
        for (const ending of endings) {
          expect(ending.from).toBeGreaterThanOrEqual(overAt)
          expect(commands.filter((other) => overlap(ending, other))).toEqual([])
        }
        // what counts the drivers' work sees it done
        if (of('finally').length > 0) expect(drivers.filter(({ because }) => because)).toEqual([])
      }),
      { numRuns: 40, seed: 1 },
    )
  })

  test('the same seed starts the same drivers in the same order, each with the same seed of its own', async () => {
    const at = (takesMs: number) => ({
      parallel_driver_a: { takesMs },
      parallel_driver_b: { takesMs: 50 },
      serial_driver_c: { takesMs },
      anytime_d: { takesMs: 100 },
    })
    const [fast, slow, other] = [await tried(at(10)), await tried(at(400)), await tried(at(10), { seed: 2 })]
    const [quickly, slowly, otherwise] = [fast, slow, other].map(({ seeds }) =>
      seeds.filter((run) => !run.startsWith('anytime_')),
    )
    expect(slowly?.length).toBeGreaterThan(5)
    expect(quickly?.slice(0, slowly?.length)).toEqual(slowly)
    expect(otherwise?.slice(0, 5)).not.toEqual(quickly?.slice(0, 5))
  })

  test('drivers that do not end are stopped, and then only what asks for no finished work ends the run', async () => {
    const script = { parallel_driver_a: { takesMs: 1e9 }, finally_a: { takesMs: 1 } }
    const { commands, overAt } = await tried(script, { limits: { driversMs: 2_000 } })
    expect(new Set(commands.map(({ command }) => command))).toEqual(new Set(['parallel_driver_a']))
    expect(new Set(commands.map(({ to, because }) => `${to - overAt} ${because}`))).toEqual(new Set(['2000 over']))
    const both = await tried({ ...script, eventually_b: { takesMs: 1 } }, { limits: { driversMs: 2_000 } })
    expect(both.commands.at(-1)?.command).toBe('eventually_b')
  })

  test('nothing runs when the set-up failed', async () => {
    const { ready, commands } = await tried({ first_a: { takesMs: 5, code: 1 }, parallel_driver_a: { takesMs: 5 } })
    expect([ready, commands.length]).toEqual([false, 1])
  })

  test('a command that cannot be started stops the others, and its error is thrown', async () => {
    const clock = new JumpingClock()
    const fake = scriptedRunner(clock, {
      parallel_driver_a: { takesMs: 1e9 },
      serial_driver_b: { takesMs: 0 },
      anytime_c: { takesMs: 0 },
    })
    const events: WorkloadEvent[] = []
    const runner = {
      ...fake,
      run: (name: string, signal: AbortSignal) =>
        name === 'anytime_c' ? Promise.reject(new CannotDo('no such interpreter')) : fake.run(name, signal),
    }
    const workload = await Workload.read({
      runner,
      seed: 3,
      clock,
      signal: NEVER,
      tell: (event) => void events.push(event),
    })
    await expect(clock.through(workload.run(clock.sleep(STORM_MS, NEVER)))).rejects.toThrow('no such interpreter')
    expect(clock.now()).toBeLessThan(STORM_MS)
  })
})

test.each([
  "/usr/bin/env: 'python3': No such file or directory\n",
  '/usr/bin/env: ‘python3’: No such file or directory\n',
  'env: python3: No such file or directory\n',
  "env: can't execute 'python3': No such file or directory\n",
])('a check whose interpreter is missing has found nothing out about the services: %j', async (output) => {
  const ended = (printed: string) =>
    tried({ serial_driver_a: { takesMs: 500 }, finally_a: { takesMs: 0, code: 127, output: printed } })
  await expect(ended(output)).rejects.toThrow('finally_a cannot be started: it needs python3, which is not on its PATH')
  expect((await ended(`a row is lost\n${output}`)).events.at(-1)).toMatchObject({ command: 'finally_a', code: 127 })
})
