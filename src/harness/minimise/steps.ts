// What minimising does about steps: as few as will do, each of the simplest kind and with no more to say than it must.

import { GARBAGE, STRAY_NAMES } from '../../actions/leave-garbage.ts'
import { namedBy, notApplicable, otherKinds, renamed, simplerSteps } from '../../schedule/kinds.ts'
import type { Step } from '../../schedule/schedule.ts'
import type { Search } from './search.ts'

/** Delta debugging (Zeller and Hildebrandt, 2002): halves first, then ever smaller pieces, down to single steps. */
export function dropChunks(search: Search): void {
  for (let size = search.best.steps.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = search.best.steps.length - size; from >= 0; from -= size) {
      search.try({ ...search.best, steps: search.best.steps.toSpliced(from, size) })
    }
  }
}

/** A step that only makes latencies come out right is not needed with another seed. */
export function dropSingles(search: Search): void {
  for (let index = search.best.steps.length - 1; index >= 0; index--) {
    search.trySteps(search.best.steps.toSpliced(index, 1))
  }
}

/** Two steps that only go together: the one takes back what the other does, or makes up for it. */
export function dropPairs(search: Search): void {
  for (let first = 0; first < search.best.steps.length; first++) {
    for (let second = first + 1; second < search.best.steps.length; second++) {
      const { steps } = search.best
      if (search.trySteps(steps.toSpliced(second, 1).toSpliced(first, 1))) second = first
    }
  }
}

/** The step with less in it, or with other values. */
export const withOtherFields = (step: Step): readonly Step[] => [...simplerSteps(step), ...withOtherValues(step)]

/** These are no `simpler` of their kinds: a search of every short schedule would take them for one choice. */
function withOtherValues(step: Step): readonly Step[] {
  if (step.do === 'leave-garbage') {
    return [...STRAY_NAMES.map((name) => ({ ...step, name })), ...GARBAGE.map((garbage) => ({ ...step, garbage }))]
  }
  if (step.do !== 'set-metadata' || step.value !== null) return []
  const { through: _, ...own } = step
  return ['a', 'b'].map((value) => ({ ...own, value }))
}

/** A step says no more than it must. With `keepFiles` one that brings a unit file stays as it is. */
export function plainFields(search: Search, keepFiles: boolean): void {
  eachStep(search, (step) =>
    keepFiles && 'file' in step
      ? []
      : withOtherFields(step).filter((other) => notApplicable(other, search.best.topology) === undefined),
  )
}

/** A simpler kind of step does the same harm. */
export function plainKinds(search: Search): void {
  eachStep(search, (step) => {
    const { topology } = search.best
    const [first] = topology.machines
    const others = first ? otherKinds(step, first.id) : []
    return others.filter((other) => notApplicable(other, topology) === undefined)
  })
}

/** The step is about a machine that others name already. */
export function plainPlaces(search: Search): void {
  eachStep(search, (step) => {
    const { topology } = search.best
    const moved = [...new Set(namedBy(step))].flatMap((from) =>
      topology.machines.filter(({ id }) => id !== from).map(({ id }) => renamed(step, new Map([[from, id]]))),
    )
    return moved.filter((other) => notApplicable(other, topology) === undefined)
  })
}

/** Of steps that happen at the same moment another comes first. */
export function otherOrders(search: Search): void {
  for (let index = 0; index + 1 < search.best.steps.length; index++) {
    const { steps } = search.best
    const [one, next] = [steps[index] as Step, steps[index + 1] as Step]
    if (JSON.stringify(one.when) === JSON.stringify(next.when)) search.trySteps(steps.toSpliced(index, 2, next, one))
  }
}

/** Puts others in the place of each step, for as long as one of them will do. */
export function eachStep(search: Search, othersOf: (step: Step) => readonly Step[]): void {
  for (let index = 0; index < search.best.steps.length;) {
    const step = search.best.steps[index] as Step
    if (!search.tryInstead(step, othersOf(step))) index++
  }
}
