// A failure is reported when it happens. A part of failure-heard.ts: the next check may be an hour away, and until the server knows, the
// machine has a place in the rollout and no policy stops it.

import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { knownOf } from './instances.ts'

/** Reports that were still to be sent go first. */
const CALLS_TO_TELL = 4

export function failuresToldAtOnce(view: View): Counted {
  const { callTimeoutMs } = view.tuning
  for (const { machine, version, at, id } of eventsAmong(view, 'update.failed', 'update.refused')) {
    const dueAt = at + CALLS_TO_TELL * callTimeoutMs
    if (dueAt > view.endedAt || !isCalm(view, at - callTimeoutMs, dueAt)) continue
    const known = knownOf(view, machine).lastUntil(dueAt)
    if (!known?.instance?.updateInProgress || known.instance.lastUpdateVersion !== version) continue
    if (known.event.at >= at - CLOCK_SLACK_MS) continue
    // its report may have gone to another track, or it is at the update again
    const last = traceOf(view, machine).findLast(
      (event) => event.at <= dueAt && (event.kind === 'machine.configured' || event.kind === 'update.checked'),
    )
    if (last?.kind !== 'update.checked' || last.at > at || last.track !== known.instance.track) continue
    const says = `The update of ${machine} to ${version} failed at ${clock(at)}, and at ${clock(dueAt)} the server still had it as ${known.instance.status}, though nothing disturbed the cluster.`
    return violated({ says, at: dueAt, events: [id] })
  }
  return held(0)
}
