// Moments before a run settles at which a fleet has had all the time that it needs. What is wrong then may be gone by the end, since
// operators change their minds and machines reboot.

import { PREFIX } from '../../fleet/registry/keys.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { hasFleet } from '../../machine/topology.ts'
import { isCalm } from '../history/calm.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'
import { JudgedRegistry } from '../rules/registry.ts'
import { FleetState } from './fleet-state.ts'
import { registryAsOf } from './registry-history.ts'

export interface QuietMoment {
  /** The first event after the fleet has had its time. */
  readonly event: Event
  /** When the last thing had happened in the fleet. */
  readonly since: number
  readonly registry: Snapshot
  /** What is still to happen, by the reference's own placement, as half a sentence; undefined: nothing. */
  readonly pending: string | undefined
}

/** Looking at a whole fleet costs something, and a long history has many quiet moments. */
const MOST_LOOKS = 8

export const quietMomentsOf = memoised((view): readonly QuietMoment[] => {
  if (!hasFleet(view.topology)) return []
  const waitMs = patienceMs(view)
  const registry = new RegistryAt(view)
  const state = new FleetState(view.topology, registry)
  const off = new Set<MachineId>(view.topology.machines.flatMap(({ id, spare }) => (spare === true ? [id] : [])))
  const moments: QuietMoment[] = []
  let [since, isSeen] = [0, false]
  for (const event of view.events) {
    if (event.kind === 'phase' && event.phase === 'settle') break
    if (!isSeen && event.at - since >= waitMs && !state.hasStartUnderWay && isCalm(view, event.at - waitMs, event.at)) {
      isSeen = true
      registry.at = since
      const pending = state.firstPending((machine) => off.has(machine))
      if (moments.push({ event, since, registry: registry.snapshot, pending }) === MOST_LOOKS) break
    }
    if (event.kind === 'machine.on') off.delete(event.machine)
    registry.at = event.at
    if (state.see(event)) [since, isSeen] = [event.at, false]
  }
  return moments
})

/** A unit may have to stop before another one starts. */
function patienceMs({ tuning: { callTimeoutMs, fleet } }: View): number {
  const { engineIntervalMs = 0, agentIntervalMs = 0, stopTimeoutMs = 0 } = fleet ?? {}
  return 4 * callTimeoutMs + engineIntervalMs + agentIntervalMs + stopTimeoutMs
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
