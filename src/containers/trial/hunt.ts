// Draws schedules for given services and plays them one after the other, until one breaks a promise. That one is made small.

import fc from 'fast-check'
import type { ContainerFault } from '../contract.ts'
import { goalsOf, type WorkloadGoal } from '../workload/judge.ts'
import { DRAWN, faultScheduleArbitrary } from './arbitrary.ts'
import { brokenIn, faultsIn, runTrial, type Trial, type TrialOptions } from './conductor.ts'
import type { FaultSchedule } from './schedule.ts'
import { bugOf, makeSmaller, type Smaller } from './smaller.ts'

export interface HuntOptions extends Omit<TrialOptions, 'onEvent'> {
  readonly seed: number
  /** Nothing is drawn for these: the workload's commands run there. */
  readonly spared?: readonly string[]
  /** For how long each workload runs. */
  readonly lastsMs: number
  /** For how long schedules are drawn. What is found is made small in what is left of it, or in half as long. */
  readonly budgetMs: number
  readonly maxRuns: number
  readonly onRun?: (run: HuntedRun) => void
  /** Told of the find, and of each that is smaller: whatever happens next, that much is known. */
  readonly onFind?: (trial: Trial) => void
  /** Told why a find is made no smaller. */
  readonly onFailure?: (error: unknown) => void
}

export interface HuntedRun {
  readonly run: number
  readonly trial: Trial
  /** Present: it was a try to make this find smaller. */
  readonly smaller?: true
}

export interface Found extends Smaller {
  readonly promise: string
  /** Which of the hunt's runs it was, from 1. */
  readonly run: number
  readonly from: FaultSchedule
}

export interface ContainerHunt {
  readonly runs: number
  readonly ms: number
  /** `unready`: the services could not even be set up. */
  readonly ended: 'found' | 'time' | 'runs' | 'interrupted' | 'unready'
  /** For each kind of fault, how often it was in force. */
  readonly faults: Readonly<Record<string, number>>
  /** Why kinds of faults were given up. */
  readonly refused: Readonly<Record<string, string>>
  /** Of the runs in which a fault was in force, so many came to their last check, and so many did not. */
  readonly checked: number
  readonly unchecked: number
  /** What at least one of its runs should do. */
  readonly goals: readonly WorkloadGoal[]
  readonly found?: Found
  /** The last run that was played to its end; undefined: none was. */
  readonly last?: Trial
}

/** Ends with the first find. The first run has no faults: what breaks there needs none. @throws what `runTrial` throws */
export async function huntContainers(options: HuntOptions): Promise<ContainerHunt> {
  const { clock, signal, budgetMs, maxRuns, onRun, onFind } = options
  const began = clock.now()
  const [faults, refused]: [Record<string, number>, Record<string, string>] = [{}, {}]
  const calm: FaultSchedule = {
    ...{ seatrial: 'container-schedule', version: 1, steps: [] },
    ...{ seed: options.seed, lastsMs: options.lastsMs },
  }
  let runs = 0
  const ends = { checked: 0, unchecked: 0 }
  let goals: readonly WorkloadGoal[] = []
  let last: Trial | undefined
  const play = async (schedule: FaultSchedule, smaller?: true): Promise<Trial | undefined> => {
    const trial = await unlessGivenUp(runTrial(schedule, options), signal)
    if (trial === undefined) return undefined
    runs++
    if (faultsIn(trial) > 0) ends[trial.judgement.unchecked === undefined ? 'checked' : 'unchecked']++
    tally(trial, faults, refused)
    goals = goalsOf([{ goals }, trial.judgement])
    onRun?.({ run: runs, trial, ...(smaller && { smaller }) })
    return trial
  }
  const ended = (how: ContainerHunt['ended'], found?: Found): ContainerHunt => ({
    ...{ runs, ms: clock.now() - began, ended: how, faults, refused, ...ends, goals },
    ...(found && { found }),
    ...(last && { last }),
  })
  for (;;) {
    const schedule = last === undefined ? calm : draw(options, runs, last.services, Object.keys(refused))
    const trial = await play(schedule)
    if (trial === undefined) return ended('interrupted')
    last = trial
    if (trial.judgement.unready !== undefined) return ended('unready')
    const [broken] = brokenIn(trial)
    if (broken) {
      const run = runs
      onFind?.(trial)
      const foundAt = clock.now()
      const until = Math.max(began + budgetMs, foundAt + budgetMs / 2)
      const smaller = await makeSmaller(trial, {
        bug: bugOf(broken),
        known: run === 1 ? [] : [calm],
        // whatever fails now, the find is not lost over it
        play: (candidate) =>
          play(candidate, true).catch((error: unknown) => {
            options.onFailure?.(error)
            return undefined
          }),
        onBest: (best) => onFind?.(best.trial),
        stop: () => signal.aborted || clock.now() >= until,
        settle: () => clock.now() >= foundAt + (until - foundAt) * SEARCHED,
      })
      return ended('found', { ...smaller, promise: broken.id, run, from: schedule })
    }
    if (runs >= maxRuns) return ended('runs')
    if (clock.now() - began >= budgetMs) return ended('time')
  }
}

/** This part of the time is for making a find smaller, and the rest for how often it shows. */
const SEARCHED = 0.7

const isDrawn = (kind: string): kind is ContainerFault['do'] => DRAWN.some((each) => each === kind)

function draw(
  { seed, lastsMs, spared = [] }: HuntOptions,
  run: number,
  all: readonly string[],
  refused: readonly string[],
): FaultSchedule {
  const kinds = DRAWN.filter((kind) => !refused.includes(kind))
  const others = all.filter((name) => !spared.includes(name))
  const services = others.length === 0 ? all : others
  const arbitrary = faultScheduleArbitrary({ services, lastsMs, kinds })
  const [schedule] = fc.sample(arbitrary, { seed: seed + run, numRuns: 1 })
  if (schedule === undefined) throw new Error('no schedule was drawn')
  return schedule
}

/** What a host cannot do is not drawn again. What it did once it can do: then that one time it did not fit. */
function tally({ events, schedule }: Trial, faults: Record<string, number>, refused: Record<string, string>): void {
  for (const event of events) {
    if (event.kind !== 'fault.started' && event.kind !== 'fault.refused') continue
    const kind = schedule.steps[event.step - 1]?.fault.do
    if (kind === undefined || !isDrawn(kind)) continue
    if (event.kind === 'fault.started') faults[kind] = (faults[kind] ?? 0) + 1
    else refused[kind] ??= event.why
  }
  for (const kind of Object.keys(faults)) delete refused[kind]
}

async function unlessGivenUp<T>(running: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  try {
    return await running
  } catch (error) {
    if (signal.aborted) return undefined
    throw error
  }
}
