// What minimising asks of a hunt: whether a schedule still shows the bug of a find, and which one shows it first.

import { spare } from '../actions/set-max.ts'
import { conflictBetween } from '../fleet/x-fleet/conflicts.ts'
import { causeOf } from '../invariants/fingerprint.ts'
import { replicasAvailable } from '../invariants/fleet/replicas-available.ts'
import { etcdQuorum } from '../invariants/locks/etcd-quorum.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import { groupsOfMembers } from '../machine/topology.ts'
import type { ScheduleOptions } from '../schedule/arbitrary.ts'
import { keepsLimits, setsOneOf } from '../schedule/own-policy.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { commonBeginnings } from './common-beginnings.ts'
import { broughtFile } from './expected.ts'
import { Flood, mostEventsOf, recordAtMost } from './flood.ts'
import { isBroken, judge, type OwnPromises, violatedBy } from './judge.ts'
import { bringsUnit } from './minimise/fleet.ts'
import { type Clusters, type FindSoFar, minimise, type Minimised, type MinimiseOptions } from './minimise/minimise.ts'
import { runTrialNow, standsStill, type Tried } from './trial.ts'

export interface ShrinkerOptions extends OwnPromises, Pick<ScheduleOptions, 'limits' | 'without'> {
  readonly world: InstantWorld
  readonly platform: Platform
  /** The caller's clock, in milliseconds: the harness has none of its own. */
  readonly clock: () => number
  /** Asked after each trial: true ends the hunt with what it has. */
  readonly stop?: () => boolean
  /** True: `stop` is a person's Ctrl-C. Absent: it may be a deadline, by which a find is to be as small as it gets. */
  readonly stopsByHand?: boolean
  /** Whether a find need not be made any smaller. Absent: it is made as small as it gets. */
  readonly isSmallEnough?: (schedule: Schedule) => boolean
  /** Told of each schedule before it is tried, also those by which a find is shrunk. */
  readonly onTrial?: (schedule: Schedule) => void
}

/**
 * After so many events in all of its runs a find is small enough. A run of twelve machines takes a hundred times as long as one of two,
 * and their finds would be shrunk for a quarter of an hour. Counted in events, since a time would give another schedule each time.
 */
const MOST_EVENTS = 500_000

/** Time limit for shrinking a find in which a program hangs: each of its runs lasts until the hang is detected. */
const STANDSTILL_MS = 5_000

/** Of one find. */
export class Shrinker {
  readonly #find: Tried
  readonly #invariant: string
  readonly #options: ShrinkerOptions
  readonly #began: number
  readonly #isSound: (smaller: Tried) => boolean
  /** Of the find, and of all that it became: a smaller run may break the promise by other events. */
  readonly #fingerprints = new Set<string | undefined>()
  #failed: Tried
  #events = 0
  #draws = 0

  constructor(find: Tried, invariant: string, options: ShrinkerOptions) {
    this.#find = this.#failed = find
    this.#invariant = invariant
    this.#options = options
    this.#began = options.clock()
    this.#isSound = soundFor(find, options)
    this.#fingerprints.add(this.#fingerprint())
  }

  /** The smallest schedule that breaks the same promise. */
  shrink(kept: Pick<MinimiseOptions, 'keepTopology' | 'anyDay' | 'keepFiles'>): Minimised {
    const { isSmallEnough, limits } = this.#options
    const fails = (candidate: Schedule): boolean => {
      if (!keepsLimits(candidate, limits) || !this.#fails(candidate)) return false
      this.#fingerprints.add(this.#fingerprint())
      return true
    }
    const { schedule, runs } = minimise(this.#find.schedule, fails, {
      ...kept,
      // one or two members have no quorum during any reboot of one, and that would be all that is left of the find
      leastMembers: this.#invariant === etcdQuorum.id ? 3 : 1,
      history: () => this.#failed.recording.events,
      brokeAt: () => this.#brokeAt(),
      firstFind: (smallest, find, clusters) => this.#firstFind(smallest, find, clusters),
      commonFirst: !this.#mayEndEarly(),
      stop: (smallest) => isSmallEnough?.(smallest) === true || this.#isOver(),
      isHalfSpent: () => this.#events > MOST_EVENTS / 2,
    })
    return { schedule, runs: runs + this.#draws }
  }

  /** The promise alone would not do here: a common bug would take the place of every rare one that breaks the same. */
  #firstFind(like: Schedule, find: FindSoFar, clusters: Clusters): Schedule | undefined {
    for (const other of commonBeginnings(like, this.#options.platform, clusters)) {
      if (find.isSpent()) break
      this.#draws++
      if (!this.#fails(other)) continue
      const [run, fingerprint] = [this.#failed, this.#fingerprint()]
      if (!this.#fingerprints.has(fingerprint)) find.shrink()
      this.#failed = run
      if (this.#fingerprints.has(fingerprint)) return other
    }
    return undefined
  }

  #fails(candidate: Schedule): boolean {
    const { world, platform, onTrial, without = [], limits } = this.#options
    const { schedule, recording: own } = this.#find
    if (candidate.steps.some((step) => without.includes(step.do) && !setsOneOf(limits, step))) return false
    // without Conflicts= in their files, instances may share a machine and go down together on any platform
    if (this.#invariant === replicasAvailable.id && letsMoreShare(candidate, schedule)) return false
    onTrial?.(candidate)
    const mostEvents = Math.max(mostEventsOf(schedule), 2 * own.events.length)
    const recording = recordAtMost(mostEvents, world, candidate, platform, this.#options)
    const { events } = recording
    this.#events += events.length
    if (recording instanceof Flood || !isBroken(this.#invariant, candidate, events, this.#options)) return false
    const smaller = { schedule: candidate, recording, judgement: judge(candidate, events, this.#options) }
    if (!this.#isSound(smaller)) return false
    this.#failed = smaller
    return true
  }

  /** Of the run that failed last. */
  #fingerprint(): string | undefined {
    return causeOf(this.#failed.judgement, this.#failed.recording.events, this.#invariant)?.fingerprint
  }

  /** In the run that failed last. What has not come about is missed until the end, whenever it fell due. */
  #brokeAt(): number {
    const broken = this.#failed.judgement.invariants.find(({ id }) => id === this.#invariant)
    return broken?.nature === 'safety' && broken.verdict.kind === 'violated' ? broken.verdict.violation.at : Infinity
  }

  #mayEndEarly(): boolean {
    const { stop, stopsByHand = false, isSmallEnough } = this.#options
    return (stop !== undefined && !stopsByHand) || isSmallEnough !== undefined || standsStill(this.#find)
  }

  #isOver(): boolean {
    const { clock, stop = () => false } = this.#options
    return stop() || this.#events > MOST_EVENTS || (standsStill(this.#find) && clock() - this.#began > STANDSTILL_MS)
  }
}

/**
 * Whether a smaller schedule is still about the platform. Where the reference breaks a promise too, that says something of the
 * cluster or of what is done to it. On trial itself, the reference may break none but those that it broke before,
 * and not by a policy that any platform would break them with.
 */
function soundFor({ schedule, judgement }: Tried, { world, platform }: ShrinkerOptions): (smaller: Tried) => boolean {
  const brokenAnyway = (each: Schedule) => violatedBy(runTrialNow(world, each, reference).judgement)
  // the find is the longest run of all, and seldom has to be played for this
  let brokenBefore = platform === reference ? violatedBy(judgement) : undefined
  return (smaller) => {
    if (smaller.judgement.verdict !== 'violated') return false
    if (platform === reference && UNSOUND.some((is) => is(smaller.schedule) && !is(schedule))) return false
    const broken = platform === reference ? violatedBy(smaller.judgement) : brokenAnyway(smaller.schedule)
    return broken.every((id) => (brokenBefore ??= brokenAnyway(schedule)).includes(id))
  }
}

/** Whether a step lets more machines reboot at once than their group can spare. */
const allowsTooMany = ({ steps, topology }: Schedule): boolean =>
  steps.some((step) => step.do === 'set-max' && step.max > spare(topology, step.group))

/** Whether members of the store reboot under different locks, and so at once. */
const hasMembersApart = ({ topology }: Schedule): boolean => groupsOfMembers(topology).size > 1

const UNSOUND = [allowsTooMany, hasMembersApart]

/** Whether the one has a unit file that the other has not, and that lets instances of its template share a machine. */
function letsMoreShare({ steps }: Schedule, { steps: before }: Schedule): boolean {
  const files = new Set(before.filter(bringsUnit).map(({ file }) => file))
  return steps.filter(bringsUnit).some(({ unit, file }) => !files.has(file) && mayShare(unit, file))
}

function mayShare(unit: string, file: string): boolean {
  if (!unit.includes('@')) return false
  const [one, other] = ['one', 'other'].map((name) => broughtFile(unit.replace(/@.*(?=\.)/, `@${name}`), file).read())
  if (one === undefined || other === undefined) return false // it runs nowhere
  return conflictBetween(one, other) === undefined
}
