// Requests to fleet's API that had to have a result, and whether they had one.

import { JOBS } from '../../fleet/registry/keys.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { fleetOf } from '../../machine/topology.ts'
import { appliedOf } from '../history/applied.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { requestFailed } from '../request-failed.ts'
import { isAcceptable } from '../rules/acceptable.ts'
import type { Violation } from '../verdict.ts'
import { joinsOf } from './by-subject.ts'
import { registryDuring, sharesId } from './registry-history.ts'

type Answered = EventOf<'operator.answered'>

interface Request {
  readonly askedAt: number
  readonly answered: Answered
}

/** The API's own word, with its status: who cannot reach it may say that a request has failed, too. */
export const REFUSED = /^4\d\d\b/
const FAILED = /^5\d\d\b/

/** How many calls to the store a fleet that has just begun may need before it knows the registry. */
const CALLS = 4

/** An operator waits for longer than the API's own calls may take: a slow store is no reason to say nothing. */
const isUnanswered = ({ outcome, detail }: Answered): boolean => outcome === 'unknown' && !FAILED.test(detail)

/**
 * The requests that were answered sooner than any call could fail for want of time, or never.
 * @param isFair whether nothing stood in the way of these machines between two instants
 */
export function* requestsWhile(
  view: View,
  isFair: (from: number, until: number, asked: readonly MachineId[]) => boolean,
): Generator<Request> {
  const { callTimeoutMs } = view.tuning
  const applied = appliedOf(view)
  for (const answered of eventsOf(view, 'operator.answered')) {
    const [machines, askedAt] = [askedIn(view, answered.step), applied.get(answered.step)?.at]
    if (machines.length === 0 || askedAt === undefined) continue
    if (answered.at - askedAt >= callTimeoutMs && !isUnanswered(answered)) continue
    const from = askedAt - CALLS * callTimeoutMs
    const isThere = (machine: MachineId): boolean =>
      joinsOf(view, machine).lastBefore(from) !== undefined && !sharesId(view, machine) // its twin may have its place
    if (machines.every(isThere) && isFair(from, answered.at, machines)) yield { askedAt, answered }
  }
}

/** Whose API a step may have asked. Metadata is set through any machine. */
function askedIn({ expected, topology }: View, step: number): readonly MachineId[] {
  const machine = expected.asked.get(step)
  if (machine !== undefined) return [machine]
  return expected.metadata.has(step) ? fleetOf(topology) : []
}

/** @param though why it should have had a result, as half a sentence */
export function unexcused(view: View, { askedAt, answered }: Request, though: string): Violation | undefined {
  const { outcome, detail, step, at } = answered
  const failed = (what: string): Violation => requestFailed(answered, what, though)
  if (outcome !== 'fail') return outcome === 'unknown' ? failed('came to nothing') : undefined
  const during = registryDuring(view, askedAt - CLOCK_SLACK_MS, heardBy(view, at))
  const unit = view.expected.states.get(step)?.unit
  if (during.some((registry) => hasUnreadable(registry, unit))) return undefined
  if (FAILED.test(detail)) return failed('failed')
  return REFUSED.test(detail) && isInOrder(view, step, during) ? failed('was refused') : undefined
}

/** Who cannot read what a request is about has to say so. @param unit undefined: it may be about any record */
const hasUnreadable = ({ unreadable }: Snapshot, unit: string | undefined): boolean =>
  unreadable.some(({ key }) => unit === undefined || key.startsWith(`${JOBS}${unit}/`))

/** What only names a unit is in order if that was there all the while. Files are judged by themselves. */
function isInOrder({ expected }: View, step: number, during: readonly Snapshot[]): boolean {
  const [wanted, set] = [expected.states.get(step), expected.metadata.get(step)]
  if (wanted === undefined) return expected.lists.has(step) || (set !== undefined && (set.value ?? '').isWellFormed())
  const isThere = ({ jobs }: Snapshot): boolean => {
    const unit = jobs.get(wanted.unit)?.unit
    return unit !== undefined && isAcceptable(unit, wanted.state)
  }
  return !expected.files.has(step) && during.length > 0 && during.every(isThere)
}
