import { type Copy, copiesAt, KILLED } from './copies.ts'
import { fencedOf, placeByFleetId, placeOf, statesOn } from './by-subject.ts'
import { isDisturbed } from './going-down.ts'
import { everyUnitOf, fleetIdOf, unitOf } from './registry-history.ts'
import { isLeftAlone } from './stops.ts'
import type { Event } from '../../history/event.ts'
import { appliedOf } from '../history/applied.ts'
import { both, type Counted, each, type Invariant } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import type { Reboot, View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'

interface Running {
  readonly reboot: Reboot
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
    both(
      each(runningAtReboots(view), (running) => leftRunning(view, running) ?? cutShort(view, running)),
      () => stoppedBeforeShutdown(view),
    ),
}

const leftRunning = (view: View, { reboot: { started }, copy }: Running): Violation | undefined =>
  takenDownWith(view, copy, started, 'reboot')

/** It tells nothing of a shutdown until it is off, so that counts from the request. */
function stoppedBeforeShutdown(view: View): Counted {
  const running = [...view.expected.removes].flatMap(([step, machine]) => {
    const asked = appliedOf(view).get(step)
    return asked ? Array.from(copiesAt(view, machine).around(asked.at), (copy) => ({ copy, asked })) : []
  })
  return each(running, ({ copy, asked }) => takenDownWith(view, copy, asked, 'shutdown'))
}

function takenDownWith(
  view: View,
  { unit, machine, up, end }: Copy,
  started: Pick<Event, 'id' | 'at'>,
  why: 'reboot' | 'shutdown',
): Violation | undefined {
  if (end?.kind !== 'machine.off' || end.why !== why) return undefined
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
function cutShort(view: View, { reboot, copy: { unit, up, end } }: Running): Violation | undefined {
  const { machine, started } = reboot
  if (end?.kind !== 'unit.down' || end.how !== KILLED) return undefined
  const [file, id] = [unitOf(view, unit, up.hash), fleetIdOf(view, machine)]
  if (!file || id === undefined || !isLeftAlone(view, file) || isDisturbed(view, reboot, end.at)) return undefined
  if (fencedOf(view, id).hasBetween(up.at, heardBy(view, end.at))) return undefined
  const shown = statesOn(view, placeOf({ unit, machine: id })).between(up.at, end.at)
  // a machine that goes down may show no more states: then the unit was asked as the reboot began at the earliest
  const askedAt = [...shown].find(({ sub }) => sub === 'stop-sigterm')?.at ?? (end.asked ? started.at : undefined)
  const { drainMs = 0, stopTimeoutMs = 0 } = view.tuning.fleet ?? {}
  const dueAt = Math.min(started.at + drainMs, (askedAt ?? Infinity) + stopTimeoutMs)
  const isEarly = end.at < dueAt - view.tuning.callTimeoutMs
  if (!isEarly && (askedAt !== undefined || mayWaitItsTurn(view))) return undefined
  const how = isEarly ? `though it had until ${clock(dueAt)} to stop` : 'and had not asked it to stop'
  return {
    says: `${machine} killed ${unit} at ${clock(end.at)} for its reboot, ${how}.`,
    at: end.at,
    events: [up.id, started.id, end.id],
  }
}

/** systemd stops a unit only when those are gone that come after it. */
const mayWaitItsTurn = (view: View): boolean =>
  everyUnitOf(view).some(({ options }) => options.some(({ name }) => name === 'After' || name === 'Before'))

function* runningAtReboots(view: View): Generator<Running> {
  if (view.tuning.fleet === undefined) return
  for (const reboot of view.reboots) {
    for (const copy of copiesAt(view, reboot.machine).around(reboot.started.at)) yield { reboot, copy }
  }
}
