// What a hunt does with each schedule: runs it, knows whether that ends the hunt, and shrinks what it found.

import { spare } from '../actions/set-max.ts'
import { causeOf } from '../invariants/fingerprint.ts'
import { etcdQuorum } from '../invariants/locks/etcd-quorum.ts'
import { replicasAvailable } from '../invariants/fleet/replicas-available.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import type { ScheduleOptions } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { endedEarly, endedThere, Flood, mostEventsOf, PATIENCE, recordAtMost } from './flood.ts'
import type { Tally } from './hunt-tally.ts'
import { isBroken, judge, type OwnPromises, violatedBy } from './judge.ts'
import { minimise } from './minimise/minimise.ts'
import { needsMoreTime, withMoreTime } from './second-look.ts'
import { runTrialNow, type Tried } from './trial.ts'

export interface HunterOptions extends ScheduleOptions, OwnPromises {
  readonly world: InstantWorld
  readonly platform: Platform
  /** The caller's clock, in milliseconds: the harness has none of its own. */
  readonly clock: () => number
  /** Looks for this invariant's violation alone; absent: for any. */
  readonly invariant?: string
  /**
   * The schedules of which all others are changes; absent: they are drawn. A change may ask what no platform can do, such as to keep a
   * lone member serving while it reboots: where the reference breaks a promise too, it says nothing of another.
   */
  readonly around?: readonly Schedule[] | undefined
  /** Asked after each trial: true ends the hunt with what it has. */
  readonly stop?: () => boolean
  /** Whether a find need not be made any smaller. Absent: it is made as small as it gets. */
  readonly isSmallEnough?: (schedule: Schedule) => boolean
  /** Told of each schedule before it is tried, also those by which a find is shrunk. */
  readonly onTrial?: (schedule: Schedule) => void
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
}

/**
 * After so many events in all of its runs a find is small enough. A run of twelve machines takes a hundred times as long as one of two,
 * and their finds would be shrunk for a quarter of an hour. Counted in events, since a time would give another schedule each time.
 */
const MOST_EVENTS = 500_000

/** Time limit for shrinking a find in which a program hangs: each of its runs lasts until the hang is detected. */
const STANDSTILL_MS = 5_000

export class Hunter {
  readonly #options: HunterOptions
  #mostEventful = -1

  constructor(options: HunterOptions) {
    this.#options = options
  }

  /** Runs one schedule, and counts it. */
  look(schedule: Schedule, tally: Tally): Hit | undefined {
    const tried = this.#fairly(schedule)
    tally.add(tried)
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
    const { clock, stop = () => false, isSmallEnough = () => false, topology, units, around } = this.#options
    const { world, platform, onTrial } = this.#options
    const { schedule } = tried
    const began = clock()
    // without Conflicts= in their files, instances may share a machine and go down together on any platform
    const keepFiles = invariant === replicasAvailable.id
    const isSound = this.#soundFor(tried)
    const mostEvents = Math.max(mostEventsOf(schedule), 2 * tried.recording.events.length)
    let events = 0
    let history = tried.recording.events
    let isDone = isSmallEnough(schedule)
    const fails = (candidate: Schedule): boolean => {
      if (keepFiles && hasOtherFiles(candidate, schedule)) return false
      onTrial?.(candidate)
      const recording = recordAtMost(mostEvents, world, candidate, platform)
      events += recording.events.length
      if (recording instanceof Flood) return false
      if (!isBroken(invariant, candidate, recording.events, this.#options)) return false
      const smaller = { schedule: candidate, recording, judgement: judge(candidate, recording.events, this.#options) }
      if (!isSound(smaller)) return false
      history = recording.events
      isDone ||= isSmallEnough(candidate)
      return true
    }
    const standsStill = tried.recording.events.at(-1)?.kind === 'program.crashed'
    const small = minimise(schedule, fails, {
      keepTopology: (topology ?? around) !== undefined,
      // one or two members have no quorum during any reboot of one, and that would be all that is left of the find
      leastMembers: invariant === etcdQuorum.id ? 3 : 1,
      keepFiles: (units ?? around) !== undefined,
      history: () => history,
      stop: () => isDone || stop() || events > MOST_EVENTS || (standsStill && clock() - began > STANDSTILL_MS),
    })
    const shrink = { runs: small.runs, ms: clock() - began }
    return { minimal: small.schedule === schedule ? tried : this.#run(small.schedule), shrink }
  }

  /**
   * Whether a smaller schedule is still about the platform. Where the reference breaks a promise too, that says something of the
   * cluster or of what is done to it. On trial itself, the reference may break none but those that it broke before,
   * and not by a limit that any platform would break them with.
   */
  #soundFor({ schedule, judgement }: Tried): (smaller: Tried) => boolean {
    const { world, platform } = this.#options
    const brokenAnyway = (each: Schedule) => violatedBy(runTrialNow(world, each, reference).judgement)
    const brokenBefore = platform === reference ? violatedBy(judgement) : brokenAnyway(schedule)
    return (smaller) => {
      if (smaller.judgement.verdict !== 'violated') return false
      if (platform === reference && allowsTooMany(smaller.schedule) && !allowsTooMany(schedule)) return false
      const broken = platform === reference ? violatedBy(smaller.judgement) : brokenAnyway(smaller.schedule)
      return broken.every((id) => brokenBefore.includes(id))
    }
  }

  /** Runs it; or, where its history is flooded, one that ends where a promise breaks, and else where patience does. */
  #runToItsFind(schedule: Schedule, patience = 1): Timed {
    const { world, platform, clock, onTrial } = this.#options
    onTrial?.(schedule)
    const began = clock()
    const recording = recordAtMost(patience * mostEventsOf(schedule), world, schedule, platform)
    if (!(recording instanceof Flood)) {
      const judgement = judge(schedule, recording.events, this.#options)
      return { schedule, recording, judgement, wallMs: clock() - began }
    }
    const shorter = endedEarly(schedule, recording, this.#options)
    const found = shorter && this.#hit(this.#run(shorter))?.tried
    if (found) return found
    return patience < PATIENCE ? this.#runToItsFind(schedule, PATIENCE) : this.#run(endedThere(schedule, recording))
  }

  #run(schedule: Schedule): Timed {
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

/** Whether a step lets more machines reboot at once than their group can spare. */
const allowsTooMany = ({ steps, topology }: Schedule): boolean =>
  steps.some((step) => step.do === 'set-max' && step.max > spare(topology, step.group))

/** Whether a unit file of the one is none of the other's. */
function hasOtherFiles({ steps }: Schedule, { steps: before }: Schedule): boolean {
  const files = new Set(before.map((step) => ('file' in step ? step.file : undefined)))
  return steps.some((step) => 'file' in step && !files.has(step.file))
}

/** To show what held, a run that met more goals is worth more, and one that says nothing is worth nothing. */
export const eventfulness = ({ judgement }: Tried): number =>
  judgement.verdict === 'holds' ? 1 + judgement.goals.filter(({ met }) => met).length : 0
