import type { MachineId } from '../../history/event.ts'
import { ERROR_CODE } from '../../updates/omaha/codes.ts'
import { each, type Invariant } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { isCalm } from '../history/calm.ts'
import { eventsAmong } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { type Failed, putOffTooLong } from './waits-end.ts'

/**
 * Failures are counted over so many of the shortest wait. It doubles from one to the next, up to 16, so six fit in, and two
 * more where a clock was set or an engine forgot what it had counted.
 */
const WAITS = 32
const AT_MOST = 8

/** After five failures in a row the wait is 16 times the shortest. Half of that is asked for. */
const IN_A_ROW = 5
const THEN_WAITS = 8

/** What a full disk breaks off is tried again at the next check. Source: clearlinux/swupd-client #598. */
export const downloadsBackOff: Invariant = {
  id: 'downloads-back-off',
  promise: 'A payload that does not come as it should is downloaded less and less often.',
  nature: 'safety',
  cases: 'failed download',
  judge(view) {
    const waitMs = view.tuning.updates?.payloadBackoffMs ?? 0
    const byMachine = new Map<MachineId, Failed[]>()
    const failed = eventsAmong(view, 'update.failed', 'update.refused').filter(
      ({ code }) => code !== ERROR_CODE.downloadWrite && code !== ERROR_CODE.postinstall,
    )
    return each(failed, (event) => {
      const before = byMachine.get(event.machine) ?? []
      const violation =
        tooOften(before, event, waitMs) ?? tooSoon(view, before, event, waitMs) ?? putOffTooLong(view, event, waitMs)
      before.push(event)
      byMachine.set(event.machine, before)
      return violation
    })
  },
}

function tooOften(
  before: readonly Failed[],
  { machine, version, at, id }: Failed,
  waitMs: number,
): Violation | undefined {
  const recent = before.slice(before.findLastIndex((each) => each.at <= at - WAITS * waitMs) + 1)
  const same = recent.filter((each) => each.version === version)
  const [first] = same
  if (first === undefined || same.length < AT_MOST) return undefined
  return {
    says: `${machine} tried the payload of ${version} in vain ${same.length + 1} times from ${clock(first.at)} to ${clock(at)}.`,
    at,
    events: [first.id, id],
  }
}

/** A machine that checks seldom never has that many, though it may not wait at all. Undisturbed, it has nothing to forget. */
function tooSoon(view: View, before: readonly Failed[], event: Failed, waitMs: number): Violation | undefined {
  const { machine, version, at, id } = event
  const row = before.slice(-IN_A_ROW)
  const [first, last] = [row[0], row[IN_A_ROW - 1]]
  if (first === undefined || last === undefined || at - last.at >= THEN_WAITS * waitMs) return undefined
  if (row.some((each) => each.version !== version) || !isCalm(view, first.at, at)) return undefined
  // an operator may have changed the offer, and then it is another payload
  if (eventsAmong(view, 'step.applied').some((step) => first.at <= step.at && step.at <= at)) return undefined
  return {
    says: `${machine} had tried the payload of ${version} in vain ${IN_A_ROW} times in a row by ${clock(last.at)}, and did so again at ${clock(at)} already.`,
    at,
    events: [last.id, id],
  }
}
