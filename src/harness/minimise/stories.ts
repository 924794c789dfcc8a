// Whatever a find began with, some small schedule may do as well. Passes that change one thing at a time do not get there where two
// have to change together, so here small schedules are tried whole, the simplest first, and finds which have nothing in common but the
// bug meet. They are made from what steps can do, and from nothing that is known of any bug.

import { LADDER } from '../../actions/versions.ts'
import { isFault, notApplicable, plainSteps } from '../../schedule/kinds.ts'
import type { Operation, Schedule, Step, TriggerEvent, When } from '../../schedule/schedule.ts'
import { onPlainClusters, quickFor } from './cluster.ts'
import { bringsUnit, PLAIN_FILE } from './fleet.ts'
import type { Search } from './search.ts'

export const MOST_MACHINES = 3

/** With more steps there are too many ways to change a find. */
export const FEW_STEPS = 4

/** Of each kind of schedules so many are tried, where a trial costs little; with units or updates it takes three times as long. */
export const mostRuns = ({ tuning }: Schedule): number => (tuning.fleet || tuning.updates ? 200 : 600)

const AT_ONCE: When = { at: 0 }
/** When what was asked for at once is answered, and when it is done. */
const NEXT: When = { at: 100 }
const LATER: When = { at: 1_000 }

/** Before and after, and the moments at which a machine is in the middle of something. */
function momentsIn({ tuning }: Schedule): readonly When[] {
  const after = (...events: readonly TriggerEvent[]) => [AT_ONCE, LATER, ...events.map((on) => ({ on, plusMs: 0 }))]
  if (tuning.fleet) return after('unit.placed', 'unit.claimed', 'unit.up')
  if (tuning.updates)
    return after('rollout.granted', 'slot.writing', 'slot.written', 'update.installed', 'boot.slot', 'boot.good')
  return after('lock.granted', 'lock.attempt', 'reboot.started')
}

/** The schedule on each small cluster, with short times. */
const onSmallClusters = (schedule: Schedule): readonly Schedule[] =>
  onPlainClusters({ ...schedule, seed: 0, tuning: quickFor(schedule.topology) }, MOST_MACHINES)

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

/** The plainest thing to ask of the cluster, alone or with one thing that happens on its way. */
export function smallStories(search: Search, keepFiles: boolean): void {
  const { best } = search
  if (keepFiles && best.tuning.fleet && !best.steps.some(bringsUnit)) return
  const withSteps = (stepsIn: (setting: Schedule) => readonly (readonly Step[])[]): readonly Schedule[] =>
    onSmallClusters({ ...best, steps: [] }).flatMap((setting) =>
      stepsIn(setting).map((steps) => ({ ...setting, steps })),
    )
  const short = [
    ...bareReboots(best),
    ...withSteps((setting) => {
      const opening = openingOf(setting, keepFiles ? best.steps : [])
      return [[], ...[opening, { ...opening, when: LATER }, ...failing(opening)].map((step) => [step])]
    }),
  ]
  if (search.startOver(short, mostRuns(best)) || best.steps.length < 2) return
  const hasTwoFiles = !keepFiles && best.steps.filter(bringsUnit).length > 1
  if (hasTwoFiles && search.startOver(withSteps(twoUnits), mostRuns(best) / 2)) return
  const stories = withSteps((setting) => {
    const opening = openingOf(setting, best.steps)
    return [...anyStep({ ...setting, steps: [opening] }), ...another(opening)].map((next) => [opening, next])
  })
  search.startOver(stories, mostRuns(best))
}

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

/** How one unit speaks of another. */
const TIES = [
  (other: string) => `[Unit]\nRequires=${other}\n\n${PLAIN_FILE}`,
  ...['Conflicts', 'MachineOf', 'Replaces'].map(
    (option) => (other: string) => `${PLAIN_FILE}\n[X-Fleet]\n${option}=${other}\n`,
  ),
]

/** Two units of which one speaks of the other, or one that is given another file. */
function twoUnits(setting: Schedule): readonly (readonly Step[])[] {
  const machine = setting.topology.machines[0]?.id ?? ''
  const start = (when: When, unit: string, file: string): Step => ({ when, do: 'start-unit', machine, unit, file })
  const [a, b] = ['a.service', 'b.service']
  return [AT_ONCE, LATER].flatMap((when) => [
    [start(AT_ONCE, a, PLAIN_FILE), start(when, a, `${PLAIN_FILE}Nice=1\n`)],
    ...TIES.flatMap((tie) => [
      [start(AT_ONCE, a, PLAIN_FILE), start(when, b, tie(a))],
      [start(AT_ONCE, a, tie(b)), start(when, b, PLAIN_FILE)],
    ]),
  ])
}

/** The find's own steps, or all but one, at other instants and on a small cluster. */
export function otherInstants(search: Search): void {
  const { best } = search
  const timings = best.steps.reduce<readonly (readonly Step[])[]>(
    (before, step) => {
      const instants = [AT_ONCE, NEXT, LATER, step.when]
      return before.flatMap((steps) => instants.map((when) => [...steps, { ...step, when }]))
    },
    [[]],
  )
  const distinct = (all: typeof timings) => [...new Map(all.map((steps) => [JSON.stringify(steps), steps])).values()]
  const shorter = timings.flatMap((steps) => steps.map((_, index) => steps.toSpliced(index, 1)))
  ;[shorter, timings].some((all) => {
    const begun = distinct(all).filter((steps) => steps.some(({ when }) => 'at' in when && when.at === 0))
    return search.trySimplest(
      begun.flatMap((steps) => onSmallClusters({ ...best, steps })),
      mostRuns(best),
    )
  })
}

/** The find with another step in the place of one of its own, on its own cluster or on a small one. */
export function otherSteps(search: Search): void {
  const { best } = search
  const others = [best, ...onSmallClusters(best)].flatMap((setting) =>
    [...anyStep(setting), ...setting.steps.flatMap(failing)].flatMap((step) =>
      setting.steps.flatMap((own, index) =>
        isOpening(own, index) && own.do !== step.do ? [] : { ...setting, steps: setting.steps.with(index, step) },
      ),
    ),
  )
  search.trySimplest(others, mostRuns(best) / 2)
}

/** Without its first unit or release little is left of a find. */
const isOpening = (step: Step, index: number): boolean => index === 0 && (bringsUnit(step) || step.do === 'publish')

/** What people did in the find, with one fault in the place of all: several often do together what another does alone. */
export function oneFault(search: Search): void {
  const { best } = search
  if (best.steps.filter(isFault).length < 2) return
  const others = [best, ...onSmallClusters(best)].flatMap((setting) => {
    const asked = setting.steps.filter((step) => !isFault(step))
    return anyStep(setting)
      .filter(isFault)
      .map((fault) => ({ ...setting, steps: [...asked, fault] }))
  })
  search.trySimplest(others, mostRuns(best))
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
const anyStep = (schedule: Schedule): readonly Step[] =>
  anyOperation(schedule).flatMap((step) => momentsIn(schedule).map((when): Step => ({ when, ...step })))

function undoing(step: Step): readonly Operation[] {
  if (step.do === 'start-unit') return ENDS.map((end) => ({ do: end, machine: step.machine, unit: step.unit }))
  return step.do === 'publish' ? [{ do: 'withdraw', version: step.version }] : []
}

const ENDS = ['stop-unit', 'unload-unit', 'destroy-unit'] as const

/** A release as one that is refused, and as one that its machine falls back from. */
export const failing = (step: Step): readonly Step[] =>
  step.do === 'publish' ? (['corrupt', 'hangs'] as const).map((behaviour) => ({ ...step, behaviour })) : []
