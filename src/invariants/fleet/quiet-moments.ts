// Moments before a run settles at which a fleet has had all the time that it needs. What is wrong then may be gone by the end, since
// operators change their minds and machines reboot.

import { PREFIX, STATES } from '../../fleet/registry/keys.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { hasFleet, registeredAs } from '../../machine/topology.ts'
import { fleetAtRestMs } from '../../machine/tuning.ts'
import { isCalm } from '../history/calm.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'
import { JudgedRegistry } from '../rules/registry.ts'
import { FleetState } from './fleet-state.ts'
import { misplaced } from './plainly-wrong.ts'
import { registryAsOf } from './registry-history.ts'
import type { Mismatch } from './unit-records.ts'

export interface QuietMoment {
  /** The first event after the fleet has had its time. */
  readonly event: Event
  /** When the last thing had happened in the fleet. */
  readonly since: number
  /** That thing. */
  readonly last: Event
  readonly registry: Snapshot
  /** What is still to happen, as half a sentence; undefined: nothing. */
  readonly pending: string | undefined
  /** Something that the registry says of a unit, and that is not so. */
  readonly mismatch: Mismatch | undefined
}

/** Looking at a whole fleet costs something, and a long history has many quiet moments. */
const MOST_LOOKS = 12

/** Those at which nothing disturbed the cluster. */
export const quietMomentsOf = memoised((view): readonly QuietMoment[] =>
  quietMoments(view, (from, until) => isCalm(view, from, until)),
)

/**
 * @param isFair whether nothing kept the fleet from its work between two instants
 * @param lost a machine that is out then, and does none of it
 */
export function quietMoments(
  view: View,
  isFair: (from: number, until: number) => boolean,
  lost?: MachineId,
): readonly QuietMoment[] {
  if (!hasFleet(view.topology)) return []
  const waitMs = fleetAtRestMs(view.tuning)
  const wasCalm = (since: number, until: number): boolean => until - since >= waitMs && isFair(until - waitMs, until)
  // the next event is often a fault, which counts from a moment before it is told
  const hadItsTime = (since: number, until: number): boolean =>
    wasCalm(since, until) || wasCalm(since, until - view.tuning.callTimeoutMs - 1)
  const lostId = lost && registeredAs(view.topology, lost)
  const registry = new RegistryAt(view)
  const state = new FleetState(view.topology, registry)
  const off = new Set<MachineId>(view.topology.machines.flatMap(({ id, spare }) => (spare === true ? [id] : [])))
  const moments: QuietMoment[] = []
  let isSeen = false
  let last: Event | undefined
  for (const event of view.events) {
    if (event.kind === 'phase' && event.phase === 'settle') break
    const since = last?.at ?? 0
    if (!isSeen && hadItsTime(since, event.at) && !state.hasJobUnderWay) {
      isSeen = true
      registry.at = since
      const { snapshot } = registry
      const pending =
        state.firstPending((machine) => machine === lost || off.has(machine)) ?? misplaced(view, snapshot, state)
      const [mismatch] = state.mismatches()
      if (moments.push({ event, since, last: last ?? event, registry: snapshot, pending, mismatch }) === MOST_LOOKS)
        break
    }
    if (event.kind === 'machine.on') off.delete(event.machine)
    registry.at = event.at
    if (state.see(event) && !isStateOf(event, lostId)) [last, isSeen] = [event, false]
  }
  return moments
}

/** The registry as it was at an instant, which is looked up only where somebody asks. */
class RegistryAt {
  at = 0
  readonly #view: View

  constructor(view: View) {
    this.#view = view
  }

  see({ key }: { readonly key: string }): boolean {
    return key.startsWith(PREFIX)
  }

  get snapshot(): Snapshot {
    return registryAsOf(this.#view, this.at) ?? new JudgedRegistry().snapshot
  }
}

/** A machine that hears no answers says the same of its units again and again. Nobody has to act on that. */
function isStateOf(event: Event, id: MachineId | undefined): boolean {
  return id !== undefined && event.kind === 'store.put' && event.key.startsWith(STATES) && event.key.endsWith(`/${id}`)
}
