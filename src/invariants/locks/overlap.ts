// Which voluntary reboots overlap. Once an operator has freed a machine's slot its reboot does not count: the operator
// allowed others to reboot meanwhile.

import { BY_OPERATOR, BY_UNIT } from '../../machine/reboot.ts'
import { clock } from '../history/clock.ts'
import { explanations } from './explain.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { Spans } from '../history/spans.ts'
import { grantOf, type Reboot, type Version, type View } from '../history/view.ts'

/** The reboots under way at the instant at which this one began, itself included; earliest first. */
export const underWay = (view: View, reboot: Reboot): readonly Reboot[] => together(view).get(reboot) ?? [reboot]

const together = memoised((view): ReadonlyMap<Reboot, readonly Reboot[]> => {
  const all = new Map<Reboot, readonly Reboot[]>()
  const spans = new Spans(
    view.reboots,
    ({ started }) => started.at,
    ({ ended }) => ended?.at ?? Infinity,
  )
  for (const reboot of view.reboots) {
    const { machine, started } = reboot
    const others = [...spans.around(started.at)].filter(
      (other) =>
        all.has(other) && // it began earlier
        other.machine !== machine && // one that begins again before its boot is good is one machine still
        other.ended?.at !== started.at &&
        !slotFreedByOperator(view, other, reboot),
    )
    all.set(reboot, [...withoutFreed(view, others).toReversed(), reboot])
  }
  return all
})

/** Without those whose slot another of them may have: that one can have begun before a third, which took its own earlier. */
const withoutFreed = (view: View, reboots: readonly Reboot[]): readonly Reboot[] =>
  unlocks(view).length === 0
    ? reboots
    : reboots.filter((one) => !reboots.some((other) => other !== one && freed(view, one, other)))

const unlocks = memoised((view): readonly Version[] =>
  explanations(view)
    .filter(({ attempt }) => attempt?.begun.operation === 'unlock')
    .map(({ version }) => version),
)

/** Should this reboot have the lock? */
export const needsLock = ({ started }: Reboot): boolean =>
  started.strategy === 'etcd-lock' || started.strategy === 'fleetlock' || started.strategy === BY_OPERATOR

/** An operator freed the slot of one before the other took its own: whichever of them began first. */
const slotFreedByOperator = (view: View, one: Reboot, other: Reboot): boolean =>
  freed(view, one, other) || freed(view, other, one)

/** An operator freed the slot of `one` before `other` took its own, or, where it took none, before it began. */
function freed(view: View, one: Reboot, other: Reboot): boolean {
  const unlocked = unlocks(view)
  if (unlocked.length === 0) return false
  const granted = grantOf(view, one)
  const taken = grantOf(view, other)
  if (granted === null) return false
  return unlocked.some(
    (version) =>
      version.group === one.group &&
      version.revision > granted &&
      version.removed.includes(one.machine) &&
      (taken !== null && other.group === one.group ? version.revision <= taken : version.event.at <= other.started.at),
  )
}

/** The events that show these reboots: their beginnings, and the answers by which somebody else's FleetLock server allowed them. */
export function evidenceOf(view: View, reboots: readonly Reboot[]): readonly string[] {
  const granted = eventsOf(view, 'fleetlock.answered').filter(
    ({ operation, status }) => operation === 'pre-reboot' && status === 200,
  )
  const allowed = reboots.flatMap(({ machine, started }) => {
    const bootedAt =
      eventsOf(view, 'boot.started').findLast((boot) => boot.machine === machine && boot.at <= started.at)?.at ?? 0
    return granted.findLast(({ by, at }) => by === machine && at >= bootedAt && at <= started.at) ?? []
  })
  return [...allowed, ...reboots.map(({ started }) => started)]
    .toSorted((one, other) => one.at - other.at)
    .map(({ id }) => id)
}

const MOST_NAMED = 5

/** `m0 (since 00:41.2) and m1 (since 00:43.0)`; of many the first few. */
export function sinceWhen(reboots: readonly Reboot[]): string {
  const named = reboots.slice(0, MOST_NAMED).map(({ machine, started }) => {
    const by = started.strategy === BY_UNIT ? `, ordered by ${started.orderedBy ?? 'a unit'} without the lock` : ''
    return `${machine} (since ${clock(started.at)}${by})`
  })
  return [...named, ...(reboots.length > MOST_NAMED ? [`${reboots.length - MOST_NAMED} more`] : [])].join(' and ')
}
