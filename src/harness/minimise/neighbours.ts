// Schedules that differ from a find in two things, neither of which can change alone: a step goes if another is of another kind, a
// smaller cluster will do if the release is a bad one. They keep the find's own instants, so they are few, and likelier to fail than
// the small schedules of stories.ts.

import { phaseAt } from '../../history/phase-at.ts'
import { isFault, notApplicable } from '../../schedule/kinds.ts'
import type { Operation, Schedule, Step } from '../../schedule/schedule.ts'
import { noLargerThan, onPlainClusters } from './cluster.ts'
import { bringsUnit, withOtherFiles } from './fleet.ts'
import { PLAIN_SEEDS, type Search } from './search.ts'
import { withOtherFields } from './steps.ts'
import { anyOperation, failing, mostRuns } from './stories.ts'

/** The steps, and the steps without each one of them. */
const orOneLess = (steps: readonly Step[]): readonly (readonly Step[])[] => [
  steps,
  ...steps.map((_, index) => steps.toSpliced(index, 1)),
]

const onOwnAndSmallClusters = (schedule: Schedule): readonly Schedule[] => [
  schedule,
  ...onPlainClusters(schedule, noLargerThan(schedule)),
]

/** Any kind of step in the place of one, at an instant that the find has; or in the place of two, if the other is a fault. */
export function otherKindsThen(search: Search): void {
  const { best } = search
  const operations = anyOperation(best)
  const forGood = operations.flatMap(neverMended).filter((each) => notApplicable(each, best.topology) === undefined)
  const others = best.steps.flatMap(({ when }, index) =>
    [...operations, ...forGood].flatMap((operation) => {
      const steps = best.steps.with(index, { when, ...operation })
      return [steps, ...steps.flatMap((step, at) => (at !== index && isFault(step) ? [steps.toSpliced(at, 1)] : []))]
    }),
  )
  trySimplest(
    search,
    others.map((steps) => ({ ...best, steps })),
  )
}

/** A unit with another file, or a step that says something else, may do alone what took one more step. */
export function fewerWithOtherFields(search: Search): void {
  const { best } = search
  const others = best.steps.flatMap((step, index) =>
    [...withOtherFiles(step, best), ...withOtherFields(step)].flatMap((other) =>
      orOneLess(best.steps.with(index, other)).slice(1),
    ),
  )
  trySimplest(
    search,
    others.map((steps) => ({ ...best, steps })),
  )
}

/** So many of the last times at which a machine went off are looked at. */
const MOST_OUTAGES = 3

/** Where steps only brought it about that a machine went off at a certain time, one fault at that time may do for them all. */
export function oneOutage(search: Search): void {
  const { best, history } = search
  if (best.steps.length < 2) return
  const stormAt = phaseAt(history, 'storm') ?? 0
  const outages = history.filter(({ kind }) => kind === 'machine.off').slice(-MOST_OUTAGES)
  const operations = anyOperation(best)
  const faults = outages.flatMap(({ at }) =>
    operations.map((operation): Step => ({
      when: { at: Math.max(0, Math.round(at - stormAt)) },
      ...operation,
    })),
  )
  trySimplest(
    search,
    faults.filter(isFault).map((fault) => ({ ...best, steps: [fault] })),
  )
}

/** By then what was brought at once has begun to run, runs, or has run for a while. */
const PAUSES_MS = [1_000, 2_000, 4_000]

/** Faults may do no more than hold a request up until units run or a release has come. Then it can be made later, and they go. */
export function askedLater(search: Search): void {
  const { best } = search
  const asked = best.steps.filter((step) => !isFault(step))
  const brings = (step: Step): boolean => bringsUnit(step) || step.do === 'publish'
  if (asked.length === best.steps.length || !asked.some(brings)) return
  const timed = PAUSES_MS.map((at) => asked.map((step): Step => ({ ...step, when: { at: brings(step) ? 0 : at } })))
  timed.some((steps) => search.try({ ...best, steps }))
}

/** A unit that is brought by one order and given its state by a later one may have that state from the beginning. */
export function oneOrder(search: Search): void {
  const { best } = search
  const others = best.steps.flatMap((first, index) =>
    best.steps.flatMap((later, at) => {
      const order = withFile(later)
      if (!bringsUnit(first) || at <= index || order?.unit !== first.unit) return []
      return [first, later].map(({ when }) =>
        best.steps.with(index, { ...order, file: first.file, when }).toSpliced(at, 1),
      )
    }),
  )
  others.some((steps) => search.trySteps(steps))
}

/** The order that gives a unit the same state as this one, and can bring its file. */
function withFile(step: Step) {
  if (step.do === 'stop-unit') return { ...step, do: 'load-unit' as const }
  if (step.do === 'unload-unit') return { ...step, do: 'submit-unit' as const }
  return step.do === 'start-unit' || step.do === 'load-unit' || step.do === 'submit-unit' ? step : undefined
}

const neverMended = (operation: Operation): readonly Operation[] =>
  operation.do === 'power-cut' ? [{ do: operation.do, machine: operation.machine }] : []

/** A release that fails keeps a machine at its update, as a second machine or a fault may have done; and the other way round. */
export function otherReleases(search: Search): void {
  const { best } = search
  const others = best.steps.flatMap((step, index) =>
    [...failing(step), ...good(step)].flatMap((other) => orOneLess(best.steps.with(index, other))),
  )
  trySimplest(
    search,
    others
      .flatMap((steps) => [steps, othersLater(steps)])
      .flatMap((steps) => onOwnAndSmallClusters({ ...best, steps })),
  )
}

function good(step: Step): readonly Step[] {
  if (step.do !== 'publish') return []
  const { behaviour, ...others } = step
  return behaviour === undefined ? [] : [others]
}

const othersLater = (steps: readonly Step[]): readonly Step[] =>
  steps.map((step, index) => ({ ...step, when: { at: index === 0 ? 0 : 1_000 } }))

/** A step comes at once or after a second, or a smaller cluster will do, if latencies are those of another seed. */
export function otherSeeds(search: Search): void {
  const { best } = search
  const timed = best.steps.flatMap((step, index) =>
    [0, 1_000].map((at) => ({ ...best, steps: best.steps.with(index, { ...step, when: { at } }) })),
  )
  trySimplest(
    search,
    [...timed, ...onOwnAndSmallClusters(best)].flatMap((each) => PLAIN_SEEDS.map((seed) => ({ ...each, seed }))),
  )
}

const trySimplest = (search: Search, candidates: readonly Schedule[]): boolean =>
  search.trySimplest(candidates, mostRuns(search.best) / 2)
