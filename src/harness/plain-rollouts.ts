// The first question about a policy is whether it is safe when nothing goes wrong: all units are up, and every machine has to reboot.
// Drawn schedules seldom ask it, since they start a few units and disturb them at once.

import { reboots } from '../actions/ask-reboot.ts'
import type { Topology } from '../machine/topology.ts'
import { ownSettings } from '../schedule/arbitrary.ts'
import { withFleetTimesIfNeeded } from '../schedule/fleet-arbitrary.ts'
import type { Operation, Schedule } from '../schedule/schedule.ts'
import { atWork, type AtWorkOptions, bare, followedBy, whenWindowsOpen } from './at-work.ts'
import { firstReleaseToAll } from './release-to-all.ts'

/** None where clusters are drawn, or where somebody has asked for few steps. */
export function plainRollouts(options: AtWorkOptions): readonly Schedule[] {
  const { topology, maxSteps, without = [] } = options
  const [setting] = topology && maxSteps === undefined ? ownSettings(topology, options).map(withFleetTimesIfNeeded) : []
  if (setting === undefined) return []
  const ways = waysToReboot(setting.topology).filter(
    (operations) => operations.length > 0 && operations.every((operation) => !without.includes(operation.do)),
  )
  const openings = whenWindowsOpen(atWork(setting, options) ?? bare(setting, options))
  return ways.flatMap((operations) =>
    openings.map(({ schedule, readyAt }) => followedBy(schedule, readyAt, operations)),
  )
}

/** All at once is the worst that a release may come to, and so it is first. */
const waysToReboot = (topology: Topology): readonly (readonly Operation[])[] => [
  reboots(topology).map((machine) => ({ do: 'ask-reboot', machine })),
  firstReleaseToAll(topology),
]
