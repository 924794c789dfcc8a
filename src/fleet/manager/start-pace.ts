// An order takes no time in the model, and a start may fail at once, as at the start limit. An agent that asks again at every
// failure would then stop the clock, and the unit would be said to have crashed. systemd takes a moment for each order.

import { now, type Program, sleep } from '../../runtime/operation.ts'
import type { UnitName } from '../unit.ts'

/** Nobody asks so often for one unit without a pause, but in a loop. */
const MOST_IN_A_ROW = 20

/** Lets time pass for whoever keeps starting one unit. */
export class StartPace {
  readonly #asked = new Map<UnitName, { readonly at: number; readonly inARow: number }>()

  forget(name: UnitName): void {
    this.#asked.delete(name)
  }

  *take(name: UnitName): Program<void> {
    const last = this.#asked.get(name)
    const inARow = last?.at === (yield* now()) ? last.inARow + 1 : 1
    if (inARow > MOST_IN_A_ROW) yield* sleep(1)
    this.#asked.set(name, { at: yield* now(), inARow })
  }
}
