// What an operator asks of a lock, held against its document. A part of semaphore-consistent.ts.

import type { EventOf } from '../../history/event.ts'
import { FRESH } from '../../locksmith/semaphore.ts'
import { machineOf } from '../../machine/topology.ts'
import { appliedOf } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { inForceDuring } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { countWhere } from '../history/timeline.ts'
import type { AskedOfLock } from '../history/expected.ts'
import type { View } from '../history/view.ts'
import { type Counted, each } from '../invariant.ts'
import { show } from './explain.ts'

interface Order extends AskedOfLock {
  readonly askedAt: number
  readonly answered: EventOf<'operator.answered'>
}

/**
 * The semaphore must have been as asked at some moment between the request and its answer. Source: coreos/bugs #1542 (`unlock` looked at
 * the default group, and the machine's own stayed locked).
 */
export const ordersDone = (view: View): Counted =>
  each(ordersIn(view), (order) => {
    const { isDone, askedAt, answered } = order
    const during = groupsOf(view, order).flatMap((group) => {
      const versions = view.versions.get(group) ?? []
      const upTo = (at: number): number => countWhere(versions, ({ event }) => event.at <= at)
      const first = upTo(askedAt - CLOCK_SLACK_MS)
      return [versions[first - 1] ?? { semaphore: FRESH }, ...versions.slice(first, upTo(heardBy(view, answered.at)))]
    })
    if (during.some(({ semaphore }) => semaphore === undefined || isDone(semaphore))) return undefined
    const says = `"${answered.does}" was answered as done at ${clock(answered.at)}, and the semaphore was "${show(during.at(-1)?.semaphore)}".`
    return { says, at: answered.at, events: [answered.id] }
  })

/** An operator goes by a machine's own configuration. One that changes at that moment leaves it open which group is meant. */
function groupsOf(view: View, { group, machine, askedAt }: Order): readonly string[] {
  const spec = machine === undefined ? undefined : machineOf(view.topology, machine)
  if (spec === undefined) return [group]
  return inForceDuring(view, spec, askedAt - CLOCK_SLACK_MS, askedAt).map(({ configured }) => configured.group)
}

/** An operator's commands do not reach a lock that somebody else's server keeps. */
function ordersIn(view: View): readonly Order[] {
  if (view.expected.locks.size === 0 || eventsOf(view, 'fleetlock.on-trial').length > 0) return []
  return eventsOf(view, 'operator.answered').flatMap((answered) => {
    const [asked, askedAt] = [view.expected.locks.get(answered.step), appliedOf(view).get(answered.step)?.at]
    return answered.outcome === 'ok' && asked && askedAt !== undefined ? [{ ...asked, askedAt, answered }] : []
  })
}
