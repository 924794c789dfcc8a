// A find told as a plain story is: on a small cluster, at plain instants, or with a plain step in the place of its own.

import { isFault } from '../../schedule/kinds.ts'
import type { Step, When } from '../../schedule/schedule.ts'
import { bringsUnit } from './fleet.ts'
import type { Search } from './search.ts'
import { anyStep, AT_ONCE, failing, LATER, mostRuns, onSmallClusters, type Story } from './stories.ts'

/** When what was asked for at once is answered. */
const NEXT: When = { at: 100 }

/** All of the find's steps but one, at other instants and on a small cluster. */
export function fewerAtOtherInstants(search: Search): void {
  tryTimings(
    search,
    timingsOf(search.best.steps).flatMap((steps) => steps.map((_, index) => steps.toSpliced(index, 1))),
  )
}

/** The same with all of them. */
export function otherInstants(search: Search): void {
  tryTimings(search, timingsOf(search.best.steps))
}

const timingsOf = (story: Story): readonly Story[] =>
  story.reduce<readonly Story[]>(
    (before, step) =>
      before.flatMap((steps) => [AT_ONCE, NEXT, LATER, step.when].map((when) => [...steps, { ...step, when }])),
    [[]],
  )

function tryTimings(search: Search, timings: readonly Story[]): void {
  const { best } = search
  const distinct = [...new Map(timings.map((steps) => [JSON.stringify(steps), steps])).values()]
  const begun = distinct.filter((steps) => steps.some(({ when }) => 'at' in when && when.at === 0))
  search.trySimplest(
    begun.flatMap((steps) => onSmallClusters({ ...best, steps })),
    mostRuns(best),
  )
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
