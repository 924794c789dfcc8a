// Slots that a machine has and does nothing with. A part of freed-at-once.ts: a write that it had given up may still take one, and no boot
// follows after which that would be given back. Meanwhile everybody else waits.

import { machineOf } from '../../machine/topology.ts'
import { firstCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { inForceDuring } from '../history/configurations.ts'
import { machineTimelines } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { semaphoresDuring } from './semaphores.ts'
import { slotsOf } from './slots.ts'

/** @param withinMs how long it may take a machine that does not soak to notice a slot, and to give it back */
export function noSlotIdle(view: View, withinMs: number): Counted {
  for (const { holder, taken, freed } of slotsOf(view)) {
    const spec = machineOf(view.topology, holder)
    if (spec === undefined) continue
    const idleUntil = Math.min(freed.event.at, usesOf(view, holder).firstFrom(taken.event.at)?.at ?? Infinity)
    const calm = firstCalm(view, taken.event.at, idleUntil, (spec.soakMs ?? 0) + withinMs)
    if (calm === undefined) continue
    const { from, until } = calm
    // a daemon that is started anew begins anew, and a FleetLock server knows one group of a machine
    const [inForce, ...later] = inForceDuring(view, spec, from, until)
    if (later.length > 0 || inForce?.configured.group !== taken.group) continue
    if (view.attempts.some(({ begun }) => begun.group === taken.group && from <= begun.at && begun.at <= until))
      continue
    if (semaphoresDuring(view, taken.group, from, until).includes(undefined)) continue
    const says = `${holder} had a slot since ${clock(taken.event.at)}, and until ${clock(until)} it neither rebooted nor gave it back, though nothing disturbed the cluster from ${clock(from)} on.`
    return violated({ says, at: until, events: [taken.event.id] })
  }
  return held(0)
}

const usesOf = machineTimelines('reboot.started', 'machine.off', 'boot.good')
