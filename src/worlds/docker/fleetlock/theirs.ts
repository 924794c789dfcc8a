// Somebody else's FleetLock server, as a platform names it. What can be known to be wrong is told before the trial.

import type { FleetLockProgram, RealPrograms } from '../../../machine/platform.ts'
import { mistakeInFleetLock } from '../../../machine/programs.ts'
import { strategyOf, type Topology } from '../../../machine/topology.ts'
import { PlatformUnfit } from '../../platform-unfit.ts'
import { oneLine } from '../engine/errors.ts'
import { clientProxyPort } from '../in-container/config.ts'
import { membersIn } from '../provisioning/machine-options.ts'
import { type TheirProgram, theirProgram } from '../theirs/program.ts'

export interface TheirFleetLock extends TheirProgram {
  readonly slots: number
  /** It does not start before its store serves. */
  readonly needsStore: boolean
}

/** @throws PlatformUnfit when it cannot be started, or would not be asked by all whom it is to keep apart */
export function theirFleetLock(
  named: NonNullable<RealPrograms['fleetlock']>,
  module: string | undefined,
  topology: Topology,
): TheirFleetLock {
  refuseOthers(topology)
  const store = membersIn(topology).map(({ n }) => `http://127.0.0.1:${clientProxyPort(n)}`)
  const given = givenBy(named, store)
  const mistake = mistakeInFleetLock(given)
  if (mistake !== undefined) throw new PlatformUnfit(mistake)
  const { slots = 1, needsStore = false, ...program } = given
  const theirs = theirProgram(program, { what: 'the FleetLock server', module })
  if (needsStore && store.length === 0)
    throw new PlatformUnfit('the FleetLock server needs a store, and no machine runs one')
  if (!Number.isInteger(slots) || slots < 1) throw new PlatformUnfit(`a FleetLock group cannot have ${slots} slots`)
  return { ...theirs, slots, needsStore }
}

function givenBy(named: NonNullable<RealPrograms['fleetlock']>, store: readonly string[]): FleetLockProgram {
  try {
    return named(store)
  } catch (cause) {
    throw new PlatformUnfit(`programs.fleetlock threw: ${oneLine(cause)}`, { cause })
  }
}

/** A group that takes its turns from two locks takes none. */
function refuseOthers({ machines }: Topology): void {
  const asking = machines.filter(({ strategy }) => strategy === 'fleetlock')
  if (asking.length === 0) {
    throw new PlatformUnfit('no machine would ask the FleetLock server: give some the strategy fleetlock, and a group')
  }
  const other = machines.find(
    (spec) => strategyOf(spec) === 'etcd-lock' && asking.some(({ group }) => group === spec.group),
  )
  if (other === undefined) return
  throw new PlatformUnfit(
    `${other.id} takes the lock of group ${other.group} in etcd, of which the FleetLock server knows nothing`,
  )
}
