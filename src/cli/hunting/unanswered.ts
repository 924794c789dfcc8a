// What a hunt was asked, and has not looked at.

import { BATCH } from '../../harness/draws.ts'
import type { HuntTally } from '../../harness/hunt-tally.ts'
import { rebootInWindow } from '../../invariants/locks/reboot-in-window.ts'
import type { HuntEnd } from '../../reporting/result.ts'
import { count } from '../../reporting/time-words.ts'
import { neverOpen, shutOut } from '../topologies.ts'
import type { HuntJob } from './thread.ts'

/** Why runs that held are no answer. Undefined: they are. */
export function unanswered(job: HuntJob, { covered, judged }: HuntTally): string | undefined {
  const { every, topology } = job
  if (every !== undefined && (covered?.steps ?? 0) < every) {
    return `the hunt ended before it had tried every schedule of up to ${count(every, 'step')}`
  }
  if (topology === undefined || (judged[rebootInWindow.id] ?? 0) > 0) return undefined
  const own = { ...job, topology }
  const rebooting = topology.machines.filter(({ strategy }) => strategy !== 'off')
  const shut = shutOut(own)
  const [who] = neverOpen(own)
  return who !== undefined && rebooting.every((spec) => shut.includes(spec)) ? `no window opens: ${who}` : undefined
}

/** How many schedules it was to look at, where its time was up before that. */
export function cutShortOf({ maxRuns, shard }: HuntJob, ended: HuntEnd, { runs }: HuntTally): number | undefined {
  if (ended !== 'time' || maxRuns === undefined) return undefined
  const { index, of } = shard ?? { index: 1, of: 1 }
  const rounds = Math.floor(maxRuns / (of * BATCH))
  const last = maxRuns - (rounds * of + index - 1) * BATCH
  const asked = rounds * BATCH + Math.max(0, Math.min(BATCH, last))
  return runs < asked ? asked : undefined
}
