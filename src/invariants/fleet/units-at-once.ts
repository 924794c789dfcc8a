import { PREFIX } from '../../fleet/registry/keys.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { MachineId } from '../../history/event.ts'
import { hasFleet } from '../../machine/topology.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { JudgedRegistry } from '../rules/registry.ts'
import { FleetState } from './fleet-state.ts'
import { registryAsOf } from './registry-history.ts'

/** Looking at a whole fleet costs something, and a long history has many quiet moments. */
const MOST_LOOKS = 8

/**
 * `fleet-settles` looks at the end alone, where a later change may have woken whoever slept through an earlier one. Source:
 * coreos/fleet #1090 (units that stayed dead on a machine that was to run them).
 */
export const unitsAtOnce: Invariant = {
  id: 'units-at-once',
  promise:
    'Undisturbed, units are soon placed, started and stopped as the registry says, and not only when something else happens.',
  nature: 'safety',
  cases: 'quiet moment',
  judge(view) {
    if (!hasFleet(view.topology)) return held(0)
    const waitMs = patienceMs(view)
    const registry = new RegistryAt(view)
    const state = new FleetState(view.topology, registry)
    const off = new Set<MachineId>(view.topology.machines.flatMap(({ id, spare }) => (spare === true ? [id] : [])))
    let looks = 0
    let [since, isSeen] = [0, false]
    for (const event of view.events) {
      if (event.kind === 'phase' && event.phase === 'settle') break // from here on fleet-settles judges
      if (
        !isSeen &&
        event.at - since >= waitMs &&
        !state.hasStartUnderWay &&
        isCalm(view, event.at - waitMs, event.at)
      ) {
        isSeen = true
        registry.at = since
        const why = state.firstPending((machine) => off.has(machine))
        if (why !== undefined) {
          const says = `${why}, and nothing had happened to that end since ${clock(since)}, though nothing disturbed the cluster.`
          return violated({ says, at: event.at, events: [event.id] })
        }
        if (++looks === MOST_LOOKS) break
      }
      if (event.kind === 'machine.on') off.delete(event.machine)
      registry.at = event.at
      if (state.see(event)) [since, isSeen] = [event.at, false]
    }
    return held(looks)
  },
}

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
