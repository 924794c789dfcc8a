// What a verdict on a cluster or on units of one's own does not say: what they allow by design, and what no run will try. It is said
// before the hunt begins, and stands in its reports too, since whoever reads those sees no log.

import type { DrawnUnit } from '../../actions/units-arbitrary.ts'
import { printableLine } from '../../reporting/printable.ts'
import { unitsOfFolder } from '../../schedule/with-units.ts'
import { misspeltApps } from '../doubts.ts'
import { UsageError } from '../exit.ts'
import { notice } from '../notice.ts'
import { beyondARun, neverOpen, type OwnCluster, remarksOn } from '../topologies.ts'

/**
 * @param named the files of `--units`, which take the place of the cluster's
 * @throws UsageError where none of those runs
 */
export async function toldCaveats(
  own: OwnCluster | undefined,
  named: readonly DrawnUnit[] | undefined,
  without: readonly string[] = [],
): Promise<readonly string[]> {
  // what fleet passes over in those of --units was said when they were read
  const ofCluster = own ? remarksOn(named ? { ...own, unitFiles: [] } : own) : []
  const remarks = [...ofCluster, ...misspeltApps(own?.apps, named ?? [])]
  for (const remark of remarks) notice('mind', remark)
  const untried = [...(own ? [...neverOpen(own), ...beyondARun(own)] : []), ...(await idleAmong(own, named))]
  if ((named ?? own?.unitFiles) && without.includes('start-unit'))
    untried.push('your units, which nothing starts without start-unit')
  for (const why of untried) notice('untried', why)
  return [...remarks, ...untried.map((why) => `not tried: ${why}`)]
}

async function idleAmong(
  own: OwnCluster | undefined,
  named: readonly DrawnUnit[] | undefined,
): Promise<readonly string[]> {
  const cluster = named ? { ...own, ...unitsOfFolder(named) } : own
  const idle = cluster?.unitFiles && (await import('./calm-trial.ts')).notRunning(cluster)
  if (idle === undefined) return []
  const why = `without any fault, ${printableLine(idle.why)}`
  if (named && idle.isAll) throw new UsageError(`--units: ${why}`)
  return [why]
}
