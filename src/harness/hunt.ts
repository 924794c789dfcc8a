// A hunt: many drawn schedules, one after the other, until one breaks a promise or the budget is used up. The first find is
// shrunk. A generator that yields its progress, so that whoever drives it decides when to look up from the work.

import type { Schedule } from '../schedule/schedule.ts'
import { BATCH, drawn } from './draws.ts'
import { type HuntTally, Tally } from './hunt-tally.ts'
import { Hunter, type HunterOptions, type Shrunk, type Timed } from './hunter.ts'
import { Aiming } from './own/aiming.ts'
import type { Tried } from './trial.ts'

export interface HuntOptions extends HunterOptions {
  readonly seed: number
  readonly maxRuns: number
  readonly maxMs: number
  /** It begins with a schedule that is quick and likely to be decided: there may be time for no other. */
  readonly plainFirst?: boolean
}

/** A bug that was found, and made small. */
export interface Caught extends Shrunk {
  readonly invariant: string
  /** Which run found it, from 1. */
  readonly run: number
  readonly original: Schedule
  /** How many schedules showed it. Absent: nobody looked for more. */
  readonly times?: number
  /** Finds with the same one are the same bug. Absent: nobody looked for more. */
  readonly fingerprint?: string
}

/** `eventful`: of the runs that held the one that met the most goals, to show what held. */
export type HuntOutcome =
  | {
      readonly kind: 'held'
      readonly tally: HuntTally
      readonly eventful: Timed
      /** Why that may not be trusted. */
      readonly doubt?: string
    }
  | ({
      readonly kind: 'found'
      readonly tally: HuntTally
      /** What else was found, where the hunt went on. */
      readonly others?: readonly Caught[]
    } & Caught)
  | { readonly kind: 'harness-fault'; readonly tally: HuntTally; readonly run: number; readonly tried: Timed }

/** The progress is told this often. */
export const YIELD_MS = 100

export function* hunt(options: HuntOptions): Generator<HuntTally, HuntOutcome, void> {
  const { seed, maxRuns, maxMs, clock, stop = () => false } = options
  const started = clock()
  const tally = new Tally()
  let eventful: Timed | undefined
  const onEventful = (tried: Timed): void => {
    eventful = tried
    options.onEventful?.(tried)
  }
  const aiming = new Aiming(options)
  const onTried = (tried: Tried): void => {
    aiming.saw(tried)
    options.onTried?.(tried)
  }
  const hunter = new Hunter({ ...options, onTried, onEventful })
  let toldMs = 0
  for (const schedule of drawn(options, seed)) {
    const original = aiming.instead(schedule, tally.runs + 1)
    const hit = hunter.look(original, tally)
    const ms = clock() - started
    if (hit) {
      const { tried, invariant } = hit
      const so = { tally: tally.at(ms), run: tally.runs }
      if (invariant === undefined) return { kind: 'harness-fault', ...so, tried }
      return { kind: 'found', ...so, invariant, original, ...hunter.shrink(hit, invariant) }
    }
    if (eventful && (tally.runs >= maxRuns || ms >= maxMs || stop())) {
      const doubt = hunter.doubt()
      return { kind: 'held', tally: tally.at(ms), eventful, ...(doubt !== undefined && { doubt }) }
    }
    if (ms - toldMs < YIELD_MS && tally.runs % BATCH !== 0) continue
    toldMs = ms
    yield tally.at(ms)
  }
  throw new Error('schedules never run out')
}
