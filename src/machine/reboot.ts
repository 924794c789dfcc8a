// A reboot that the machine decides on itself. It is said in the history first, then the firmware takes over.

import type { MachineFact } from '../history/event.ts'
import { Call, type Program, record } from '../runtime/operation.ts'
import { FIRMWARE_PORT, type Firmware } from './firmware.ts'
import type { MachineContext } from './platform.ts'
import { strategyOf } from './topology.ts'

/** In place of a strategy: an operator at the machine asked for the reboot, under the lock (`locksmithctl reboot`). */
export const BY_OPERATOR = 'locksmithctl'

/** In place of a strategy: a unit had systemd reboot the machine, past the lock. */
export const BY_UNIT = 'unit'

/** Whether a reboot is the lock daemon's, which has to keep windows and turns. */
export const isByItself = ({ strategy }: { readonly strategy: string }): boolean =>
  strategy !== BY_OPERATOR && strategy !== BY_UNIT

/** The answer of a machine that takes a request to reboot. */
export const WILL_REBOOT = 'will reboot'

/**
 * Reboots this machine now: its units are stopped first, as at any shutdown, and its fleet leaves the cluster.
 * @param revision of the semaphore in which the machine saw itself as a holder; null where the strategy asks for none
 */
export function* reboot(
  { spec, init }: MachineContext,
  revision: number | null,
  strategy: string = strategyOf(spec),
): Program<void> {
  const { id: machine, group } = spec
  yield* record<MachineFact>({ kind: 'reboot.started', machine, group, strategy, revision })
  if (init) return yield* init.takeDown('reboot')
  yield* new Call<void>(FIRMWARE_PORT, 'reboot' satisfies Firmware)
}

/** Begins the reboot that a unit has ordered, unless the machine is going down already. It returns at once. */
export function* rebootForUnit({ spec, init }: MachineContext, unit: string | undefined): Program<void> {
  if (!init || init.goingDown) return
  init.decide('reboot')
  const { id: machine, group } = spec
  const by = { strategy: BY_UNIT, revision: null, ...(unit !== undefined && { orderedBy: unit }) }
  yield* record<MachineFact>({ kind: 'reboot.started', machine, group, ...by })
  yield* init.order('reboot')
}

/** Begins the boot anew, as a watchdog does. Nothing comes after. */
export const reset = (): Call<never> => new Call(FIRMWARE_PORT, 'reset' satisfies Firmware)

/** Switches the machine off for good. */
export const halt = (): Call<never> => new Call(FIRMWARE_PORT, 'halt' satisfies Firmware)
