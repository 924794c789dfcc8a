// A unit may have systemd take the machine down. It is our program that stops a machine and its fleet, so the targets that would do
// that do nothing here, and their start is taken for the order.

import type { SystemdState } from '../../../../fleet/manager/manager.ts'
import { machineOrdersOf } from '../../../../fleet/manager/read/machine-orders.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import { isUp, type LoadedUnit } from './loaded-unit.ts'

const REBOOT = 'reboot.target'
const TARGETS: readonly UnitName[] = [REBOOT, 'poweroff.target', 'halt.target', 'kexec.target', 'exit.target']

/** By their paths; they hide systemd's own. */
export const IDLE_TARGETS: Readonly<Record<string, string>> = Object.fromEntries(
  TARGETS.map((name) => [
    `/run/systemd/system/${name}`,
    `[Unit]\nDefaultDependencies=no\nAllowIsolate=${name === REBOOT}\n`,
  ]),
)

export class OwnReboots {
  readonly #reboot: (unit: UnitName | undefined) => void
  readonly #lost: (why: string) => void
  /** systemd does not say who gave an order: it is taken for the unit that last came to where its file gives one. */
  #last: UnitName | undefined

  constructor(reboot: (unit: UnitName | undefined) => void, lost: (why: string) => void) {
    this.#reboot = reboot
    this.#lost = lost
  }

  /** To be called when a unit's state has changed. */
  see({ name, file, state }: LoadedUnit, before: SystemdState): void {
    const hasEnded = (isUp(before) && !isUp(state)) || state.active === 'failed' || state.sub === 'auto-restart'
    const orders = machineOrdersOf({ name, options: file.options })
    if (orders.some(({ when }) => (when === 'runs' ? isUp(state) : hasEnded))) this.#last = name
  }

  /** What no trial plays is left to the judge, who reads it in the unit's file. Where it stands in none, the run must not pass. */
  jobEnded(name: UnitName): void {
    if (name === REBOOT) this.#reboot(this.#last)
    else if (TARGETS.includes(name) && this.#last === undefined)
      this.#lost(`a program has started ${name}, which no trial plays`)
  }
}
