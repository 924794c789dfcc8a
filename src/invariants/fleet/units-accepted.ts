import type { EventOf } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { requestFailed } from '../request-failed.ts'
import { isAcceptable } from '../rules/acceptable.ts'
import { REFUSED, requestsWhile, unexcused } from './api-requests.ts'

/** Source: coreos/fleet #1118, #1136 (instances that could not be made or started, though their templates were there). */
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
        each(
          requestsWhile(view, (from, until) => isCalm(view, from, until)),
          (request) => unexcused(view, request, 'nothing was in its way'),
        ),
    ),
}

const filesBrought = (view: View): readonly EventOf<'operator.answered'>[] =>
  eventsOf(view, 'operator.answered').filter(({ step }) => {
    const unit = view.expected.files.get(step)?.read()
    return unit !== undefined && isAcceptable(unit, view.expected.states.get(step)?.state)
  })
