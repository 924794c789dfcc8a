// What operators asked of the catalogue of releases, and what came of it.

import type { EventOf } from '../../history/event.ts'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { AskedOfReleases } from '../history/expected.ts'
import { type CatalogueVersion, cataloguesOf } from './releases.ts'

export interface OperatorsRequest {
  readonly asked: AskedOfReleases
  readonly applied: EventOf<'step.applied'>
  /** Undefined: the run ended before. */
  readonly answered: EventOf<'operator.answered'> | undefined
}

/** In the order in which they were made. */
export const requestsOf = memoised((view): readonly OperatorsRequest[] => {
  if (view.expected.releases.size === 0) return []
  const requests = new Map<number, OperatorsRequest>()
  for (const event of eventsAmong(view, 'step.applied', 'operator.answered')) {
    const asked = view.expected.releases.get(event.step)
    if (asked === undefined) continue
    if (event.kind === 'step.applied') requests.set(event.step, { asked, applied: event, answered: undefined })
    else {
      const request = requests.get(event.step)
      if (request) requests.set(event.step, { ...request, answered: event })
    }
  }
  return [...requests.values()]
})

/** A request that was done is over with its answer. Of any other a write may still be on its way. */
const mayMakeAt = ({ applied, answered }: OperatorsRequest, at: number): boolean =>
  applied.at <= at + CLOCK_SLACK_MS && (answered?.outcome !== 'ok' || at <= answered.at + CLOCK_SLACK_MS)

interface CatalogueWrite {
  readonly event: NonNullable<CatalogueVersion['event']>
  readonly isFirst: boolean
  readonly before: Catalogue
  readonly after: Catalogue
  /** The requests that may have made it. */
  readonly open: readonly OperatorsRequest[]
  /** The first of those that it has carried out. */
  readonly done: OperatorsRequest | undefined
}

/** Those from one readable catalogue to the next, oldest first. */
export const catalogueWritesOf = memoised((view): readonly CatalogueWrite[] =>
  cataloguesOf(view).flatMap(({ catalogue: after, event }, index, versions) => {
    const before = versions[index - 1]?.catalogue
    if (!before || !after || !event) return []
    const open = requestsOf(view).filter((request) => mayMakeAt(request, event.at))
    const done = open.find(({ asked }) => !asked.isDone(before) && asked.isDone(after))
    return { event, isFirst: index === 1, before, after, open, done }
  }),
)
