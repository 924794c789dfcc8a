// Whether an update server that is somebody else's may be holding a machine back by its policy. Whom it counts is not known,
// so all are counted whom it could: a limit that has room even then holds nobody back.

import type { EventOf, MachineId } from '../../history/event.ts'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import { type Policy, UNLIMITED } from '../../updates/rollout/policy.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { toleratedMs } from '../history/settling.ts'
import type { View } from '../history/view.ts'

type Checked = EventOf<'update.checked'>

/** Now, or until shortly before `until`. */
export function mayHoldBack(view: View, policy: Policy, track: string, machine: MachineId, until: number): boolean {
  const { maxUpdatesPerPeriod, safeMode, disableUpdatesOnFailedRollout, periodMs, updateTimeoutMs } = policy
  const grants = eventsOf(view, 'rollout.granted')
    .filter((granted) => granted.track === track)
    .map((granted) => ({ ...granted, doneAt: doneAt(view, granted) }))
  const checks = eventsOf(view, 'update.checked').filter((checked) => checked.track === track)
  const failures = [
    ...eventsAmong(view, 'update.failed', 'update.refused', 'update.rolled-back'),
    ...checks.filter(({ result }) => result === 'invalid'),
  ].filter((failure) => grants.some((granted) => granted.machine === failure.machine))

  // it may have stopped the group, and tells nobody
  if ((safeMode || disableUpdatesOnFailedRollout) && failures.length > 0) return true
  if (safeMode && grants.some((each) => Math.min(each.doneAt, until) - each.at > updateTimeoutMs)) return true
  if (maxUpdatesPerPeriod >= UNLIMITED && !safeMode) return false
  if (grants.some((each) => each.machine === machine && each.doneAt === Infinity)) return true // it has its place

  const since = until - toleratedMs(view)
  const lastChecks = new Map(checks.map((checked) => [checked.machine, checked]))
  const places =
    grants.filter((each) => each.doneAt + periodMs > since).length +
    failures.filter(({ at }) => at + periodMs > since).length + // another try may count again
    [...lastChecks.values()].filter((last) => mayHavePlace(last, machine, since)).length
  return places >= (safeMode ? 1 : maxUpdatesPerPeriod)
}

/** When the server has heard that the machine runs what it was given, or something later: at its first answered check after that. */
function doneAt(view: View, { machine, at }: EventOf<'rollout.granted'>): number {
  const booted = eventsOf(view, 'boot.slot').find((boot) => boot.machine === machine && boot.at > at)
  const heard = eventsOf(view, 'update.checked').find(
    (each) => each.machine === machine && each.at > (booted?.at ?? Infinity) && isSettled(each),
  )
  return heard?.at ?? Infinity
}

/** The answer tells that the machine is at no update. */
const isSettled = ({ result, why }: Checked): boolean =>
  result === 'no-update' || (result === 'denied' && why !== APP_STATUS.updateInProgress)

/** By an answer that was lost on its way, of which no witness knows. Who asks again is given the same. */
const mayHavePlace = (last: Checked, behind: MachineId, since: number): boolean =>
  last.why === APP_STATUS.updateInProgress ||
  (last.machine !== behind && (last.result === 'no-answer' || last.at < since))
