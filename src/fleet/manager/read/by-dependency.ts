// What is said of a unit with `RefuseManualStart=` or `RefuseManualStop=`, in both worlds.

import type { UnitName } from '../../unit.ts'

/** By this systemd's refusal is known. */
export const BY_DEPENDENCY = 'may be requested by dependency only'

export const refusedByFile = (unit: UnitName): string =>
  `Operation refused, unit ${unit} ${BY_DEPENDENCY} (it is configured to refuse manual start/stop).`

/** To ask again would not help, so the unit has had its turn, and has failed. */
export const START_REFUSED = 'it was refused: with RefuseManualStart= only another unit can have it started'
