import { type Copy, copiesAt } from './copies.ts'
import { placeByFleetId, placeOf, timelinesOf } from './by-subject.ts'
import { each, type Invariant } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import type { Reboot, View } from '../history/view.ts'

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
    each(runningAtReboots(view), ({ reboot: { machine, started }, copy: { unit, up, end } }) => {
      if (end?.kind !== 'machine.off' || end.why !== 'reboot') return undefined
      if (end.at - started.at >= (view.tuning.fleet?.drainMs ?? 0)) return undefined
      // The machine may have shown that it stops, though nobody saw its process end any more.
      const place = placeByFleetId({ unit, machine }, view)
      if (shownOf(view, place).hasBetween(started.at, end.at)) return undefined
      return {
        says: `${machine} rebooted at ${clock(end.at)} while ${unit} ran, which it had not stopped.`,
        at: end.at,
        events: [up.id, started.id, end.id],
      }
    }),
}

function* runningAtReboots(view: View): Generator<Running> {
  if (view.tuning.fleet === undefined) return
  for (const reboot of view.reboots) {
    for (const copy of copiesAt(view, reboot.machine).around(reboot.started.at)) yield { reboot, copy }
  }
}

const shownOf = timelinesOf('unit.state', placeOf)
