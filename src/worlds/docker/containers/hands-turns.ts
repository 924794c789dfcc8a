// Faults that follow each other as they are written. One lasts from when it is in force, and mending takes a while too, so it is
// still there when the next one is asked for. That one waits then. Those that are meant to overlap do not wait.

import type { ContainerFault, InForce } from '../../../containers/contract.ts'
import { withTimeout } from '../engine/time-limits.ts'

/** By so much a fault may be asked for later than it was written: timers are late on a busy host. */
const LATE_MS = 250
/** Beyond the time of a fault, for it to begin and be mended. Whoever began it may have failed, and never mend it. */
const PATIENCE_MS = 60_000

interface Turn {
  readonly fault: ContainerFault
  readonly over: Promise<void>
  dueAt: number
}

export class Turns {
  readonly #turns = new Set<Turn>()

  /** Calls `begin` once nothing is in the way of the fault that should be over by now. */
  async take(fault: ContainerFault, begin: () => Promise<InForce>): Promise<InForce> {
    const askedAt = performance.now()
    const due = [...this.#turns].filter((each) => each.dueAt <= askedAt + LATE_MS && isInTheWay(each.fault, fault))
    const { promise: over, resolve } = Promise.withResolvers<void>()
    const turn: Turn = { fault, over, dueAt: askedAt + fault.forMs }
    this.#turns.add(turn)
    const end = (): void => {
      this.#turns.delete(turn)
      resolve()
    }
    try {
      // what is still in the way afterwards is refused by `begin`
      await Promise.allSettled(due.map((each) => withTimeout(each.fault.forMs + PATIENCE_MS, each.over)))
      const inForce = await begin()
      const mend = (): Promise<string> => {
        turn.dueAt = -Infinity
        return inForce.mend().finally(end)
      }
      return { ...inForce, mend }
    } catch (error) {
      end()
      throw error
    }
  }
}

function isInTheWay(earlier: ContainerFault, later: ContainerFault): boolean {
  const isSame = earlier.service === later.service
  switch (earlier.do) {
    case 'kill':
    case 'restart':
      return isSame || (later.do === 'cut' && later.peer === earlier.service)
    case 'hang':
      return isSame && (later.do === 'kill' || later.do === 'restart' || later.do === 'hang')
    case 'fill-disk':
      return isSame && later.do === 'fill-disk'
    default:
      return false
  }
}
