import type { EventOf } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { servedFrom } from '../history/serving-members.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

/** Source: cybozu-go/neco #1365, openshift/cluster-etcd-operator #1663 (the next one reboots, and the last one's etcd is not back). */
export const memberServesFirst: Invariant = {
  id: 'member-serves-first',
  promise: 'Where a machine runs an etcd member, its boot is good only once that member serves.',
  nature: 'safety',
  cases: 'boot',
  judge: (view) =>
    each(bootsOfMembers(view), ({ good, from }) => {
      if (from <= heardBy(view, good.at)) return undefined
      const served = from === Infinity ? 'not served since' : `served only from ${clock(from)} on`
      return {
        says: `The boot of ${good.machine} was marked good at ${clock(good.at)}, and its etcd member had ${served}.`,
        at: good.at,
        events: [good.id],
      }
    }),
}

function* bootsOfMembers(view: View): Generator<{ readonly good: EventOf<'boot.good'>; readonly from: number }> {
  for (const good of eventsOf(view, 'boot.good')) {
    const from = servedFrom(view, good)
    if (from !== undefined && (from <= good.at || !isStruckAtOnce(view, good))) yield { good, from }
  }
}

/** Real members are looked at a few times a second: one that has served for a moment may be gone before anybody has seen that. */
const isStruckAtOnce = (view: View, { machine, at }: EventOf<'boot.good'>): boolean =>
  eventsOf(view, 'machine.off').some(
    (off) => off.machine === machine && off.why !== 'reboot' && at <= off.at && off.at <= heardBy(view, at),
  )
