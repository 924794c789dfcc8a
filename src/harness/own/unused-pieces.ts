// Some pieces of a platform run on some clusters only. Where one's own are all of those that do not, whatever holds is the reference's.

import type { Platform } from '../../machine/platform.ts'
import { reference } from '../../machine/reference.ts'
import { hasFleet, hasFleetLock, hasUpdates, type Topology } from '../../machine/topology.ts'
import { fieldOf } from '../../runtime/shapes.ts'
import type { ScheduleOptions } from '../../schedule/arbitrary.ts'
import { NO_FLEET } from './pieces.ts'

/** The cluster of a schedule or of a hunt, or else what a hunt's clusters are drawn with. */
export type Clusters = Pick<ScheduleOptions, 'topology' | 'updates' | 'fleet'>

interface Need {
  readonly isMetBy: (topology: Topology) => boolean
  /** With this option at `never`, no drawn cluster meets it. */
  readonly option?: 'updates' | 'fleet'
  readonly lack: string
}

const UPDATES: Need = { isMetBy: hasUpdates, option: 'updates', lack: 'no machine has a channel' }
const FLEET: Need = { isMetBy: hasFleet, option: 'fleet', lack: 'no machine runs units' }
const FLEETLOCK: Need = { isMetBy: hasFleetLock, lack: 'no machine has the strategy fleetlock' }

/** All other pieces and programs run on every cluster. */
const NEEDS: Readonly<Record<string, Need>> = {
  chooseSlot: UPDATES,
  updateEngine: UPDATES,
  openUpdates: UPDATES,
  'programs.updates': UPDATES,
  fleet: FLEET,
  answerFleetLock: FLEETLOCK,
  'programs.fleetlock': FLEETLOCK,
}

/** A warning, where the platform has pieces of its own and none of them runs on any of the clusters. */
export function unusedPieces(platform: Platform, clusters: readonly Clusters[]): readonly string[] {
  const own = ownPieces(platform)
  const lacks = own.flatMap((piece) => {
    const need = NEEDS[piece]
    return need === undefined || clusters.some((each) => meets(each, need)) ? [] : need.lack
  })
  if (own.length === 0 || lacks.length < own.length) return []
  const why = [...new Set(lacks)].join(', and ')
  return [`nothing of "${platform.name}" runs here (${own.join(', ')}), only the reference: ${why}`]
}

function meets(clusters: Clusters, { isMetBy, option }: Need): boolean {
  if (clusters.topology) return isMetBy(clusters.topology)
  return option === undefined || clusters[option] !== 'never'
}

function ownPieces(platform: Platform): readonly string[] {
  const { fleet, programs = {} } = platform
  return [
    ...replaced(platform, reference),
    ...(fleet !== NO_FLEET && replaced(fleet, reference.fleet).length > 0 ? ['fleet'] : []),
    ...Object.entries(programs).flatMap(([name, program]) => (program === undefined ? [] : `programs.${name}`)),
  ]
}

const replaced = (own: object, ours: object): readonly string[] =>
  Object.entries(ours).flatMap(([name, piece]) => {
    const other = fieldOf(own, name)
    return typeof other === 'function' && other !== piece ? name : []
  })
