// What `seatrial up` makes of a cluster's file: its machines, calendar and policies, at times that a person can follow.

import { LEISURELY, QUICK_FLEET, QUICK_UPDATES, REALISTIC, REALISTIC_FLEET } from '../../machine/tuning.ts'
import { REALISTIC_UPDATES, type Tuning } from '../../machine/tuning.ts'
import { hasHours, localTime, spansOf, startOf, zoneOf } from '../../machine/window.ts'
import { count, spell } from '../../reporting/time-words.ts'
import { parseSchedule } from '../../schedule/codec.ts'
import { stepsFor } from '../../schedule/own-policy.ts'
import { pacedFor } from '../../schedule/own-times.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { takenApart } from '../topologies.ts'

export const PACES: Readonly<Record<string, Tuning>> = {
  leisurely: LEISURELY,
  // images of one's own are pulled at their own pace, and machines wait for the apps for a third of this
  quick: { ...QUICK_UPDATES, settleMs: LEISURELY.settleMs, fleet: QUICK_FLEET },
  realistic: { ...REALISTIC_UPDATES, fleet: REALISTIC_FLEET },
}

export interface UpCluster {
  readonly schedule: Schedule
  /** What is ordered before any person orders something. */
  readonly first: readonly Step[]
  /** Of the file, a line each. */
  readonly leftOut: readonly string[]
  /** That some machines will not reboot for now, though they are asked to. Absent: all may. */
  readonly shut?: string | undefined
}

/**
 * @param named a name, or the path of a schedule
 * @throws UsageError
 */
export async function upCluster(named: string, pace: string): Promise<UpCluster> {
  const { cluster, policies, others } = await takenApart(named)
  const { topology, startsAt, apps, limits, tuning: own } = cluster
  const tuning = PACES[pace] as Tuning // the choices are its keys
  const name = `up-${named.replace(/^.*[\\/]/, '').replace(/\.json$/, '')}`
  const written = { seatrial: 'schedule', version: 1, name, seed: 1, topology, tuning, startsAt, apps, steps: [] }
  const schedule = parseSchedule(JSON.stringify(written)) // a cluster of one's own may lack what these times are for
  const { bootMs } = own ? pacedFor(own, REALISTIC) : REALISTIC
  const leftOut = [
    ...(others.length === 0 ? [] : [`${count(others.length, 'step')} of the file: run --world docker plays steps`]),
    ...(bootMs === REALISTIC.bootMs ? [] : [`its boot of ${spell(bootMs)}: the times are those of --pace ${pace}`]),
  ]
  const first = [...stepsFor(limits), ...policies.map((policy): Step => ({ when: { at: 0 }, ...policy }))]
  return { schedule, first, leftOut, shut: shutAtFirst(schedule) }
}

/** The machines' clocks are not those of the person, who would wait for a reboot in vain. */
function shutAtFirst({ topology, startsAt }: Schedule): string | undefined {
  const begins = startOf(startsAt)
  const [first, ...more] = topology.machines.filter(hasHours).flatMap((spec) => {
    const [span] = spansOf(spec, { from: begins, to: begins + 1 })
    return span && span.from > begins ? { id: spec.id, zone: zoneOf(spec), opens: span.from } : []
  })
  if (first === undefined) return undefined
  const { id, zone, opens } = first
  const others = more.length === 0 ? '' : `, and ${more.length} more wait for a window too`
  const clocks = `the cluster's clocks begin at ${localTime(begins, zone)}, and startsAt in its file sets them`
  return `${id} may not reboot before ${localTime(opens, zone)}${others}: ${clocks}`
}
