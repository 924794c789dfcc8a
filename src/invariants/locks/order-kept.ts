import type { EventOf } from '../../history/event.ts'
import { isByItself } from '../../machine/reboot.ts'
import { machineOf } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { behind, pendingRelease } from './order.ts'

export const orderKept: Invariant = {
  id: 'order-kept',
  promise: 'A machine that comes after others reboots into a release only once all of those have run it well.',
  nature: 'safety',
  cases: 'reboot',
  judge(view) {
    const ordered = view.reboots.flatMap(({ machine, started }) => {
      const spec = machineOf(view.topology, machine)
      if (spec?.after === undefined || !isByItself(started)) return []
      const version = pendingRelease(view, machine, started.at - (hasOtherReason(view, started) ? CLOCK_SLACK_MS : 0))
      // another one may have been there when it asked who runs that, which may take a call
      const before = pendingRelease(view, machine, started.at - view.tuning.callTimeoutMs)
      return version === undefined ? [] : [{ spec, started, version, before: before ?? version }]
    })
    return each(ordered, ({ spec, started, version, before }) => {
      const first = behind(view, spec, version, started.at)
      if (first.length === 0 || behind(view, spec, before, started.at).length === 0) return undefined
      return {
        says: `${spec.id} began to reboot into ${version} at ${clock(started.at)}, and ${first.join(', ')}, which ${first.length === 1 ? 'comes' : 'come'} first, had not run it.`,
        at: started.at,
        events: [started.id],
      }
    })
  },
}

/** Whether it may have been about to reboot anyway when an update was installed: an operator had asked, or there was another one in this boot. */
const hasOtherReason = (view: View, { machine, source, at }: EventOf<'reboot.started'>): boolean =>
  eventsOf(view, 'reboot.asked').some(
    (asked) => asked.machine === machine && asked.by === undefined && asked.at <= at,
  ) || eventsOf(view, 'update.installed').some((other) => other.source === source && other.at <= at - CLOCK_SLACK_MS)
