// The versioned result of a run: all that any report format needs, and all that a format may use. A format is a pure
// function of it.

import type { Event } from '../history/event.ts'
import type { Judgement } from '../invariants/verdict.ts'
import type { Schedule } from '../schedule/schedule.ts'

/** How the schedule came about. */
export interface Origin {
  /** The seed of the hunt that found it, and which of its runs it was (from 1). */
  readonly seed: number
  readonly run: number
  /** What shrinking did. */
  readonly shrunk?: { readonly fromSteps: number; readonly runs: number; readonly ms: number }
  /** The schedule before it was shrunk. Absent: nothing was found, or an older version hunted. */
  readonly drawn?: Schedule
  /** The promise by which it was found. Absent: nothing was found, or an older version hunted. */
  readonly invariant?: string
  /** Finds with the same one are the same bug. Absent: nothing was found, or an older version hunted. */
  readonly fingerprint?: string
  /** How many of the hunt's schedules showed this bug. */
  readonly times?: number
  /** Its schedule did not break the promise each time that it was played. */
  readonly flaky?: true
}

/** One bug that a hunt found, in brief. Its run is a result of its own. */
export interface Find {
  readonly fingerprint: string
  /** The promise by which it was found. */
  readonly invariant: string
  /** How that broke, in one sentence. */
  readonly says: string
  readonly seed: number
  readonly run: number
  readonly times: number
  /** Of the smallest schedule that shows it. */
  readonly steps: number
  /** Where its run is, seen from this result's folder. Absent: it is the run that this result shows. */
  readonly folder?: string
}

/** Which share of which schedules was looked at. A hunt by itself is share 1 of 1. */
export interface HuntShare {
  readonly seed: number
  /** All else that decides which schedules are drawn and on what they run, as one types it; for files a digest. */
  readonly options: string
  readonly of: number
  /** Of shards: their `--runs`, or 0 where time alone ends them. Absent: no shard, or an older version hunted. */
  readonly runs?: number
  /** Counted from 1, in rising order. */
  readonly done: readonly number[]
  /** Those that were given up before their end. */
  readonly cut?: readonly number[]
}

/**
 * Why a hunt ended. `quiet`: for long nothing new was seen. `enough`: its first find was all that was asked for, or the platform
 * did not come back. `whole`: every schedule of the size that was asked for was tried.
 */
export type HuntEnd = 'time' | 'runs' | 'quiet' | 'enough' | 'interrupted' | 'harness-fault' | 'whole'

/** What a whole hunt saw, beside the one run that is shown. */
export interface HuntSummary {
  readonly seed: number
  readonly runs: number
  /** By the clock on the wall; of hunts that were joined, the sum. */
  readonly ms: number
  /** Of all runs together. */
  readonly virtualMs: number
  /** For each goal, in how many runs it was met. */
  readonly goals: Readonly<Record<string, number>>
  /** For each kind of step, how often it was applied. */
  readonly steps: Readonly<Record<string, number>>
  /** How many of those, of kinds of one's own, were not seen to begin or not answered ok. Absent: none, or an older version hunted. */
  readonly inVain?: Readonly<Record<string, number>>
  readonly violated: readonly string[]
  readonly undecided: number
  /** So many of them for nothing but machines that still waited to reboot. Absent where an older version hunted. */
  readonly waiting?: number
  /** Of the others, with a promise that it left undecided. Absent: there is none, or an older version hunted. */
  readonly shortestUndecided?: { readonly schedule: Schedule; readonly invariant: string; readonly why: string }
  /** In how many of those others each promise was undecided. Absent: there is none, or an older version hunted. */
  readonly open?: Readonly<Record<string, number>>
  /** For each promise, on how many cases it was judged in all runs together. Absent where an older version hunted. */
  readonly judged?: Readonly<Record<string, number>>
  /** In how many runs each promise was broken, also those that `--invariant` did not look for. Absent: none was, or nobody counted. */
  readonly broken?: Readonly<Record<string, number>>
  /** Each bug once, the one that matters most first. Absent where an older version hunted. */
  readonly finds?: readonly Find[]
  /** Where nothing was drawn: every schedule of up to so many steps was tried, in which clusters were in so many situations. */
  readonly covered?: { readonly steps: number; readonly situations: number }
  /** Absent: several hunts were joined, or an older version hunted. */
  readonly ended?: HuntEnd
  /** Where its time was up before it had looked at all the schedules that it was to: how many those are. */
  readonly asked?: number
  /** What was looked at. Absent where an older version hunted. */
  readonly shares?: readonly HuntShare[]
  /** What should have been looked at too and was not, a few words each: then nothing is said to have held. */
  readonly missing?: readonly string[]
  /** What the cluster or its units allow or leave untried, whatever the verdict: a line each. Absent: nothing, or an older version hunted. */
  readonly caveats?: readonly string[]
}

export interface RunResult {
  readonly seatrial: 'result'
  readonly version: 1
  readonly id: string
  readonly world: 'sim' | 'docker'
  /** The name of the platform under trial: `reference`, or a variant's. */
  readonly platform: string
  /** Of the platform's module, as it was typed; absent: the reference, or an older version wrote it. */
  readonly platformPath?: string
  readonly schedule: Schedule
  readonly judgement: Judgement
  readonly events: readonly Event[]
  readonly origin?: Origin
  readonly hunt?: HuntSummary
  readonly environment: {
    readonly seatrial: string
    readonly node: string
    readonly startedAt: string
    /** Images and their digests, engine version: what the world is made of. */
    readonly details: Readonly<Record<string, string>>
  }
  /** `virtualMs`: of this run. `wallMs` too, but for a hunt: there no run is timed by itself, and `hunt.ms` is the time of all. */
  readonly duration: { readonly wallMs: number; readonly virtualMs: number }
  /** One command that shows this again. */
  readonly replay: string
}
