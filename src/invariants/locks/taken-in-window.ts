import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { FLEETLOCK_HOST, machineOf } from '../../machine/topology.ts'
import { hasHours } from '../../machine/window.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { stoodStill } from '../history/stood-still.ts'
import { configurationsOf, inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { lateCalls } from '../history/late-calls.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { both, type Counted, each, type Invariant } from '../invariant.ts'
import { slotsOf } from './slots.ts'
import { mayHaveBeenOpen, outsideOf } from './windows.ts'

/** Source: SUSE/rebootmgr #4, kured #792 (the lock is held outside of the window, and everybody else waits). */
export const takenInWindow: Invariant = {
  id: 'taken-in-window',
  promise: 'A machine that has a reboot window takes the lock for itself only while that is open.',
  nature: 'safety',
  cases: 'grant',
  judge: (view) => both(taken(view), () => givenBack(view)),
}

interface Grant {
  readonly event: Event
  readonly holder: MachineId
  /** The machine looked at its window so many calls earlier at the most, unless one of these stood still. */
  readonly calls: number
  readonly through: readonly string[]
}

/** Whoever takes it reads and then writes. A FleetLock server gets the request first, and may be at an earlier one of the machine. */
const grantsOf = (view: View): readonly Grant[] => [
  ...eventsOf(view, 'lock.granted').flatMap((event) =>
    // a step of somebody's own may take a slot in a machine's name
    toldBy(event) === 'conductor' ? [] : [{ event, holder: event.holder, calls: 2, through: [event.holder] }],
  ),
  ...view.attempts.flatMap(({ begun: event, ended }) =>
    event.operation === 'acquire' && ended?.outcome === 'ok' && toldBy(event) === FLEETLOCK_HOST
      ? [{ event, holder: event.holder, calls: 7, through: [event.holder, FLEETLOCK_HOST] }]
      : [],
  ),
]

function taken(view: View): Counted {
  const specs = new Map(view.topology.machines.map((spec) => [spec.id, spec]))
  const windowed = grantsOf(view).flatMap((grant) => {
    const spec = specs.get(grant.holder)
    const hours = spec && inForce(view, spec, grant.event.at)
    return spec && hours && hasHours(hours) ? [{ ...grant, spec, hours }] : []
  })
  return each(windowed, ({ event, calls, through, spec, hours }) => {
    const earlierMs = calls * view.tuning.callTimeoutMs + CLOCK_SLACK_MS
    if (through.some((host) => stoodStill(view, host, event.at - earlierMs, event.at))) return undefined
    const lateMs = through.includes(FLEETLOCK_HOST) ? heldUpMs(view, spec.id, event.at, earlierMs) : 0
    if (mayHaveBeenOpen(view, spec, event.at, earlierMs + lateMs)) return undefined
    return {
      says: `${spec.id} took the lock ${outsideOf(view, spec.id, event.at, hours)}.`,
      at: event.at,
      events: [event.id],
    }
  })
}

/** For how long a fault may have held up a request of the machine that its server acts on now; 0: none did. */
function heldUpMs(view: View, machine: MachineId, at: number, earlierMs: number): number {
  const delays = lateCalls(view, machine, at - earlierMs, at).map(({ sentAt, arrivesAt }) => arrivesAt - sentAt)
  return Math.max(0, ...delays)
}

/**
 * A slot that came as the window closed is given back at once, if nothing disturbs the cluster. Who did not reach the lock shortly
 * before may still wait until he tries again, and so may a daemon that was started anew while the write of the last one was on its way.
 */
function givenBack(view: View): Counted {
  const { callTimeoutMs, lockBackoffMaxMs } = view.tuning
  const withinMs = 4 * callTimeoutMs
  const windowed = slotsOf(view).flatMap((slot) => {
    const spec = machineOf(view.topology, slot.holder)
    const freedAt = slot.freed.event.at
    const hours = spec && inForce(view, spec, freedAt)
    if (!hours || !hasHours(hours) || freedAt < slot.taken.event.at + withinMs) return []
    if (wasConfigured(view, spec.id, slot.taken.event.at - callTimeoutMs, slot.taken.event.at)) return []
    // a reboot disturbs it, too: what was held for that is none of these
    return isCalm(view, slot.taken.event.at - lockBackoffMaxMs, freedAt) ? [{ slot, spec, hours, freedAt }] : []
  })
  return each(windowed, ({ slot, spec, hours, freedAt }) => {
    if (mayHaveBeenOpen(view, spec, freedAt, withinMs)) return undefined
    return {
      says: `${spec.id} had taken the lock at ${clock(slot.taken.event.at)} and gave it back without a reboot ${outsideOf(view, spec.id, freedAt, hours)}.`,
      at: freedAt,
      events: [slot.taken.event.id, slot.freed.event.id],
    }
  })
}

const wasConfigured = (view: View, machine: string, from: number, until: number): boolean =>
  configurationsOf(view, machine).some(({ at }) => from <= at && at <= until)
