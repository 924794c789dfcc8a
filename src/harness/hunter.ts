// What a hunt does with each schedule: runs it, knows whether that ends the hunt, and shrinks what it found.

import { causeOf } from '../invariants/fingerprint.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import type { ScheduleOptions } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { endedEarly, endedThere, Flood, mostEventsOf, PATIENCE, recordAtMost } from './flood.ts'
import type { Tally } from './hunt-tally.ts'
import { judge, violatedBy } from './judge.ts'
import { DeterminismCheck } from './own/determinism.ts'
import { needsMoreTime, withMoreTime } from './second-look.ts'
import { Shrinker, type ShrinkerOptions } from './shrinker.ts'
import { runTrialNow, standsStill, type Tried } from './trial.ts'

export interface HunterOptions extends ScheduleOptions, ShrinkerOptions {
  /** Looks for this invariant's violation alone; absent: for any. */
  readonly invariant?: string
  /**
   * The schedules of which all others are changes; absent: they are drawn. A change may ask what no platform can do, such as to keep a
   * lone member serving while it reboots: where the reference breaks a promise too, it says nothing of another.
   */
  readonly around?: readonly Schedule[] | undefined
  /** Told how each schedule went that was looked at. */
  readonly onTried?: (tried: Tried) => void
  /** Told of each run that is more worth showing than all before it. */
  readonly onEventful?: (tried: Timed) => void
}

/** One of its trials, with the time that this one took by the caller's clock. */
export interface Timed extends Tried {
  readonly wallMs: number
}

/** A run that ends a hunt. */
export interface Hit {
  readonly tried: Timed
  /** The promise that it breaks; absent: the harness failed. */
  readonly invariant?: string
}

export interface Shrunk {
  readonly minimal: Timed
  readonly shrink: { readonly runs: number; readonly ms: number }
  /** Played once more, a schedule did not break the promise again: `minimal` is the run that was found. */
  readonly flaky?: true
}

export class Hunter {
  readonly #options: HunterOptions
  readonly #determinism = new DeterminismCheck()
  #mostEventful = -1

  constructor(options: HunterOptions) {
    this.#options = options
  }

  /** Runs one schedule, and counts it. */
  look(schedule: Schedule, tally: Tally): Hit | undefined {
    const tried = this.#fairly(schedule)
    tally.add(tried)
    if (this.#options.platform !== reference) this.#determinism.saw(tried)
    this.#options.onTried?.(tried)
    const score = eventfulness(tried)
    if (score > this.#mostEventful) {
      this.#mostEventful = score
      this.#options.onEventful?.(tried)
    }
    if (tried.judgement.verdict === 'harness-fault') return { tried }
    const mayTell = tried.schedule === schedule && needsMoreTime(tried.judgement) // else it was too long as it is
    return this.#hit(tried) ?? (mayTell ? this.#hit(this.#fairly(withMoreTime(schedule))) : undefined)
  }

  /** Why what has held may not be trusted, if there is a reason. It plays some schedules again. */
  doubt(): string | undefined {
    return this.#determinism.warning((schedule) => this.play(schedule), this.#options.stop ?? (() => false))
  }

  /** The run; undecided, where it is a changed one that asks too much. */
  #fairly(schedule: Schedule): Timed {
    const { world, platform, around } = this.#options
    const tried = this.#runToItsFind(schedule)
    if (around === undefined || platform === reference || around.includes(schedule)) return tried
    if (tried.judgement.verdict !== 'violated') return tried
    if (runTrialNow(world, tried.schedule, reference).judgement.verdict !== 'violated') return tried
    const verdict = { kind: 'undecided', why: 'the reference breaks a promise in this schedule too' } as const
    const invariants = tried.judgement.invariants.map((each) =>
      each.verdict.kind === 'violated' ? { ...each, verdict } : each,
    )
    return { ...tried, judgement: { ...tried.judgement, verdict: 'undecided', invariants } }
  }

  #hit(tried: Timed): Hit | undefined {
    const { judgement, recording } = tried
    const invariant = this.#options.invariant ?? causeOf(judgement, recording.events)?.invariant
    return invariant !== undefined && violatedBy(judgement).includes(invariant) ? { tried, invariant } : undefined
  }

  /** The smallest schedule that breaks the same promise. */
  shrink({ tried }: Hit, invariant: string): Shrunk {
    const { clock, topology, startsAt, units, around } = this.#options
    const began = clock()
    const isBrokenIn = ({ judgement }: Tried): boolean => violatedBy(judgement).includes(invariant)
    const flaky = (): Shrunk => ({ minimal: tried, shrink: { runs: 0, ms: clock() - began }, flaky: true })
    if (!standsStill(tried) && !isBrokenIn(this.play(tried.schedule))) return flaky()
    const { schedule, runs } = new Shrinker(tried, invariant, this.#options).shrink({
      keepTopology: (topology ?? around) !== undefined,
      anyDay: topology !== undefined && startsAt === undefined,
      keepFiles: (units ?? around) !== undefined,
    })
    const shrink = { runs, ms: clock() - began }
    const minimal = schedule === tried.schedule ? tried : this.play(schedule)
    return isBrokenIn(minimal) ? { minimal, shrink } : flaky()
  }

  /** Runs it; or, where its history is flooded, one that ends where a promise breaks, and else where patience does. */
  #runToItsFind(schedule: Schedule, patience = 1): Timed {
    const { world, platform, clock, onTrial } = this.#options
    onTrial?.(schedule)
    const began = clock()
    const recording = recordAtMost(patience * mostEventsOf(schedule), world, schedule, platform, this.#options)
    if (!(recording instanceof Flood)) {
      const judgement = judge(schedule, recording.events, this.#options)
      return { schedule, recording, judgement, wallMs: clock() - began }
    }
    const shorter = endedEarly(schedule, recording, this.#options)
    const found = shorter && this.#hit(this.play(shorter))?.tried
    if (found) return found
    return patience < PATIENCE ? this.#runToItsFind(schedule, PATIENCE) : this.play(endedThere(schedule, recording))
  }

  /** Runs it as it is, and does not count it. */
  play(schedule: Schedule): Timed {
    const { world, platform, clock, onTrial } = this.#options
    onTrial?.(schedule)
    const began = clock()
    return { ...runTrialNow(world, schedule, platform, this.#options), wallMs: clock() - began }
  }
}

/**
 * Does the schedule break this invariant, and none but these, in a run that is otherwise sound? A smaller cluster may
 * break promises that the one it came from kept, and its report would be about something else.
 */
export function breaks(
  world: InstantWorld,
  platform: Platform,
  schedule: Schedule,
  invariant: string,
  among: readonly string[],
): boolean {
  return isBreach(runTrialNow(world, schedule, platform), invariant, among)
}

function isBreach({ judgement }: Tried, invariant: string, among: readonly string[]): boolean {
  const broken = violatedBy(judgement)
  return judgement.verdict === 'violated' && broken.includes(invariant) && broken.every((id) => among.includes(id))
}

/** To show what held, a run that met more goals is worth more, and one that says nothing is worth nothing. */
export const eventfulness = ({ judgement }: Tried): number =>
  judgement.verdict === 'holds' ? 1 + judgement.goals.filter(({ met }) => met).length : 0
