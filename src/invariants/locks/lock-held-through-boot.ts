import type { EventOf } from '../../history/event.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import { type Explanation, explanations } from './explain.ts'
import { type Invariant, each } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { clock } from '../history/clock.ts'
import { machineTimelines, timelinesBy } from '../history/timelines.ts'
import { toldBy } from '../history/told-by.ts'
import { type Attempt, grantOf, type Reboot, type View } from '../history/view.ts'
import { needsLock } from './overlap.ts'

/** Source: coreos/bugs #1782, #861, #257 (released too early); poseidon/fleetlock #71 (unlocked by a stranger). */
export const lockHeldThroughBoot: Invariant = {
  id: 'lock-held-through-boot',
  promise:
    "A holder is released only by its own machine after a boot that was marked good, or by an operator's unlock.",
  nature: 'safety',
  cases: 'freed slot',
  judge(view) {
    const freed = explanations(view).flatMap((explanation) =>
      explanation.version.removed.map((holder) => ({ explanation, holder })),
    )
    return each(freed, ({ explanation, holder }) => {
      const why = wrong(view, explanation, holder)
      if (why === undefined) return undefined
      const { event } = explanation.version
      const by = explanation.attempt ? [explanation.attempt.begun.id] : []
      return {
        says: `${holder} lost its slot at ${clock(event.at)}: ${why}.`,
        at: event.at,
        events: [...by, event.id],
      }
    })
  },
}

/** When each boot was marked good, and when it began to reboot, by the source that said it. */
const goodMarks = memoised((view) => {
  const seqs = (kind: 'boot.good' | 'reboot.started'): ReadonlyMap<string, number> =>
    new Map(eventsOf(view, kind).map(({ source, seq }) => [source, seq]))
  return { good: seqs('boot.good'), ending: seqs('reboot.started') }
})

/**
 * Whether the boot was good when the machine released its slot, and no reboot had begun. The machine's own events are ordered
 * by `seq`. A FleetLock server's request can be compared by time only: then the machine's last reboot must have ended in a good
 * boot.
 */
function wasGood(view: View, begun: EventOf<'lock.attempt'>, holder: string): boolean {
  if (toldBy(begun) !== FLEETLOCK_HOST) {
    const { good, ending } = goodMarks(view)
    return (good.get(begun.source) ?? Infinity) < begun.seq && begun.seq < (ending.get(begun.source) ?? Infinity)
  }
  return turnsOf(view, holder).lastUntil(begun.at)?.kind === 'boot.good'
}

/** When each machine began a reboot, and when a boot of it was good. */
const turnsOf = machineTimelines('boot.good', 'reboot.started')

/**
 * Whether the boot gives back what it has taken itself, and has not begun to reboot with it: an operator who reboots it by hand, and is
 * not told that it has the slot, leaves none behind.
 */
function tookItself(view: View, { version }: Explanation, release: EventOf<'lock.attempt'>, holder: string): boolean {
  const { source, seq, at } = release
  const taken = explanations(view).findLast(
    (each) =>
      each.version.group === version.group &&
      each.version.revision < version.revision &&
      each.version.added.includes(holder),
  )
  // it cannot tell its own write from a late one of an earlier boot, which came between its read and its write
  const mayBeIts = ({ begun }: Attempt): boolean =>
    begun.source === source &&
    begun.operation === 'acquire' &&
    begun.group === version.group &&
    begun.base === taken?.version.previousRevision
  const isIts = taken?.attempt?.begun.source === source || view.attempts.some(mayBeIts)
  if (toldBy(release) !== FLEETLOCK_HOST) return isIts && seq < (goodMarks(view).ending.get(source) ?? Infinity)
  // a server acts for every boot alike, so only the reboots tell them apart
  const reboot = rebootsOf(view, holder).lastUntil(at)
  const takenAt = (taken?.attempt?.begun ?? taken?.version.event)?.at ?? 0
  return reboot === undefined || reboot.started.at < takenAt || (reboot.ended?.at ?? Infinity) <= at
}

/** Those that went by a slot, by machine. */
const rebootsOf = timelinesBy(
  (view) => Map.groupBy(view.reboots.filter(needsLock), ({ machine }) => machine),
  ({ started }) => started.at,
)

/** The reboot that went by this slot while the release, which was asked for in good time, was still on its way. */
function overtakenBy(view: View, { version }: Explanation, { begun, ended }: Attempt): Reboot | undefined {
  const { at } = version.event
  const reboot = rebootsOf(view, begun.by).lastUntil(at)
  if (reboot?.group !== version.group || (reboot.ended?.at ?? Infinity) <= at) return undefined
  // in containers a write is seen a little after its answer
  const wasOpen = begun.at <= reboot.started.at && !(ended?.outcome === 'ok' && ended.at <= reboot.started.at)
  return wasOpen && (grantOf(view, reboot) ?? Infinity) < version.revision ? reboot : undefined
}

function wrong(view: View, explanation: Explanation, holder: string): string | undefined {
  const { attempt } = explanation
  if (!attempt) return 'nobody asked for that'
  const { begun } = attempt
  const named = 'holder' in begun ? begun.holder : undefined
  if (begun.operation === 'unlock') return named === holder ? undefined : `the operator unlocked ${named}`
  if (begun.operation !== 'release' || named !== holder) return `${begun.by}'s ${begun.operation} took it away`
  if (begun.by !== holder) return `${begun.by} released it`
  if (!wasGood(view, begun, holder) && !tookItself(view, explanation, begun, holder)) {
    return 'its boot was not yet good, or it was about to reboot'
  }
  const reboot = overtakenBy(view, explanation, attempt)
  return (
    reboot &&
    `it had asked for that at ${clock(begun.at)}, and began a reboot at ${clock(reboot.started.at)} while the write was on its way`
  )
}
