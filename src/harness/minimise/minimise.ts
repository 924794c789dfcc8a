// Makes a failing schedule as small as it gets while it still breaks the same promise. Start here. Passes propose, order.ts says what
// is simpler, and search.ts keeps the best. They come in stages, the cheap ones first: a stage has its turn only when those before it
// get no further, since every trial costs less on what they have made smaller.
//
// Each find ends in the least schedule that is near where it began, and two finds of a bug seldom in the same. So there is a second search,
// from a failing schedule that does not depend on the find. Its end is taken unless the find's own is simpler and has fewer steps.
//
// The invariant is pinned, so that the search does not slip to another bug on the way.

import type { Event } from '../../history/event.ts'
import { type Schedule, scheduleSchema } from '../../schedule/schedule.ts'
import {
  dropMachines,
  otherPlaces,
  plainCluster,
  plainMachines,
  plainTuning,
  smallCluster,
  usualTimes,
} from './cluster.ts'
import { detoursFrom } from './detours.ts'
import { expectingAs, otherFiles, otherWayRound, plainFleet, plainUnits, unitsFirst, runningAnywhere } from './fleet.ts'
import { closeGaps } from './gaps.ts'
import { dropCauses, dropIdle, onlyWaits } from './history.ts'
import { loneSteps, oddLoneSteps } from './lone-steps.ts'
import {
  askedLater,
  fewerWithOtherFields,
  oneOrder,
  oneOutage,
  otherKindsThen,
  otherReleases,
  otherSeeds,
} from './neighbours.ts'
import { hangsOnSeed, isSimpler } from './order.ts'
import { askedAtOpenings } from './own-windows.ts'
import { Search } from './search.ts'
import { FEW_STEPS, ownStories, plainestStory, smallerStories, storiesOfOne, storiesOfTwo } from './stories.ts'
import { dropChunks, dropPairs, dropSingles, otherOrders, plainFields, plainKinds, plainPlaces } from './steps.ts'
import { eachSecond, plainDelays, plainInstants, plainLengths, plainStorm } from './times.ts'
import { configuredAlready, onePromotion, plainChannels, plainVersions, withoutPromotions } from './updates.ts'
import { fewerAtOtherInstants, oneFault, otherInstants, otherSteps } from './variations.ts'
import { plainWindows, withoutWindows } from './windows.ts'

export interface Minimised {
  readonly schedule: Schedule
  /** How many candidates were run. */
  readonly runs: number
}

export interface MinimiseOptions {
  /** True: the cluster is somebody's own, and stays as it is. */
  readonly keepTopology: boolean
  /** True: the day on which a run on that cluster begins was drawn, and another will do. */
  readonly anyDay?: boolean
  /** A smaller cluster has at least so many members; absent: one. */
  readonly leastMembers?: number
  /** True: so are the unit files. Absent: they lose what they can do without. */
  readonly keepFiles?: boolean
  /** Stops there with the smallest found so far. */
  readonly maxRuns?: number
  /** Asked before each candidate: true stops there too. */
  readonly stop?: (smallest: Schedule) => boolean
  /** Asked before each candidate. True: what is left until `stop` has to be enough for the other of the two searches. */
  readonly isHalfSpent?: () => boolean
  /** Of the schedule that failed last, at first of the one that is given. Absent: more candidates are needed, and get less far. */
  readonly history?: () => readonly Event[]
  /** When the promise broke in that history. Absent: at its end. */
  readonly brokeAt?: () => number
  /**
   * Another failing schedule with the bug of this one, the same however this one came about. It is shrunk too, and handed over unless
   * the find's own end is simpler and has fewer steps. Not asked where the cluster or the files are somebody's own.
   */
  readonly firstFind?: FirstFind
  /**
   * True: that search comes first, and where it ends in two steps or fewer the find is not shrunk at all. That takes less time, but an
   * early stop may leave the find as it was drawn.
   */
  readonly commonFirst?: boolean
}

type FirstFind = (smallest: Schedule, find: FindSoFar, clusters: Clusters) => Schedule | undefined

/** Where another find is looked for. Larger clusters are only for a bug that no small one has shown. */
export type Clusters = 'small' | 'larger'

/** For whoever looks for another find of the same bug. */
export interface FindSoFar {
  /** Shrinks the find, if that has not been done: a smaller run may show the bug in another way. */
  shrink(): void
  /** True: the looking has to end. */
  isSpent(): boolean
}

/** A find's own end hardly ever has fewer steps than a common one of so many. */
const SHORT_ENOUGH = 2

/**
 * @param fails runs a candidate: true if it breaks the pinned invariant and is otherwise sound. It must be a function of
 * the candidate alone.
 */
export function minimise(
  schedule: Schedule,
  fails: (candidate: Schedule) => boolean,
  {
    keepTopology,
    anyDay = false,
    leastMembers = 1,
    keepFiles = false,
    maxRuns = 3_000,
    stop = () => false,
    isHalfSpent = () => false,
    history = () => [],
    brokeAt = () => Infinity,
    firstFind = () => undefined,
    commonFirst = false,
  }: MinimiseOptions,
): Minimised {
  const expecting = expectingAs(schedule)
  const hasTwoSearches = !keepTopology && !keepFiles
  // Either may use up all runs for nothing, such as a large find that hangs on its latencies. So the first gives way to the other.
  let givesWay = hasTwoSearches
  const pauses = (best: Schedule): boolean => stop(best) || (givesWay && isHalfSpent())
  const options = { keepTopology, leastMembers, maxRuns, stop: pauses, history, brokeAt }
  const own = new Search(schedule, (candidate) => fails(expecting(candidate)), options)
  const stages = stagesFor(keepTopology, keepFiles)
  const endOf = ({ best, runs }: Search): Minimised => ({ schedule: fieldsInOrder(expecting(best)), runs })
  const find: FindSoFar = {
    shrink() {
      exhaust(own, stages)
      givesWay = false
    },
    isSpent: () => own.spent,
  }

  if (!keepTopology) plainestStory(own)
  if (hasTwoSearches && commonFirst) exhaust(own, [[dropIdle, plainFleet, plainChannels]])
  else find.shrink()
  if (own.spent && !givesWay) return endOf(own)
  if (keepTopology) {
    const calm = anyDay ? onCalmDay(own, stages) : undefined
    if (calm === undefined) exhaust(own, [byDetours(stages)])
    return endOf(calm ?? own)
  }
  const begun = keepFiles ? undefined : commonBeginning(own, find, firstFind)
  const common = begun && toCommonEnd(begun, stages)
  const isWhole = common?.spent === false
  givesWay = false
  if (!isWhole || hangsOnSeed(common.best) || dropsBelow(own, common.best.steps.length, stages)) find.shrink()
  if (common && isNoWorse(common, own, isWhole)) return endOf(common)
  ownStories(own, keepFiles)
  exhaust(own, [...stages, ...shortening(keepFiles), ...MEETING, byDetours(stages, plainer(keepFiles))])
  return endOf(own)
}

/** A search that begins where that of any other find of the bug would; undefined: there is no such beginning. */
function commonBeginning(own: Search, find: FindSoFar, firstFind: FirstFind): Search | undefined {
  const fromFirstFind = (clusters: Clusters): Search | undefined => {
    const first = own.spent ? undefined : firstFind(own.best, find, clusters)
    return first && own.from(first)
  }
  const told = own.from(own.best)
  if (storiesOfOne(told) || loneSteps(told)) return told
  // these try several things at once, and so show a bug sooner than stories of two steps do
  const drawn = fromFirstFind('small')
  if (drawn) return drawn
  if (oddLoneSteps(told) || storiesOfTwo(told)) return told
  // whatever the size of this find: another one of the same bug may be larger, and both have to begin alike
  return fromFirstFind('larger')
}

function toCommonEnd(search: Search, stages: readonly Stage[]): Search {
  exhaust(search, stages)
  if (!search.spent) smallerStories(search)
  exhaust(search, [...stages, ...shortening(false)])
  exhaust(search, [byDetours(stages, plainer(false))])
  return search
}

/** A search to its end in which machines are only asked to reboot; undefined: that breaks nothing, or takes more steps. */
function onCalmDay(own: Search, stages: readonly Stage[]): Search | undefined {
  const calm = own.fromFirstOf(askedAtOpenings(own.best))
  if (calm === undefined) return undefined
  exhaust(calm, [[dropChunks], [dropSingles]])
  if (calm.best.steps.length > own.best.steps.length) return undefined
  exhaust(calm, stages)
  return isNoWorse(calm, own) ? calm : undefined
}

/** Whether the find can do with fewer steps than that. Only then is it taken, so until then it is not polished. */
function dropsBelow(own: Search, steps: number, stages: readonly Stage[]): boolean {
  if (steps <= SHORT_ENOUGH) return false
  exhaust(own, dropping(stages))
  return own.best.steps.length < steps
}

/** @param isWhole false: it was cut short, and has ended where no other search would */
function isNoWorse(common: Search, own: Search, isWhole = !common.spent): boolean {
  if (isSimpler(common.best, own.best)) return true // even with more steps, where the find hangs on its seed
  return common.best.steps.length <= own.best.steps.length && isWhole
}

type Pass = (search: Search) => unknown
type Stage = readonly Pass[]

/** Until no stage gets any further. */
function exhaust(search: Search, stages: readonly Stage[]): void {
  while (stages.some((stage) => getsFurther(search, stage)));
}

function getsFurther(search: Search, stage: Stage): boolean {
  const before = search.best
  for (const pass of stage) if (!search.spent) pass(search)
  return search.best !== before
}

function stagesFor(keepTopology: boolean, keepFiles: boolean): readonly Stage[] {
  const ofCluster = (...passes: Stage) => (keepTopology ? [] : passes)
  const ofFiles = (...passes: Stage) => (keepFiles ? [] : ofCluster(...passes))
  return [
    [
      dropIdle,
      // each of these takes few trials, and may take hours of polling out of all that follow
      ...ofCluster(withoutWindows, plainFleet, plainChannels, plainTuning, usualTimes),
      dropChunks,
      (search) => search.trySeeds(),
      ...ofCluster(withoutPromotions, plainWindows, smallCluster),
    ],
    [
      unitsFirst,
      dropSingles,
      ...ofCluster(configuredAlready, onePromotion, dropMachines, plainMachines),
      plainVersions,
      ...ofFiles(runningAnywhere, plainUnits),
      (search) => plainFields(search, keepFiles),
      plainInstants,
      plainLengths,
      plainDelays,
      plainKinds,
      plainPlaces,
    ],
    [
      onlyWaits,
      askedLater,
      dropCauses,
      oneOrder,
      otherOrders,
      dropPairs,
      closeGaps,
      ...ofCluster(plainCluster, otherPlaces, plainStorm),
      ...ofFiles(otherFiles, otherWayRound),
    ],
  ]
}

/** The passes that take something away: of the first stage, all but one. */
const dropping = ([first = []]: readonly Stage[]): readonly Stage[] => [
  first.filter((pass) => pass !== plainWindows),
  [unitsFirst, dropSingles, configuredAlready, onePromotion, dropMachines, runningAnywhere],
  [onlyWaits, askedLater, dropCauses, oneOrder, dropPairs],
]

const whereFew =
  (pass: Pass, most = FEW_STEPS): Pass =>
  (search) =>
    search.best.steps.length <= most && pass(search)

/** Changes of two things at once. They cost many runs, so each is a stage. */
const shortening = (keepFiles: boolean): readonly Stage[] => [
  ...[otherReleases, oneOutage, otherKindsThen, otherSeeds].map((pass) => [whereFew(pass, 2 * FEW_STEPS)]),
  [oneFault],
  keepFiles ? [] : [whereFew(fewerWithOtherFields)],
  [whereFew(fewerAtOtherInstants)],
]

/**
 * Where a detour fails too, and can do without something, the search from there is taken to its end. Finds of two steps seldom gain by it.
 * @param besides takes away other things than steps
 */
function byDetours(stages: readonly Stage[], besides: Stage = []): Stage {
  const leadsOn = (search: Search, detour: Schedule): boolean => {
    const other = search.fromFirstOf([detour])
    if (other === undefined || !getsFurther(other, [dropSingles, oneOrder, ...besides])) return false
    exhaust(other, stages)
    return search.try(other.best)
  }
  const pass: Pass = (search) =>
    search.best.steps.length > 2 && detoursFrom(search.best).some((detour) => leadsOn(search, detour))
  return [whereFew(pass, 2 * FEW_STEPS)]
}

const plainer = (keepFiles: boolean): Stage => [plainCluster, ...(keepFiles ? [] : [runningAnywhere, plainUnits])]

/** These seldom make a find shorter. They let finds meet that have no beginning in common. */
const MEETING: readonly Stage[] = [[eachSecond], [whereFew(otherInstants)], [whereFew(otherSteps)]]

/** What is read has its fields in the schema's order, whatever order the passes left. */
const fieldsInOrder = (schedule: Schedule): Schedule => scheduleSchema.safeParse(schedule).data ?? schedule
