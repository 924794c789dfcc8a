// Which machines had a unit loaded, and when. The registry names no machine for a global unit: only this tells where it is missed.

import type { MachineId } from '../history/event.ts'
import type { Stay } from './unit-silences.ts'

type Open = Stay & { to?: number }

/** Of one unit. A reboot ends no stay, unless the machine never shows the unit again. */
export class Homes {
  readonly #stays: Open[] = []
  readonly #latest = new Map<MachineId, Open>()
  /** The machines whose latest stay has ended only since they went off. */
  readonly #off = new Set<MachineId>()

  get stays(): readonly Stay[] {
    return this.#stays
  }

  /** The machines that have it when the history ends. */
  get atEnd(): ReadonlySet<MachineId> {
    return new Set(this.#stays.flatMap(({ machine, to }) => (to === undefined ? [machine] : [])))
  }

  loaded(machine: MachineId, at: number): void {
    const latest = this.#latest.get(machine)
    if (this.#off.delete(machine)) delete latest?.to
    if (latest !== undefined && latest.to === undefined) return
    const stay = { machine, from: at }
    this.#stays.push(stay)
    this.#latest.set(machine, stay)
  }

  unloaded(machine: MachineId, at: number): void {
    const latest = this.#latest.get(machine)
    if (latest) latest.to ??= at
    this.#off.delete(machine)
  }

  off(machine: MachineId, at: number): void {
    const latest = this.#latest.get(machine)
    if (latest === undefined || latest.to !== undefined) return
    latest.to = at
    this.#off.add(machine)
  }
}
