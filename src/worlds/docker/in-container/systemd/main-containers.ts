// Records when the containers run that the main processes of units have started. That one runs and whose it is are learnt apart,
// and in either order.

import type { UnitName } from '../../../../fleet/unit.ts'
import type { MachineId } from '../../../../history/event.ts'
import type { ContainerEvent } from './engine.ts'
import type { Say } from './main-processes.ts'

interface Running {
  readonly container: string
  recorded?: { readonly unit: UnitName; readonly at: number }
}

export class MainContainers {
  readonly #machine: MachineId
  readonly #say: Say
  /** Both by id. A container keeps its unit when it ends: its policy may start it again. */
  readonly #units = new Map<string, UnitName>()
  readonly #running = new Map<string, Running>()

  constructor(machine: MachineId, say: Say) {
    this.#machine = machine
    this.#say = say
  }

  /** @param at Unix time in milliseconds, as all times here */
  startedBy(unit: UnitName, id: string, at: number): void {
    this.#units.set(id, unit)
    this.#up(id, at)
  }

  hearEngine({ action, id, at, attributes }: ContainerEvent): void {
    if (action === 'die') this.#down(id, at)
    if (action === 'destroy') this.#units.delete(id)
    if (action !== 'start') return
    this.#running.set(id, { container: attributes['name'] ?? id })
    this.#up(id, at)
  }

  /** An engine that stops does not tell of each end. */
  engineEnded(at: number): void {
    for (const id of this.#running.keys()) this.#down(id, at)
  }

  #up(id: string, at: number): void {
    const [unit, running] = [this.#units.get(id), this.#running.get(id)]
    if (unit === undefined || !running || running.recorded) return
    running.recorded = { unit, at }
    this.#say(
      { kind: 'unit.container-up', machine: this.#machine, unit, container: running.container, containerId: id },
      at,
    )
  }

  #down(id: string, at: number): void {
    const running = this.#running.get(id)
    this.#running.delete(id)
    if (!running?.recorded) return
    const { container, recorded } = running
    const fact = {
      kind: 'unit.container-down',
      machine: this.#machine,
      unit: recorded.unit,
      container,
      containerId: id,
    } as const
    this.#say(fact, Math.max(at, recorded.at))
  }
}
