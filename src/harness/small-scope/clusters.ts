// The clusters on which every short schedule is tried: somebody's own, or small ones of two and of three machines.

import { ownUnits } from '../../actions/unit-pool.ts'
import type { Setting } from '../../machine/setting.ts'
import { hasUpdates, type MachineSpec, type Topology } from '../../machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../../machine/tuning.ts'
import { cluster, type DrawnFleet, type DrawnUpdates } from '../../schedule/arbitrary.ts'
import { withFleetTimes, withFleetTimesIfNeeded } from '../../schedule/fleet-arbitrary.ts'
import { atWork, type AtWorkOptions, bare, whenWindowsOpen } from '../at-work.ts'
import { EverySchedule } from './every-schedule.ts'

/** Every schedule of up to so many steps on the cluster that is given, with its units up and with none; or else on small ones. */
export function everyOne(options: AtWorkOptions, mostSteps: number): EverySchedule {
  const { topology, tuning, startsAt, apps, without, updates = 'sometimes', fleet = 'sometimes' } = options
  const own = topology && {
    ...timed(topology, tuning),
    ...(startsAt !== undefined && { startsAt }),
    ...(apps && { apps }),
  }
  const openings = own
    ? [atWork(own, options) ?? [], bare(own, options)].flat().flatMap(whenWindowsOpen)
    : smallClusters(updates, fleet).map((setting) => bare(setting, options))
  return new EverySchedule(openings, options.units ?? FEW_UNITS, mostSteps, without)
}

/** A cluster that is known by its name has no times of its own. */
function timed(topology: Topology, tuning = hasUpdates(topology) ? QUICK_UPDATES : QUICK): Setting {
  return withFleetTimesIfNeeded({ topology, tuning })
}

const [pair, trio, quorum] = [
  cluster({ members: 1, workers: 1 }),
  cluster({ members: 1, workers: 2 }),
  cluster({ both: 3 }),
]

const workers = ({ machines }: Topology, having: Partial<MachineSpec>): Topology => ({
  machines: machines.map((machine) => (machine.roles.includes('worker') ? { ...machine, ...having } : machine)),
})

/** The channel to which releases are published. */
const updating = (topology: Topology): Setting => ({
  topology: workers(topology, { channel: 'alpha' }),
  tuning: QUICK_UPDATES,
})

const running = (topology: Topology): Setting =>
  withFleetTimes({ topology: workers(topology, { fleet: { metadata: { zone: 'a' } } }), tuning: QUICK })

/** Locks alone, updates, and units, as far as they are asked for. */
function smallClusters(updates: DrawnUpdates, fleet: DrawnFleet): readonly Setting[] {
  const plain = [pair, trio, quorum].map((topology) => ({ topology, tuning: QUICK }))
  return [
    ...(updates === 'always' || fleet === 'always' ? [] : plain),
    ...(updates === 'never' ? [] : [pair, trio].map(updating)),
    ...(fleet === 'never' ? [] : [pair, trio].map(running)),
  ]
}

/** Two, of which the one does not go where the other is. */
const FEW_UNITS = ownUnits([
  { name: 'a.service', text: '[Service]\nExecStart=/usr/bin/app\n' },
  { name: 'b.service', text: '[Service]\nExecStart=/usr/bin/app\n\n[X-Fleet]\nConflicts=a.service\n' },
])
