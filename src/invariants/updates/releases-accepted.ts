import type { EventOf } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { requestFailed } from '../request-failed.ts'
import { catalogueWritesOf, requestsOf } from './operators-requests.ts'
import { cataloguesOf } from './releases.ts'

/**
 * Judged where it is plain which catalogue the server went by, or where that makes no difference. Source: npm/npm #4273 (a
 * new version was refused because it was there already, which it was not), OctopusDeploy/Issues #7936.
 */
export const releasesAccepted: Invariant = {
  id: 'releases-accepted',
  promise: "Undisturbed, an operator's request about releases is done, if there is no reason to refuse it.",
  nature: 'safety',
  cases: 'request',
  judge: (view) =>
    each(dueOf(view), (answered) => {
      if (answered.outcome === 'ok') return undefined
      const what = answered.outcome === 'fail' ? 'was refused' : 'was left open'
      return requestFailed(answered, what, 'nothing was in its way')
    }),
}

/** The answers to requests that were in order, and that nothing disturbed. A server that cannot tell has no reason to refuse. */
function* dueOf(view: View): Generator<EventOf<'operator.answered'>> {
  const isOurs = !view.byKind.has('updates.on-trial')
  const owesMore = isOurs && !hasReleaseByHand(view)
  for (const { asked, applied, answered } of requestsOf(view)) {
    if (answered === undefined) continue
    const [from, until] = [applied.at - CLOCK_SLACK_MS, answered.at + CLOCK_SLACK_MS]
    const versions = cataloguesOf(view)
    const meanwhile = versions.filter(({ event }) => event && event.at >= from && event.at <= until)
    const before = versions.findLast(({ event }) => (event?.at ?? 0) < from || event === undefined)
    const isInOrder = (owesMore && asked.isInOrderByOurRules) || asked.isInOrder
    if (!before?.catalogue || !isInOrder(before.catalogue)) continue
    const isAlone = meanwhile.length <= (answered.outcome === 'fail' ? 0 : 1)
    // a lost race leaves a request open: it is no reason to say no
    const isRefusedAnyway =
      isOurs && answered.refused === true && meanwhile.every(({ catalogue }) => catalogue && isInOrder(catalogue))
    if (!isAlone && !isRefusedAnyway) continue
    if (answered.refused === true || isCalm(view, applied.at, answered.at)) yield answered
  }
}

/** No step has built it, so a step that publishes the same version brings other bytes. */
const hasReleaseByHand = (view: View): boolean =>
  catalogueWritesOf(view).some(({ before, after, done }) => !done && after.packages.length > before.packages.length)
