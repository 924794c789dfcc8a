// Draws schedules for given services and plays them one after the other, until one breaks a promise. That one is made small.

import type { ServiceFailed } from '../service-failed.ts'
import { goalsOf, type PromiseVerdict, type WorkloadGoal } from '../workload/judge.ts'
import { Chooser, type ChooserOptions } from './chooser.ts'
import { brokenIn, faultsIn, runTrial, type Trial, type TrialOptions } from './conductor.ts'
import { type Restarted, Restarts } from './restarts.ts'
import type { FaultSchedule } from './schedule.ts'
import { bugOf, makeSmaller, type Smaller } from './smaller.ts'
import { TriedFaults } from './tried-faults.ts'
import { TriedPromises } from './tried-promises.ts'
import { unstarted } from './unstarted.ts'

export interface HuntOptions extends Omit<TrialOptions, 'onEvent' | 'onListed'>, ChooserOptions {
  /** For how long schedules are drawn. What is found is made small in what is left of it, or in half as long. */
  readonly budgetMs: number
  readonly maxRuns: number
  readonly onRun?: (run: HuntedRun) => void
  /** Told of the find, and of each that is smaller: whatever happens next, that much is known. */
  readonly onFind?: (trial: Trial) => void
  /** Told why the services did not come up, which ends the hunt. */
  readonly onUnstarted?: (error: ServiceFailed) => void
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
  /** `unready`: the services could not be set up, or the harness failed after a promise broke. */
  readonly ended: 'found' | 'time' | 'runs' | 'interrupted' | 'unready'
  /** For each kind of fault, how often it was in force. */
  readonly faults: Readonly<Record<string, number>>
  /** Why kinds of faults were never in force. */
  readonly refused: Readonly<Record<string, string>>
  /** By service, which of `kill`, `hang` and `cut` it never went through. */
  readonly untried: Readonly<Record<string, readonly string[]>>
  /** Which held in any run with a fault. */
  readonly promises: readonly PromiseVerdict[]
  /** Of the runs in which a fault was in force, so many came to their last check, and so many did not. */
  readonly checked: number
  readonly unchecked: number
  /** What at least one of its runs should do. */
  readonly goals: readonly WorkloadGoal[]
  /** Which services were not there at the end of any of its runs, in words. Absent: all were. */
  readonly gone?: readonly string[]
  /** In all of its runs together. */
  readonly restarted?: Restarted
  readonly found?: Found
  /** The last run that was played to its end; undefined: none was. */
  readonly last?: Trial
}

/** Ends with the first find. The first run has no faults: what breaks there needs none. @throws what `runTrial` throws */
export async function huntContainers(options: HuntOptions): Promise<ContainerHunt> {
  const { clock, signal, budgetMs, maxRuns, onRun, onFind } = options
  const began = clock.now()
  const tried = new TriedFaults()
  const promises = new TriedPromises()
  const chooser = new Chooser(options, tried)
  let executables: readonly string[] = []
  const onListed = (names: readonly string[]): void => void (executables = names)
  const calm: FaultSchedule = {
    ...{ seatrial: 'container-schedule', version: 1, steps: [] },
    ...{ seed: options.seed, lastsMs: options.lastsMs },
  }
  let runs = 0
  const ends = { checked: 0, unchecked: 0 }
  let goals: readonly WorkloadGoal[] = []
  const gone = new Set<string>()
  const restarts = new Restarts()
  let first: Trial | undefined
  let last: Trial | undefined
  const play = async (schedule: FaultSchedule, smaller?: true): Promise<Trial | undefined> => {
    const running = unlessGivenUp(runTrial(schedule, { ...options, onListed }), signal)
    // a start that fails says nothing of whether a smaller schedule shows the find
    const trial = await (smaller ? running : running.catch(unstarted(schedule, options.onUnstarted)))
    if (trial === undefined) return undefined
    runs++
    if (faultsIn(trial) > 0) ends[trial.judgement.unchecked === undefined ? 'checked' : 'unchecked']++
    tried.add(trial)
    promises.add(trial)
    for (const each of trial.gone ?? []) gone.add(each)
    for (const [service, times] of Object.entries(trial.restarted ?? {})) restarts.add(service, times)
    goals = goalsOf([{ goals }, trial.judgement])
    onRun?.({ run: runs, trial, ...(smaller && { smaller }) })
    return trial
  }
  const untried = (): ContainerHunt['untried'] => {
    const { services, kinds } = chooser.scope(last?.services ?? [])
    return tried.untried(services, kinds)
  }
  const ended = (how: ContainerHunt['ended'], found?: Found): ContainerHunt => ({
    ...{ runs, ms: clock.now() - began, ended: how, faults: tried.faults, refused: tried.refused, ...ends, goals },
    ...{ untried: untried(), promises: promises.all },
    ...(gone.size > 0 && { gone: [...gone] }),
    ...(restarts.all && { restarted: restarts.all }),
    ...(found && { found }),
    ...(last && { last }),
  })
  for (;;) {
    const schedule = last === undefined ? calm : chooser.next(last.services, executables)
    const trial = await play(schedule)
    if (trial === undefined) return ended('interrupted')
    first ??= trial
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
        // the calm run had another seed, which may have chosen other commands
        known: hasHeld(first, broken) ? [{ ...schedule, steps: [] }] : [],
        // whatever fails now, the find is not lost over it
        play: (candidate) =>
          play(candidate, true)
            .then(ifSound)
            .catch((error: unknown) => {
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

const hasHeld = ({ judgement }: Trial, promise: PromiseVerdict): boolean =>
  judgement.promises.some(({ id, verdict }) => id === promise.id && verdict === 'held')

/** What breaks while the harness fails may break by that. */
function ifSound(trial: Trial | undefined): Trial | undefined {
  if (trial?.judgement.unready === undefined || brokenIn(trial).length === 0) return trial
  throw new Error(trial.judgement.unready)
}

async function unlessGivenUp<T>(running: Promise<T>, signal: AbortSignal): Promise<T | undefined> {
  try {
    return await running
  } catch (error) {
    if (signal.aborted) return undefined
    throw error
  }
}
