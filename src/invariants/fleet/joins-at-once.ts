import { hasFleet } from '../../machine/topology.ts'
import type { EventOf } from '../../history/event.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { isStarved } from '../history/calm.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { leavesFrom } from '../history/leaving.ts'
import { revokedBetween } from '../history/revocations.ts'
import { toldBy } from '../history/told-by.ts'
import { clock } from '../history/clock.ts'
import { settlingOf, UNSETTLED } from '../history/settling.ts'
import type { View } from '../history/view.ts'

type Start = EventOf<'fleet.started'>

/**
 * A machine that lost its power and was back in seconds once had to wait until its old presence expired, and all its units
 * were moved meanwhile, though nothing was wrong with it any more (coreos/fleet #1561, #1622). Judged of boots whose fleet begins
 * when every fault has been mended, or after a power cut between two faults, and while every other member of the store is up.
 */
export const joinsAtOnce: Invariant = {
  id: 'joins-at-once',
  promise: 'Undisturbed, a machine that boots is in the registry at once: it does not wait until its old session ends.',
  nature: 'liveness',
  cases: 'boot',
  judge(view) {
    const { topology, tuning } = view
    if (!hasFleet(topology) || tuning.fleet === undefined) return held(0)
    const settling = settlingOf(view)
    if (settling === undefined) return UNSETTLED
    const withinMs = (1000 * tuning.fleet.ttlSeconds) / 2
    const boots = new Map(
      eventsOf(view, 'fleet.started')
        .toReversed()
        .map((event) => [event.source, event]),
    )
    let judged = 0
    for (const start of boots.values()) {
      const until = start.at + withinMs
      if (until > settling.judged.at || (start.at < settling.settle.at && !isBetweenFaults(view, start, until)))
        continue
      const joined = eventsOf(view, 'fleet.joined').find(({ source }) => source === start.source)
      const isLate = joined === undefined || joined.at > until
      if (isLate && isDisturbed(view, start, until)) continue
      judged++
      if (!isLate) continue
      const late = joined === undefined ? 'was never' : `was ${clock(joined.at - start.at)} later`
      return violated({
        says: `The fleet of ${start.machine} began at ${clock(start.at)}, and ${late} in the registry, though nothing was in its way.`,
        at: until,
        events: joined === undefined ? [start.id] : [start.id, joined.id],
      })
    }
    return held(judged)
  },
}

/** It follows a power cut, and nothing else is done to the cluster or asked of the machine until it has had its time. */
function isBetweenFaults(view: View, start: Start, until: number): boolean {
  const machine = toldBy(start)
  const off = eventsOf(view, 'machine.off').findLast((event) => event.machine === machine && event.at <= start.at)
  if (off?.why !== 'power-cut') return false
  const { callTimeoutMs } = view.tuning
  const leaves = eventsAmong(view, 'reboot.started', 'machine.off').find(
    (event) => event.machine === machine && event.at >= start.at,
  )
  if (leaves && (leaves.kind === 'machine.off' ? leavesFrom(view, leaves) : leaves.at) <= until) return false
  const faults = new Set(eventsOf(view, 'step.witnessed').map(({ step }) => step))
  const mended = new Map(eventsOf(view, 'step.mended').map(({ step, at }) => [step, at]))
  return (
    eventsOf(view, 'step.applied').every(({ step, at }) => {
      const over = (mended.get(step) ?? at + callTimeoutMs) + (view.expected.lingersMs.get(step) ?? 0)
      return !faults.has(step) || at > until + callTimeoutMs || over <= start.at
    }) && revokedBetween(view, start.at, until).length === 0
  )
}

/** The host was short of processors, the store was not all there, the machine went off again, or another has its name. */
function isDisturbed(view: View, { source, at }: Start, until: number): boolean {
  const machine = toldBy({ source })
  const isMeanwhile = (event: { readonly at: number }): boolean => event.at >= at && event.at <= until
  if (isStarved(view, at, until) || eventsOf(view, 'store.leader').some(isMeanwhile)) return true
  if (eventsOf(view, 'store.leader').findLast((event) => event.at < at)?.leader === null) return true
  const others = eventsOf(view, 'store.member').filter((event) => event.machine !== machine)
  if (others.some(isMeanwhile)) return true
  const health = new Map(others.flatMap((event) => (event.at < at ? [[event.machine, event.health]] : [])))
  if ([...health.values()].some((each) => each !== 'up')) return true
  return (
    eventsOf(view, 'machine.off').some((event) => event.machine === machine && isMeanwhile(event)) ||
    eventsOf(view, 'fleet.duplicate').some((event) => event.source === source)
  )
}
