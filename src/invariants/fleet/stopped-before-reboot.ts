import { type Copy, copiesAt, KILLED } from './copies.ts'
import { fencedOf, placeByFleetId, placeOf, statesOn } from './by-subject.ts'
import { type Departure, departuresIn, isDisturbed } from './departures.ts'
import { everyUnitOf, fleetIdOf, unitOf } from './registry-history.ts'
import { isLeftAlone, isStartedByAny, stopTimeoutOf } from './stops.ts'
import { each, type Invariant } from '../invariant.ts'
import { offsOf } from '../history/boots.ts'
import { isCalmButForReboots } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'

interface Running {
  readonly departure: Departure
  readonly copy: Copy
}

/**
 * What its machine takes down with it had no chance to write what it must not forget. What does not stop in the time that a
 * machine gives its units is killed. Source: coreos/bugs #2597.
 */
export const stoppedBeforeReboot: Invariant = {
  id: 'stopped-before-reboot',
  promise: 'A machine that reboots by itself stops its units first.',
  nature: 'safety',
  cases: 'running unit',
  judge: (view) =>
    each(
      runningAtDepartures(view),
      (running) => takenDownWith(view, running) ?? cutShort(view, running) ?? startedMeanwhile(view, running),
    ),
}

function takenDownWith(
  view: View,
  { departure: { started, why }, copy: { unit, machine, up, end } }: Running,
): Violation | undefined {
  if (up.at > started.at || end?.kind !== 'machine.off' || end.why !== why) return undefined
  if (end.at - started.at >= (view.tuning.fleet?.drainMs ?? 0)) return undefined
  // The machine may have shown that it stops, though nobody saw its process end any more.
  if (statesOn(view, placeByFleetId({ unit, machine }, view)).hasBetween(started.at, end.at)) return undefined
  return {
    says: `${machine} ${why === 'reboot' ? 'rebooted' : 'was shut down'} at ${clock(end.at)} while ${unit} ran, which it had not stopped.`,
    at: end.at,
    events: [up.id, started.id, end.id],
  }
}

/** It was killed, and had not been asked to end, or not been given its time. Where anything else went on, a fence may have done it. */
function cutShort(view: View, { departure, copy: { unit, up, end } }: Running): Violation | undefined {
  const { machine, why, started } = departure
  if (up.at > started.at || end?.kind !== 'unit.down' || end.how !== KILLED) return undefined
  const [file, id] = [unitOf(view, unit, up.hash), fleetIdOf(view, machine)]
  if (!file || id === undefined || !isLeftAlone(view, file) || isDisturbed(view, departure, end.at)) return undefined
  if (fencedOf(view, id).hasBetween(up.at, heardBy(view, end.at))) return undefined
  const shown = statesOn(view, placeOf({ unit, machine: id })).between(up.at, end.at)
  // a machine that goes down may show no more states: then the unit was asked as the reboot began at the earliest
  const askedAt = [...shown].find(({ sub }) => sub === 'stop-sigterm')?.at ?? (end.asked ? started.at : undefined)
  const drainMs = view.tuning.fleet?.drainMs ?? 0
  const dueAt = Math.min(started.at + drainMs, (askedAt ?? Infinity) + stopTimeoutOf(view, file))
  const isEarly = end.at < dueAt - view.tuning.callTimeoutMs
  if (!isEarly && (askedAt !== undefined || mayWaitItsTurn(view))) return undefined
  const how = isEarly ? `though it had until ${clock(dueAt)} to stop` : 'and had not asked it to stop'
  return {
    says: `${machine} killed ${unit} at ${clock(end.at)} for its ${why}, ${how}.`,
    at: end.at,
    events: [up.id, started.id, end.id],
  }
}

/** systemd stops a unit only when those are gone that come after it. */
const mayWaitItsTurn = (view: View): boolean =>
  everyUnitOf(view).some(({ options }) => options.some(({ name }) => name === 'After' || name === 'Before'))

/** Nobody stops it any more, and it keeps the machine from going. A start may have been under way. */
function startedMeanwhile(
  view: View,
  { departure: { machine, started }, copy: { unit, up } }: Running,
): Violation | undefined {
  const { callTimeoutMs } = view.tuning
  const file = up.at > started.at + callTimeoutMs ? unitOf(view, unit, up.hash) : undefined
  if (!file || !isLeftAlone(view, file) || isStartedByAny(view, unit)) return undefined
  if (!isCalmButForReboots(view, [machine], started.at - callTimeoutMs, up.at)) return undefined
  const says = `${machine} started ${unit} at ${clock(up.at)}, though it had begun to go down at ${clock(started.at)}.`
  return { says, at: up.at, events: [started.id, up.id] }
}

function* runningAtDepartures(view: View): Generator<Running> {
  for (const departure of departuresIn(view)) {
    const { machine, started } = departure
    const until = offsOf(view, machine).firstFrom(started.at)?.at ?? started.at
    for (const copy of copiesAt(view, machine).around(until, started.at)) yield { departure, copy }
  }
}
