// A unit that is asked to end has its time for that, to write what it must not forget. A part of not-taken-down.ts; for a machine that
// reboots see stopped-before-reboot.ts.

import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { fencedOf, placeOf, statesOn } from './by-subject.ts'
import { copiesOf, KILLED } from './copies.ts'
import { leasesBefore } from './ended-sessions.ts'
import { goesDown } from './going-down.ts'
import { fleetIdOf, sharesId, unitOf } from './registry-history.ts'
import { isLeftAlone, stopTimeoutOf } from './stops.ts'

/** Where anything went on within two lifetimes of a lease, a fence may have done it. */
export function givenTimeToStop(view: View): Counted {
  const { callTimeoutMs, fleet } = view.tuning
  if (fleet === undefined) return held(0)
  for (const { unit, machine: host, up, end } of copiesOf(view)) {
    if (end?.kind !== 'unit.down' || end.how !== KILLED) continue
    const [file, machine] = [unitOf(view, unit, up.hash), fleetIdOf(view, host)]
    if (!file || machine === undefined || sharesId(view, host) || !isLeftAlone(view, file)) continue
    // one that was not even asked had its time from the kill on
    const asked = [...statesOn(view, placeOf({ unit, machine })).between(up.at, end.at)].find(
      ({ sub }) => sub === 'stop-sigterm' || sub === 'stop-sigkill',
    )
    if (asked === undefined) continue
    const limitMs = stopTimeoutOf(view, file)
    if (end.at >= asked.at + limitMs - Math.min(callTimeoutMs, fleet.stopTimeoutMs / 2)) continue
    if (!isCalm(view, leasesBefore(view, asked.at), end.at) || goesDown(view, { machine, at: end.at })) continue
    if (fencedOf(view, machine).hasBetween(up.at, heardBy(view, end.at))) continue
    const says = `${host} killed ${unit} at ${clock(end.at)}, though it had ${limitMs === Infinity ? 'all the time' : `until ${clock(asked.at + limitMs)}`} to stop and nothing disturbed the cluster.`
    return violated({ says, at: end.at, events: [asked.id, end.id] })
  }
  return held(0)
}
