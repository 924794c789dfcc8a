// Whatever a find began with, some small schedule may do as well. Passes that change one thing at a time do not get there where two
// have to change together, so here small schedules are tried whole, the simplest first, and finds which have nothing in common but the
// bug meet. They are made from what steps can do, and from nothing that is known of any bug.

import { LADDER } from '../../actions/versions.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { REALISTIC } from '../../machine/tuning.ts'
import { notApplicable, plainSteps, simplerSteps } from '../../schedule/kinds.ts'
import type { Operation, Schedule, Step, TriggerEvent, When } from '../../schedule/schedule.ts'
import { FEW_MACHINES, following, onPlainClusters, quickFor } from './cluster.ts'
import { CHANGED_FILE, ODD_FILES, PLAIN_FILE, saying, tiesTo, withHabits } from './files.ts'
import { bringsUnit } from './fleet.ts'
import { delayOf } from './order.ts'
import type { Search } from './search.ts'

/** With more steps there are too many ways to change a find. */
export const FEW_STEPS = 4

/** Of each kind of schedules so many are tried, where a trial costs little; with units or updates it takes three times as long. */
export const mostRuns = ({ tuning }: Schedule): number => (tuning.fleet || tuning.updates ? 200 : 600)

export const AT_ONCE: When = { at: 0 }
/** When what was asked for at once is done. */
export const LATER: When = { at: 1_000 }

/** Before and after, and the moments at which a machine is in the middle of something. */
export function momentsIn({ tuning }: Schedule): readonly When[] {
  const after = (...events: readonly TriggerEvent[]) => [AT_ONCE, LATER, ...events.map((on) => ({ on, plusMs: 0 }))]
  if (tuning.fleet) return after('unit.placed', 'unit.claimed', 'unit.up')
  if (tuning.updates)
    return after('rollout.granted', 'slot.writing', 'slot.written', 'update.installed', 'boot.slot', 'boot.good')
  return after('lock.granted', 'lock.attempt', 'reboot.started')
}

/** The schedule on each small cluster, with short times. */
export const onSmallClusters = (schedule: Schedule): readonly Schedule[] =>
  onPlainClusters({ ...schedule, seed: 0, tuning: quickFor(schedule.topology) }, FEW_MACHINES)

/** One reboot, on small clusters without units and updates. */
function bareReboots(schedule: Schedule): readonly Schedule[] {
  const machines = schedule.topology.machines.map(({ channel: _, fleet: __, ...spec }) => spec)
  const bare = onSmallClusters({ ...schedule, topology: { machines }, steps: [] })
  return bare.map((setting) => ({ ...setting, steps: [openingOf(setting)] }))
}

/** These cost next to nothing, and a daemon's first bugs need no more: a test has no time to take a busy schedule apart. */
export function plainestStory(search: Search): void {
  search.startOver(bareReboots(search.best), mostRuns(search.best))
}

/** All that the plain stories know of a find: whether it has units or updates. */
export function settingOf({ startsAt: _, topology, ...others }: Schedule): Schedule {
  const machines = topology.machines.map(({ id, roles, group, channel, fleet }): MachineSpec => ({
    ...{ id, roles, group, strategy: 'etcd-lock' },
    ...(channel !== undefined && { channel: 'alpha' }),
    ...(fleet && { fleet }),
  }))
  return { ...others, topology: { machines } }
}

/** The plainest things to ask of a cluster. True: the search goes on from one of them. */
export function storiesOfOne(search: Search): boolean {
  const setting = settingOf(search.best)
  const stories = told(setting, (each) => [...alone(openingOf(each)), ...oddUnits(openingOf(each))])
  const reboots = bareReboots(setting)
  // a time that is written into a program may be long enough for all that is quick
  const slow = reboots.map((each) => ({ ...each, tuning: REALISTIC }))
  return (
    search.startOver([...reboots, ...stories, ...oddReleases(setting)], mostRuns(setting)) ||
    search.startOver(slow, slow.length)
  )
}

/** A plain request, with one thing that happens on its way. Absent `isWorthARun`: each is. */
export function storiesOfTwo(search: Search, isWorthARun: (story: Schedule) => boolean = () => true): boolean {
  const setting = settingOf(search.best)
  const pairs = setting.tuning.fleet ? [...told(setting, twoUnits), ...unitMoves(setting)] : serverFails(setting)
  const stories = told(setting, (each) => followed(openingOf(each), each))
  const most = mostRuns(setting)
  return search.startOver(pairs.filter(isWorthARun), most / 2) || search.startOver(stories.filter(isWorthARun), most)
}

/** Those with fewer steps or machines than the find has; with as many too, where it hangs on an odd instant. */
export function smallerStories(search: Search): void {
  const { steps, topology } = search.best
  const isOdd = steps.some(({ when }) => delayOf(when) % 1_000 !== 0)
  const most = topology.machines.length - (isOdd ? 0 : 1)
  if (steps.length === 2) storiesOfTwo(search, (story) => story.topology.machines.length <= most)
  else if (steps.length > 2 && !storiesOfTwo(search)) ownStories(search, false)
}

/** Both kinds with the find's first unit, and on machines that have its hours. */
export function ownStories(search: Search, keepFiles: boolean): void {
  const { best } = search
  if (keepFiles && best.tuning.fleet && !best.steps.some(bringsUnit)) return
  const short = [...bareReboots(best), ...told(best, (setting) => alone(openingOf(setting, best.steps)))]
  if (search.startOver(short, mostRuns(best)) || best.steps.length < 2) return
  search.startOver(
    told(best, (setting) => followed(openingOf(setting, best.steps), setting)),
    mostRuns(best),
  )
}

export type Story = readonly Step[]

/** Each story on each small cluster. */
const told = (schedule: Schedule, storiesIn: (setting: Schedule) => readonly Story[]): readonly Schedule[] =>
  onSmallClusters({ ...schedule, steps: [] }).flatMap((setting) =>
    storiesIn(setting).map((steps) => ({ ...setting, steps })),
  )

/** Nothing at all, or the opening: at once, later, or as a release that fails. */
const alone = (opening: Step): readonly Story[] => [
  [],
  ...[opening, { ...opening, when: LATER }, ...failing(opening)].map((step) => [step]),
]

const oddUnits = (opening: Step): readonly Story[] =>
  bringsUnit(opening) ? [...ODD_FILES, ...tiesTo('b.service')].map((file) => [{ ...opening, file }]) : []

/** A release with anything that may be wrong with one; or a sound one, on a channel that no machine follows. */
function oddReleases(setting: Schedule): readonly Schedule[] {
  if (!setting.tuning.updates) return []
  const opening = openingOf(setting)
  const unsound = failing(opening).flatMap(simplerSteps)
  return [
    // it takes two machines for one to boot into it
    ...told(setting, () => unsound.map((step) => [step])).filter(({ topology }) => topology.machines.length <= 2),
    ...told(setting, () => [[opening]]).map((story) => ({
      ...story,
      topology: following(story.topology, () => 'stable'),
    })),
  ]
}

const isOnOne = ({ topology }: Schedule): boolean => topology.machines.length === 1

const followed = (opening: Step, setting: Schedule): readonly Story[] =>
  [...anyStep({ ...setting, steps: [opening] }), ...another(opening)].map((next) => [opening, next])

/** A unit, a release or a reboot: the first that these steps have, or a plain one. */
function openingOf({ topology, tuning }: Schedule, steps: readonly Step[] = []): Step {
  const [when, machine] = [AT_ONCE, topology.machines[0]?.id ?? '']
  if (tuning.fleet) {
    const own = steps.find(bringsUnit)
    return { unit: 'a.service', file: PLAIN_FILE, ...own, when, do: 'start-unit', machine }
  }
  return tuning.updates
    ? { when, do: 'publish', version: LADDER[0], channel: 'alpha' }
    : { when, do: 'ask-reboot', machine }
}

/** A second unit or release: at once, when the first is there, and when that has been so for a while. */
function another(first: Step): readonly Step[] {
  const instants = [AT_ONCE, LATER, { at: 2_000 }]
  if (first.do === 'publish') return instants.map((when) => ({ ...first, when, version: LADDER[1] }))
  return first.do === 'start-unit' ? instants.map((when) => ({ ...first, when, unit: 'b.service' })) : []
}

/** Two units of which one speaks of the other, or one that is given another file. */
function twoUnits(setting: Schedule): readonly Story[] {
  const machine = setting.topology.machines[0]?.id ?? ''
  const start = (when: When, unit: string, file: string): Step => ({ when, do: 'start-unit', machine, unit, file })
  const [a, b] = ['a.service', 'b.service']
  return [AT_ONCE, LATER].flatMap((when) => [
    [start(AT_ONCE, a, PLAIN_FILE), start(when, a, CHANGED_FILE)],
    ...tiesTo(a).map((file) => [start(AT_ONCE, a, PLAIN_FILE), start(when, b, file)]),
    ...tiesTo(b).map((file) => [start(AT_ONCE, a, file), start(when, b, PLAIN_FILE)]),
  ])
}

/** Of two machines one leaves the zone, and its unit has to move. The program has any habit, or none. */
function unitMoves(setting: Schedule): readonly Schedule[] {
  const zoned = saying(PLAIN_FILE, 'MachineMetadata=zone=a')
  const machine = setting.topology.machines[0]?.id ?? ''
  const stories = [zoned, ...withHabits(zoned)].map((file): Story => [
    { when: AT_ONCE, do: 'start-unit', machine, unit: 'a.service', file },
    { when: LATER, do: 'set-metadata', machine, key: 'zone', value: 'b' },
  ])
  return told(setting, () => stories).flatMap((story) => {
    const machines = story.topology.machines.map((each) => ({ ...each, fleet: { metadata: { zone: 'a' } } }))
    return machines.length === 2 ? [{ ...story, topology: { machines } }] : []
  })
}

/** Something is wrong with the update server while a single machine is at a release, a good one or one that fails. */
function serverFails(setting: Schedule): readonly Schedule[] {
  if (!setting.tuning.updates) return []
  const stories = (each: Schedule): readonly Story[] => {
    const opening = openingOf(each)
    const faults = simplerSteps({
      when: LATER,
      do: 'impair-updates',
      how: 'down',
      forMs: 2 * each.tuning.callTimeoutMs,
    })
    return [opening, ...failing(opening)].flatMap((release) => faults.map((fault) => [release, fault]))
  }
  return told(setting, stories).filter(isOnOne)
}

/**
 * What can be done to a machine, a unit or a release of the schedule. A fault lasts for two calls; where units run, until they have
 * moved; and as long as any that the schedule has.
 */
export function anyOperation({ topology, tuning, steps }: Schedule): readonly Operation[] {
  const own = steps.flatMap((step) => ('forMs' in step ? (step.forMs ?? []) : []))
  const forMs = Math.max((tuning.fleet ? 10 : 2) * tuning.callTimeoutMs, ...own)
  const daemon = tuning.fleet ? 'fleet' : tuning.updates ? 'update engine' : 'lock daemon'
  const ofMachines = topology.machines.flatMap(({ id: machine }): readonly Operation[] => [
    ...plainSteps(machine, forMs),
    { do: 'cut', machine, direction: 'both', forMs },
    { do: 'crash-daemon', machine, daemon, forMs },
  ])
  return [...ofMachines, ...steps.flatMap(undoing)].filter((step) => notApplicable(step, topology) === undefined)
}

/** Each of those at each moment. */
export const anyStep = (schedule: Schedule): readonly Step[] =>
  anyOperation(schedule).flatMap((step) => momentsIn(schedule).map((when): Step => ({ when, ...step })))

function undoing(step: Step): readonly Operation[] {
  if (step.do === 'start-unit') return ENDS.map((end) => ({ do: end, machine: step.machine, unit: step.unit }))
  return step.do === 'publish' ? [{ do: 'withdraw', version: step.version }] : []
}

const ENDS = ['stop-unit', 'unload-unit', 'destroy-unit'] as const

/** A release as one that is refused, and as one that its machine falls back from. */
export const failing = (step: Step): readonly Step[] =>
  step.do === 'publish' ? (['corrupt', 'hangs'] as const).map((behaviour) => ({ ...step, behaviour })) : []
