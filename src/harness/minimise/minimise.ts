// Makes a failing schedule as small as it gets while it still breaks the same promise. Start here. Passes propose, order.ts says what
// is simpler, and search.ts keeps the best. They come in stages, the cheap ones first: a stage has its turn only when those before it
// get no further, since every trial costs less on what they have made smaller.
//
// The invariant is pinned, so that the search does not slip to another bug on the way.

import type { Event } from '../../history/event.ts'
import { type Schedule, scheduleSchema } from '../../schedule/schedule.ts'
import { dropMachines, otherPlaces, plainCluster, plainMachines, plainTuning } from './cluster.ts'
import { expectingAs, plainFleet, plainUnits, unitsFirst, withoutZones } from './fleet.ts'
import { dropCauses, dropSkipped } from './history.ts'
import { oneOrder, oneOutage, otherKindsThen, otherReleases, otherSeeds } from './neighbours.ts'
import { Search } from './search.ts'
import { FEW_STEPS, oneFault, otherInstants, otherSteps, plainestStory, smallStories } from './stories.ts'
import { dropChunks, dropPairs, dropSingles, otherOrders, plainFields, plainKinds, plainPlaces } from './steps.ts'
import { plainInstants, plainLengths } from './times.ts'
import { configuredAlready, plainChannels, plainVersions, withoutPromotions } from './updates.ts'
import { plainWindows } from './windows.ts'

export interface Minimised {
  readonly schedule: Schedule
  /** How many candidates were run. */
  readonly runs: number
}

export interface MinimiseOptions {
  /** True: the cluster is somebody's own, and stays as it is. */
  readonly keepTopology: boolean
  /** A smaller cluster has at least so many members; absent: one. */
  readonly leastMembers?: number
  /** True: so are the unit files. Absent: they lose what they can do without. */
  readonly keepFiles?: boolean
  /** Stops there with the smallest found so far. */
  readonly maxRuns?: number
  /** Asked before each candidate: true stops there too. */
  readonly stop?: () => boolean
  /** Of the schedule that failed last, at first of the one that is given. Absent: more candidates are needed, and get less far. */
  readonly history?: () => readonly Event[]
}

/**
 * @param fails runs a candidate: true if it breaks the pinned invariant and is otherwise sound. It must be a function of
 * the candidate alone.
 */
export function minimise(
  schedule: Schedule,
  fails: (candidate: Schedule) => boolean,
  {
    keepTopology,
    leastMembers = 1,
    keepFiles = false,
    maxRuns = 3_000,
    stop = () => false,
    history = () => [],
  }: MinimiseOptions,
): Minimised {
  const expecting = expectingAs(schedule)
  const search = new Search(schedule, (candidate) => fails(expecting(candidate)), {
    keepTopology,
    leastMembers,
    maxRuns,
    stop,
    history,
  })
  const fields = (each: Search): void => plainFields(each, keepFiles)
  const ofCluster = (...passes: readonly Pass[]) => (keepTopology ? [] : passes)
  const stages: readonly (readonly Pass[])[] = [
    [
      dropSkipped,
      dropChunks,
      (each) => each.trySeeds(),
      ...ofCluster(withoutPromotions, plainFleet, plainChannels, plainWindows, plainCluster, plainTuning),
    ],
    [
      unitsFirst,
      dropSingles,
      ...ofCluster(configuredAlready, dropMachines, plainMachines),
      plainVersions,
      ...(keepFiles ? [] : ofCluster(withoutZones, plainUnits)),
      fields,
      plainInstants,
      plainLengths,
      plainKinds,
      plainPlaces,
    ],
    [dropCauses, oneOrder, otherOrders, dropPairs, ...ofCluster(otherPlaces)],
  ]
  const getsFurther = (stage: readonly Pass[]): boolean => {
    const before = search.best
    for (const pass of stage) if (!search.spent) pass(search)
    return search.best !== before
  }
  if (!keepTopology) plainestStory(search)
  while (stages.some(getsFurther));
  if (!keepTopology && !search.spent) {
    smallStories(search, keepFiles)
    const near = [otherReleases, oneOutage, otherKindsThen, otherSeeds].map((pass) => whereFew(pass, 2 * FEW_STEPS))
    const last = [...near, oneFault, whereFew(otherInstants), whereFew(otherSteps)].map((pass) => [pass])
    while ([...stages, ...last].some(getsFurther));
  }
  return { schedule: fieldsInOrder(expecting(search.best)), runs: search.runs }
}

type Pass = (search: Search) => unknown

const whereFew =
  (pass: Pass, most = FEW_STEPS): Pass =>
  (search) =>
    search.best.steps.length <= most && pass(search)

/** What is read has its fields in the schema's order, whatever order the passes left. */
const fieldsInOrder = (schedule: Schedule): Schedule => scheduleSchema.safeParse(schedule).data ?? schedule
