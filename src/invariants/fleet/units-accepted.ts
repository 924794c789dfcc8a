import type { Unit } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import { isCalm, isNearlyCalm } from '../history/calm.ts'
import { eventsOf } from '../history/kinds.ts'
import { revokedBetween } from '../history/revocations.ts'
import type { View } from '../history/view.ts'
import { allOf, type Counted, each, type Invariant } from '../invariant.ts'
import { requestFailed } from '../request-failed.ts'
import { isAcceptable, isContradictory } from '../rules/acceptable.ts'
import { REFUSED, requestsWhile, unexcused } from './api-requests.ts'

/** Source: coreos/fleet #1118, #1136 (instances that could not be made or started, though their templates were there). */
export const unitsAccepted: Invariant = {
  id: 'units-accepted',
  promise:
    'A unit whose name and file are in order is not refused, and undisturbed nobody who asks for a unit is left without a result.',
  nature: 'safety',
  cases: 'request',
  judge: allOf(soundFilesTaken, contradictionsRefused, requestsAnswered),
}

function soundFilesTaken(view: View): Counted {
  const sound = answersTo(view, (unit, step) => isAcceptable(unit, view.expected.states.get(step)?.state))
  return each(sound, (answered) =>
    answered.outcome === 'fail' && REFUSED.test(answered.detail)
      ? requestFailed(answered, 'was refused', 'it was in order')
      : undefined,
  )
}

/** No machine could take such a unit, and one that ran under its name would be stopped for it. */
function contradictionsRefused(view: View): Counted {
  return each(answersTo(view, isContradictory), (answered) =>
    answered.outcome === 'ok'
      ? requestFailed(answered, 'was accepted', 'its options for fleet contradict each other')
      : undefined,
  )
}

function requestsAnswered(view: View): Counted {
  const isFair = (from: number, until: number): boolean =>
    isCalm(view, from, until) ||
    (isNearlyCalm(view, from, until) && revokedBetween(view, from, until).length === 0 && !mayRace(view, from, until))
  return each(requestsWhile(view, isFair), (request) => unexcused(view, request, 'nothing was in its way'))
}

/** Two requests were about one unit, or about metadata. Over a slow link one of them may lose every race. */
function mayRace(view: View, from: number, until: number): boolean {
  const { states, metadata } = view.expected
  const subjects = eventsOf(view, 'step.applied').flatMap(({ step, at }) =>
    from <= at && at <= until ? (states.get(step)?.unit ?? (metadata.has(step) ? 'metadata' : [])) : [],
  )
  return new Set(subjects).size < subjects.length
}

/** To the steps that bring such a file. */
const answersTo = (
  view: View,
  isSuch: (unit: Unit, step: number) => boolean,
): readonly EventOf<'operator.answered'>[] =>
  eventsOf(view, 'operator.answered').filter(({ step }) => {
    const unit = view.expected.files.get(step)?.read()
    return unit !== undefined && isSuch(unit, step)
  })
