// Puts a platform on trial in a test, of jest, vitest or any other: `await expectTrial(mine).toHold()`.

import { inTurns } from '../cli/in-turns.ts'
import { checkedPromises, noSuchPromise } from '../cli/own-judges.ts'
import { checkedPieces } from '../cli/own-pieces.ts'
import { mistakeIn } from '../cli/platforms.ts'
import { guardedSim } from '../cli/subject.ts'
import { hunt } from '../harness/hunt.ts'
import type { HuntTally } from '../harness/hunt-tally.ts'
import { goalsMissed, type OwnPromises } from '../harness/judge.ts'
import { runTrialNow, type Tried } from '../harness/trial.ts'
import { suggestion } from '../runtime/meant.ts'
import { fields, is, listOf, NUMBER, optional, refuse, TEXT } from '../runtime/shapes.ts'
import type { Platform } from '../machine/platform.ts'
import type { ScheduleOptions } from '../schedule/arbitrary.ts'
import { kinds } from '../schedule/kinds.ts'
import { addKinds, type OwnKinds } from '../schedule/own-kinds.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { Broken, neverJudged, reportOf } from './failure.ts'
import { testTimeMs } from './time-limit.ts'

export interface OnOneSchedule extends OwnPromises, OwnKinds {
  /** The folder for the report of a failure. Absent: a place of its own in `reports/runs`. */
  readonly out?: string
}

export interface ToHoldOptions extends ScheduleOptions, OnOneSchedule {
  /** Stops after so many schedules. Absent: there are as many as there is time for. */
  readonly runs?: number
  /** Draws other schedules: the same seed draws the same ones. */
  readonly seed?: number
  /** Looks for violations of this promise alone. */
  readonly invariant?: string
}

export interface TrialExpectation {
  /**
   * Draws schedules and runs them in the simulation, until the test's own time is nearly up.
   * @returns what was tried: how many schedules, and on how many cases each promise was judged
   * @throws TrialFailed with the smallest schedule that breaks a promise
   */
  readonly toHold: (options?: ToHoldOptions) => Promise<HuntTally>
  /**
   * Runs one schedule, such as one that once broke a promise.
   * @throws TrialFailed also where it misses a goal that it expects: it no longer tries what it is kept for
   */
  readonly toHoldOn: (schedule: Schedule, options?: OnOneSchedule) => Promise<void>
}

/** The test failed: a promise broke, or nothing that was tried says whether one does. */
export class TrialFailed extends Error {
  override readonly name = 'TrialFailed'
  readonly tried: Tried

  /** @param at the lines of the stack, which begin with that of the test */
  constructor(message: string, tried: Tried, at: string) {
    super(message)
    this.tried = tried
    this.stack = `${this.name}: ${message}\n${at}`
  }
}

export function expectTrial(given: Platform): TrialExpectation {
  if (!('groupBy' in Map)) throw new Error('seatrial needs Node 22.22 or newer, and this test runs in an older one')
  const mistake = mistakeIn(given)
  if (mistake !== undefined) throw new TypeError(`expectTrial: ${mistake}`)
  const platform = checkedPieces(given)
  const toHold: TrialExpectation['toHold'] = (options = {}) => {
    const at = stackBelow(toHold)
    return huntInTime(platform, options, at)
  }
  const toHoldOn: TrialExpectation['toHoldOn'] = async (schedule, options = {}) => {
    const at = stackBelow(toHoldOn)
    refuse('toHoldOn: schedule', SCHEDULE(schedule), toHoldOn)
    const { out, faults, actions, ...own } = checked(options, ON_ONE_SCHEDULE)
    const time = await timeOfTest()
    addKinds({ faults, actions })
    const tried = runTrialNow(guardedSim, schedule, platform, own)
    if (tried.judgement.verdict !== 'holds') throw await failed(platform, { tried, out }, at, time)
    const [missed] = goalsMissed(tried)
    if (missed !== undefined) throw new TrialFailed(`expected ${missed} to be met, and it was not`, tried, at)
  }
  return { toHold, toHoldOn }
}

/** The lines of the stack below a function: an error that is thrown later would not know who asked. */
function stackBelow(called: (...given: never[]) => unknown): string {
  const here = { stack: '' }
  Error.captureStackTrace(here, called)
  return here.stack.split('\n').slice(1).join('\n')
}

/** What part of the test's time has passed when each ends: the hunt, making a find small, and writing its report. */
const HUNTING = 0.6
const SHRINKING = 0.8
const REPORTING = 0.9

interface TimeOfTest {
  readonly limitMs: number
  readonly passedMs: () => number
  readonly reportOf: typeof reportOf
  readonly neverJudged: typeof neverJudged
}

/** What reports a failure is loaded before there is one: then there may be no time left. */
async function timeOfTest(): Promise<TimeOfTest> {
  const began = performance.now()
  const { reportOf, neverJudged } = await import('./failure.ts')
  return { limitMs: await testTimeMs(), passedMs: () => performance.now() - began, reportOf, neverJudged }
}

async function huntInTime(platform: Platform, options: ToHoldOptions, at: string): Promise<HuntTally> {
  const time = await timeOfTest()
  const { limitMs, passedMs } = time
  const { runs = Infinity, seed = 1, out, faults, actions, ...drawn } = checked(options, OPTIONS)
  addKinds({ faults, actions })
  const outcome = await inTurns(
    hunt({
      ...{ pace: 'quick', ...drawn, world: guardedSim, platform, clock: passedMs, seed, maxRuns: runs },
      plainFirst: true,
      maxMs: HUNTING * limitMs,
      stop: () => passedMs() > SHRINKING * limitMs,
    }),
  )
  switch (outcome.kind) {
    case 'found': {
      const { minimal, run, flaky } = outcome
      throw await failed(platform, { tried: minimal, origin: { seed, run, ...(flaky && { flaky }) }, out }, at, time)
    }
    case 'harness-fault':
      throw await failed(platform, { tried: outcome.tried, origin: { seed, run: outcome.run }, out }, at, time)
    case 'held': {
      const { tally, eventful } = outcome
      const { invariant } = drawn
      const isOpen = invariant !== undefined && !tally.judged[invariant]
      const tried = isOpen ? time.neverJudged(eventful, invariant) : eventful
      // a short hunt may have drawn nothing but steps that came to nothing
      const isDoubted = isOpen || tally.runs === tally.undecided || tally.broken !== undefined
      if (isDoubted && tried.judgement.verdict !== 'holds') throw await failed(platform, { tried, out }, at, time)
      return tally
    }
  }
}

const ON_ONE_SCHEDULE: Readonly<Record<keyof OnOneSchedule, true>> = {
  out: true,
  invariants: true,
  goals: true,
  faults: true,
  actions: true,
}

const OPTIONS: Readonly<Record<keyof ToHoldOptions, true>> = {
  ...{ runs: true, seed: true, invariant: true, ...ON_ONE_SCHEDULE },
  ...{ pace: true, topology: true, tuning: true, startsAt: true, apps: true, updates: true, fleet: true, turns: true },
  ...{ units: true, maxSteps: true, limits: true, without: true },
}

const TOPOLOGY = fields({ machines: listOf(fields({ id: TEXT })) })
const STEPS = listOf(fields({ do: TEXT }))
const SCHEDULE = fields(
  { topology: TOPOLOGY, tuning: fields({}), steps: STEPS },
  "a schedule, such as parseSchedule(readFileSync(path, 'utf8'))",
)

/** Promises, goals and choices are looked at by themselves. */
const TYPES = fields({
  ...{ runs: optional(NUMBER), seed: optional(NUMBER), maxSteps: optional(NUMBER) },
  ...{ out: optional(TEXT), startsAt: optional(TEXT), faults: optional(STEPS), actions: optional(STEPS) },
  ...{ topology: optional(TOPOLOGY), tuning: optional(fields({})), limits: optional(fields({})) },
  units: optional(fields({})),
  invariant: optional(is('the id of a promise; those of your own go in invariants: [ … ]', (id) => !TEXT(id))),
})

const HOW_OFTEN = ['never', 'sometimes', 'always']

/** Types are often stripped unchecked, and `updates: true` would draw no update. */
function refuseWrongChoices(options: ToHoldOptions): void {
  const { faults = [], actions = [] } = options
  const without = [...Object.keys(kinds), ...[...faults, ...actions].map((kind) => kind.do)]
  const choices = { pace: ['quick', 'realistic', 'mixed'], updates: HOW_OFTEN, fleet: HOW_OFTEN, without }
  for (const [name, allowed] of Object.entries(choices)) {
    const given: readonly string[] = [Reflect.get(options, name) ?? []].flat().map(String)
    const wrong = given.find((value) => !allowed.includes(value))
    if (wrong === undefined) continue
    const meant = suggestion(wrong, allowed) || `, expected one of ${allowed.join(', ')}`
    throw new RangeError(`${name} cannot be ${wrong}${meant}`)
  }
}

/** What is misspelt would be left out, and the test pass without it. */
function checked<Options extends ToHoldOptions>(options: Options, allowed: object): Options {
  refuse('options', TYPES(options), checked)
  const known = Object.keys(allowed)
  const strange = Object.keys(options).find((name) => !known.includes(name))
  if (strange !== undefined) {
    throw new RangeError(
      `there is no option ${strange}${suggestion(strange, known) || `, expected ${known.join(', ')}`}`,
    )
  }
  refuseWrongChoices(options)
  const own = checkedPromises(options)
  const unknown = noSuchPromise(options.invariant, own)
  if (unknown !== undefined) throw new RangeError(unknown)
  return { ...options, ...own }
}

async function failed(platform: Platform, broken: Broken, at: string, time: TimeOfTest): Promise<TrialFailed> {
  const says = await time.reportOf(platform, broken, REPORTING * time.limitMs - time.passedMs())
  return new TrialFailed(says, broken.tried, at)
}
