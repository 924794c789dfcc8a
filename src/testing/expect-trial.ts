// Puts a platform on trial in a test, of jest, vitest or any other: `await expectTrial(mine).toHold()`.

import { performance } from 'node:perf_hooks'
import { inTurns } from '../cli/in-turns.ts'
import { addOwnKinds } from '../harness/own/kinds.ts'
import { checkedPieces } from '../harness/own/pieces.ts'
import { mistakeIn } from '../harness/own/platform.ts'
import { unusedPieces } from '../harness/own/unused-pieces.ts'
import { guardedSim } from '../cli/subject.ts'
import { asFind } from '../harness/as-find.ts'
import { hunt } from '../harness/hunt.ts'
import { type HuntTally, Tally } from '../harness/hunt-tally.ts'
import { goalsMissed, onlyWaits } from '../harness/judge.ts'
import { runTrialNow, type Tried } from '../harness/trial.ts'
import type { Platform } from '../machine/platform.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { asPlain } from './drawing.ts'
import type { Broken, neverJudged, reportOf } from './failure.ts'
import { refuseSlipsIn } from './kept-schedule.ts'
import {
  checked,
  ON_ONE_SCHEDULE,
  OPTIONS,
  refuseIdle,
  refuseWrongSchedule,
  type SomeOwnKinds,
  type ToHoldOnOptions,
  type ToHoldOptions,
  type WithOwnSteps,
} from './options.ts'
import { testTimeMs, USUAL_MS } from './time-limit.ts'
import { OpenPromises, tooFewRuns, untried, whyOpen } from './untried.ts'
import { stackBelow, warn, warnOfUnyielded } from './warnings.ts'

export type { ToHoldOptions }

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
  readonly toHoldOn: {
    (schedule: WithOwnSteps, options: ToHoldOnOptions & SomeOwnKinds): Promise<void>
    (schedule: Schedule, options?: ToHoldOnOptions): Promise<void>
  }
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
  if (!('Temporal' in globalThis))
    throw new Error('seatrial needs Node 26 or newer, with Temporal; this test runs in another')
  const mistake = mistakeIn(given)
  if (mistake !== undefined) throw new TypeError(`expectTrial: ${mistake}`)
  const platform = checkedPieces(given)
  const toHold: TrialExpectation['toHold'] = (options = {}) => {
    const at = stackBelow(toHold)
    return huntInTime(platform, options, at)
  }
  const toHoldOn = async (schedule: Schedule | WithOwnSteps, options: ToHoldOnOptions = {}): Promise<void> => {
    const at = stackBelow(toHoldOn)
    const { out, timeoutMs, faults, actions, mayWait, ...own } = checked(options, ON_ONE_SCHEDULE)
    addOwnKinds({ faults, actions })
    refuseWrongSchedule(schedule)
    warn([...refuseSlipsIn(schedule, own), ...unusedPieces(platform, [schedule])], at)
    const time = await timeOfTest(timeoutMs)
    await warnOfUnyielded(at)
    const tried = runTrialNow(guardedSim, schedule, platform, own)
    const isKept = tried.judgement.verdict === 'holds' || (mayWait && onlyWaits(tried.judgement))
    if (!isKept) throw await failed(platform, { tried, out, ...whyOpen(tried) }, at, time)
    const [missed] = goalsMissed(tried)
    if (missed !== undefined) throw new TrialFailed(`expected ${missed} to be met, and it was not`, tried, at)
    const tally = new Tally()
    tally.add(tried)
    const isNamed = (kind: string): boolean => schedule.steps.some((step) => step.do === kind)
    warn(untried(tally.at(0), options, isNamed), at)
  }
  return { toHold, toHoldOn }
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
async function timeOfTest(timeoutMs: number | undefined): Promise<TimeOfTest> {
  const began = performance.now()
  const leftMs = await testTimeMs()
  const limitMs = timeoutMs === undefined ? leftMs : Number(timeoutMs) || Infinity
  const { reportOf, neverJudged } = await import('./failure.ts')
  return { limitMs, passedMs: () => performance.now() - began, reportOf, neverJudged }
}

async function huntInTime(platform: Platform, options: ToHoldOptions, at: string): Promise<HuntTally> {
  const { runs: asked, seed = 1, out, timeoutMs, faults, actions, ...drawn } = checked(options, OPTIONS)
  const runs = asked ?? Infinity
  refuseIdle(drawn, platform)
  warn(unusedPieces(platform, [drawn]), at)
  addOwnKinds({ faults, actions })
  const time = await timeOfTest(timeoutMs)
  await warnOfUnyielded(at)
  const { limitMs, passedMs } = time
  const isEndless = limitMs === Infinity && Number(runs) === Infinity
  const { invariant, invariants = [], tuning, without = [] } = drawn
  const sought = invariant === undefined ? invariants : []
  const open = new OpenPromises(sought)
  const outcome = await inTurns(
    hunt({
      ...(!tuning && { pace: 'quick' }), // a pace would replace the cluster's own times
      ...{ ...asPlain(drawn), world: guardedSim, platform, clock: passedMs, seed, maxRuns: runs },
      plainFirst: true,
      onTried: (tried) => open.add(tried),
      maxMs: HUNTING * (isEndless ? USUAL_MS : limitMs),
      stop: () => passedMs() > SHRINKING * limitMs,
    }),
  )
  switch (outcome.kind) {
    case 'found': {
      const { minimal, run, flaky } = outcome
      const origin = { seed, run, invariant: outcome.invariant, ...(flaky && { flaky }) }
      throw await failed(platform, { tried: minimal, origin, out }, at, time)
    }
    case 'harness-fault':
      throw await failed(platform, { tried: outcome.tried, origin: { seed, run: outcome.run }, out }, at, time)
    case 'held': {
      const { tally, eventful, doubt } = outcome
      const isOpen = invariant !== undefined && !tally.judged[invariant]
      const tried = isOpen ? time.neverJudged(eventful, invariant) : eventful
      // a short hunt may have drawn nothing but steps that came to nothing
      const isDoubted = isOpen || tally.runs === tally.undecided || tally.broken !== undefined
      if (isDoubted && tried.judgement.verdict !== 'holds') throw await failed(platform, { tried, out }, at, time)
      const undecided = open.neverHeld(tally)
      if (undecided) throw await failed(platform, { ...undecided, out }, at, time)
      const isDrawn = (kind: string): boolean => ![without].flat().some((each) => each === kind)
      warn([...tooFewRuns(tally, runs), ...untried(tally, { invariants: sought, faults, actions }, isDrawn)], at)
      if (doubt !== undefined) warn([doubt], at)
      return tally
    }
  }
}

async function failed(platform: Platform, broken: Broken, at: string, time: TimeOfTest): Promise<TrialFailed> {
  const tried = asFind(broken.tried)
  const says = await time.reportOf(platform, { ...broken, tried }, REPORTING * time.limitMs - time.passedMs())
  return new TrialFailed(says, tried, at)
}
