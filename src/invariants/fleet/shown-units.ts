// What each machine shows of its units. Two machines may have one id, as clones of one disk have it: what counts under that id is what
// the one shows that is registered. A fold, a part of fleet-state.ts.

import type { EventOf, MachineId } from '../../history/event.ts'

type Shown = EventOf<'unit.state'>

export class ShownUnits {
  /** Whether another machine is registered under this id. */
  readonly #isOfAnother: (id: MachineId, host: MachineId) => boolean
  readonly #byHost = new Map<MachineId, Map<string, Shown>>()
  readonly #byId = new Map<MachineId, ReadonlyMap<string, Shown>>()

  constructor(isOfAnother: (id: MachineId, host: MachineId) => boolean) {
    this.#isOfAnother = isOfAnother
  }

  /** By the id of the machine. */
  get all(): ReadonlyMap<MachineId, ReadonlyMap<string, Shown>> {
    return this.#byId
  }

  see(event: Shown, host: MachineId): void {
    const here = this.#byHost.getOrInsertComputed(host, () => new Map())
    if (event.load === 'not-found') here.delete(event.unit)
    else here.set(event.unit, event)
    if (!this.#isOfAnother(event.machine, host)) this.#byId.set(event.machine, here)
  }

  /** The machine is registered under this id from now on. */
  registered(id: MachineId, host: MachineId): void {
    const here = this.#byHost.get(host)
    if (here === undefined) this.#byId.delete(id)
    else this.#byId.set(id, here)
  }

  /** The machine begins anew. False: that changes nothing. */
  forget(id: MachineId, host: MachineId): boolean {
    this.#byHost.delete(host)
    return !this.#isOfAnother(id, host) && this.#byId.delete(id)
  }
}

/** A service that waits for its automatic restart is not: it may loop for ever. */
export const isStarting = (state: Shown | undefined): boolean =>
  state?.active === 'activating' && state.sub !== 'auto-restart'

export const isAtRest = ({ active }: Shown): boolean => active === 'inactive' || active === 'failed'

export const isStartingOrStopping = (state: Shown): boolean => state.active === 'deactivating' || isStarting(state)

/** systemd does not start a unit whose file it cannot use, nor one that needs it. */
export const isUnusable = (state: EventOf<'unit.state'> | undefined): boolean =>
  state?.load === 'bad-setting' || state?.load === 'error'
