import type { Unit } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import { appliedOf } from '../history/applied.ts'
import { isCalm } from '../history/calm.ts'
import { eventsOf } from '../history/kinds.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { requestFailed } from '../request-failed.ts'
import { timelinesOf } from './by-subject.ts'
import { sharesId } from './registry-history.ts'

type Answered = EventOf<'operator.answered'>

/**
 * Source: coreos/fleet #1118, #1136 (instances that could not be made or started, though their templates were there). What may be
 * refused is judged on files that are plain: fleet takes some options only one by one, and a template only where it is not to run.
 */
export const unitsAccepted: Invariant = {
  id: 'units-accepted',
  promise:
    'A unit whose name and file are in order is not refused, and undisturbed nobody who asks for a unit is left without a result.',
  nature: 'safety',
  cases: 'request',
  judge: (view) =>
    both(
      each(filesBrought(view), (answered) =>
        answered.outcome === 'fail' && REFUSED.test(answered.detail)
          ? requestFailed(answered, 'was refused', 'it was in order')
          : undefined,
      ),
      () =>
        each(undisturbed(view), (answered) =>
          answered.outcome === 'unknown'
            ? requestFailed(answered, 'came to nothing', 'nothing was in its way')
            : undefined,
        ),
    ),
}

/** The API's own word, with its status: who cannot reach it may say that a request has failed, too. */
const REFUSED = /^4\d\d\b/

const filesBrought = (view: View): readonly Answered[] =>
  eventsOf(view, 'operator.answered').filter(({ step }) => {
    const unit = view.expected.files.get(step)?.read()
    return unit !== undefined && isPlain(unit)
  })

/** How many calls to the store a fleet that has just begun may need before it knows the registry. */
const CALLS = 4

const joinsOf = timelinesOf('fleet.joined', toldBy)

/** The answers to requests that came sooner than any call could fail for want of time, while nothing was out of order. */
function* undisturbed(view: View): Generator<Answered> {
  const { callTimeoutMs } = view.tuning
  const applied = appliedOf(view)
  for (const answered of eventsOf(view, 'operator.answered')) {
    const [machine, askedAt] = [view.expected.asked.get(answered.step), applied.get(answered.step)?.at]
    if (machine === undefined || askedAt === undefined || answered.at - askedAt >= callTimeoutMs) continue
    const from = askedAt - CALLS * callTimeoutMs
    const isThere = joinsOf(view, machine).lastBefore(from) !== undefined && !sharesId(view, machine) // its twin may have its place
    if (isThere && isCalm(view, from, answered.at)) yield answered
  }
}

/** A unit, or an instance of one, that asks for one thing at most. */
function isPlain({ name, options, requirements }: Unit): boolean {
  const { machineId, peers, conflicts, replaces, global } = requirements
  const asked = [machineId !== undefined, peers.length > 0, conflicts.length > 0, replaces.length > 0, global]
  return options.length > 0 && /^[\w:.-]+(?:@[\w:.-]+)?\.service$/.test(name) && asked.filter(Boolean).length <= 1
}
