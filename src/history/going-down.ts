// A shutdown takes its time, and a boot that was told to reboot early may be marked good meanwhile. Its machine is no more back for that.

import type { Event, MachineId } from './event.ts'

export class GoingDown {
  /** Of the machines that tell when a boot begins: whether a reboot has begun since. */
  readonly #machines = new Map<MachineId, boolean>()

  see(event: Event): void {
    if (event.kind === 'boot.started') this.#machines.set(event.machine, false)
    else if (event.kind === 'reboot.started' && this.#machines.has(event.machine))
      this.#machines.set(event.machine, true)
  }

  has(machine: MachineId): boolean {
    return this.#machines.get(machine) === true
  }
}
