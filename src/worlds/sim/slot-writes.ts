// When an idle machine reports steady to the FleetLock server again. The server keeps all that it knows in the store, since each of its
// answers is a function of the request. So a report that would find nothing new there is skipped, unless it may be held up until there is.

import { ROOT } from '../../locksmith/semaphore.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import type { VirtualTimers } from '../../runtime/virtual.ts'
import type { WatchEvent } from '../../store/contract.ts'
import type { Node } from './network.ts'

const SERVER: Node = `os:${FLEETLOCK_HOST}`

export class SlotWrites {
  readonly #timers: VirtualTimers
  /** When a machine may last have got a slot: the server wrote, or somebody changed locksmith's own documents. */
  #lastAt = -Infinity

  constructor(timers: VirtualTimers) {
    this.#timers = timers
  }

  see(events: readonly WatchEvent[], by: Node | undefined): void {
    const isOfSlots = by === SERVER || events.some((event) => keyOf(event).startsWith(ROOT))
    if (isOfSlots) this.#lastAt = this.#timers.now()
  }

  /**
   * @param madeAt when the last report was made that the server confirmed
   * @param isAtRisk whether a fault takes the machine's requests now
   */
  nextReport(madeAt: number, everyMs: number, isAtRisk: () => boolean): () => number {
    let dueAt = this.#timers.now() + everyMs
    return () => {
      while (dueAt <= this.#timers.now() && this.#lastAt < madeAt && !isAtRisk()) dueAt += everyMs
      return dueAt
    }
  }
}

const keyOf = (event: WatchEvent): string => (event.kind === 'put' ? event.kv.key : event.key)
