// The fleet daemon of a machine: what it is told, and how it is reached.

import type { FleetConfig } from '../fleet/config.ts'
import { ANSWERS_WITHIN_MS, FleetHandle } from '../fleet/fleetd.ts'
import type { ManagerConfig } from '../fleet/manager/manager.ts'
import { queueJob } from '../fleet/manager/processes.ts'
import type { Program } from '../runtime/operation.ts'
import type { Json } from '../runtime/wire.ts'
import type { Answer } from './control.ts'
import type { MachineContext, Platform } from './platform.ts'
import type { Tuning } from './tuning.ts'

/** What fleet is told on this machine; undefined: it runs none. */
function fleetConfig({ spec, tuning, boot }: MachineContext): FleetConfig | undefined {
  if (spec.fleet === undefined) return undefined
  if (tuning.fleet === undefined) throw new Error(`${spec.id} runs fleet, and there are no times for it`)
  const { metadata, engine = true, id = spec.id } = spec.fleet
  const { callTimeoutMs, fleet } = tuning
  return { machine: id, host: spec.id, boot, metadata, publicIp: spec.id, engine, callTimeoutMs, tuning: fleet }
}

/**
 * How long a boot waits for answers. At a quick pace it is less: one app that is broken must not take the whole run. But it is
 * three reboots at least, or a trial that is left little time to settle would give up on apps that are only slow.
 */
export const answersWithinMs = ({ settleMs, bootMs, goodAfterMs, callTimeoutMs }: Tuning): number =>
  Math.min(ANSWERS_WITHIN_MS, Math.max(settleMs / 3, 3 * (bootMs + goodAfterMs + callTimeoutMs)))

/** The answer of a machine without fleet to a request about units. */
export const NO_FLEET: Json = { error: 'this machine runs no fleet' }

/** Has the unit manager take the start of a unit, and does nothing with it. */
export function* tryStart({ fleet }: Pick<MachineContext, 'fleet'>): Program<Answer> {
  if (fleet === undefined) return { says: NO_FLEET }
  const queued = yield* queueJob()
  return { says: queued.kind === 'ok' ? 'starts units' : { error: queued.reason } }
}

export function fleetHandle(
  context: MachineContext,
  platform: Pick<Platform, 'fleet'>,
  reboot: NonNullable<ManagerConfig['reboot']>,
): FleetHandle | undefined {
  const config = fleetConfig(context)
  if (config === undefined) return undefined
  const { openUnits } = context
  if (openUnits === undefined) throw new Error(`${context.spec.id} runs fleet, and has nothing that runs units`)
  return new FleetHandle(config, platform.fleet, (given) => openUnits({ ...given, reboot }))
}
