// Checks that people asked for. A part of checks-regularly.

import type { EventOf } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import { appliedOf } from '../history/applied.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { type Counted, each } from '../invariant.ts'
import { isAtRest, isTold, isUnanswered } from './engine-at-rest.ts'

export const checksWhenAsked = (view: View): Counted =>
  each(
    eventsOf(view, 'operator.answered').flatMap((answer) => dueAfter(view, answer) ?? []),
    ({ machine, asked, dueBy, isKept }) => {
      if (isKept) return undefined
      const says = `${machine} was asked at ${clock(asked.at)} to check for an update (handle.checks), and had not at ${clock(dueBy)}, though it was at rest and nothing disturbed the cluster.`
      return { says, at: dueBy, events: [asked.id] }
    },
  )

/** update_engine ignores a request while it is busy, as it still is with its reports just after a check or an update. */
function dueAfter(view: View, { step, outcome, at }: EventOf<'operator.answered'>) {
  const machine = view.expected.checks.get(step)
  if (machine === undefined || outcome !== 'ok') return undefined
  const [asked, spec] = [appliedOf(view).get(step), machineOf(view.topology, machine)]
  if (!asked || !spec || !inForce(view, spec, at).channel) return undefined
  const busyMs = 3 * view.tuning.callTimeoutMs
  const told = traceOf(view, machine).filter((event) => isTold(event) || event.kind === 'boot.good')
  const last = told.findLast((event) => event.at < asked.at)
  if (!last || last.at > asked.at - busyMs || (isTold(last) && !isAtRest(last) && !isUnanswered(last))) return undefined
  const dueBy = at + busyMs
  const isKept = told.some((event) => asked.at <= event.at && event.at <= dueBy)
  const isFair =
    dueBy <= view.endedAt && isCalm(view, isTold(last) && isUnanswered(last) ? asked.at - busyMs : last.at + 1, dueBy)
  return isKept || isFair ? { machine, asked, dueBy, isKept } : undefined
}
