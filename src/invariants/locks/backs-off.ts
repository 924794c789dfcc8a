import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import type { Tuning } from '../../machine/tuning.ts'
import { both, type Counted, type Invariant, each } from '../invariant.ts'
import { eventsAmong } from '../history/kinds.ts'
import { onlyLooks } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { lateCalls } from '../history/late-calls.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { failedChangesIn, type InVain } from './failed-changes.ts'
import { onSameCases } from './same-cases.ts'

/**
 * Requests are counted over this many initial back-off intervals. Jitter at most halves a wait, so twice as many may fit in.
 */
const WAITS = 10
const AT_MOST = 2 * WAITS

/** So many refusals in a row show whether the waits between them grow. */
const IN_A_ROW = 12

/**
 * Source: coreos/bugs #836 (locksmith #13): without a back-off, the daemon burnt its machine's CPU until etcd was back.
 * Only what a machine asks for itself counts: an operator may be impatient.
 */
export const backsOff: Invariant = {
  id: 'backs-off',
  promise: 'While it does not get the lock, no machine asks for it more often than its back-off lets it.',
  nature: 'safety',
  cases: 'fruitless request',
  judge: (view) => both(refusalsSpaced(view), () => failuresSpaced(view)),
}

const firstWaitMs = ({ lockBackoffMs, lockBackoffMaxMs }: Tuning): number => Math.min(lockBackoffMs, lockBackoffMaxMs)

function refusalsSpaced(view: View): Counted {
  const refusals = eventsAmong(view, 'lock.unread', 'lock.busy').filter(isOwn)
  return onSameCases(neverTooMany(refusals, firstWaitMs(view.tuning), NOT_GOT), () => lessAndLess(view))
}

/** An idle machine tries to give a stray slot back at each look. */
const failuresSpaced = (view: View): Counted =>
  neverTooMany(failedChangesIn(view), Math.min(firstWaitMs(view.tuning), view.tuning.reconcileMs), NOT_DONE)

function neverTooMany(asked: readonly InVain[], waitMs: number, words: Words): Counted {
  const spanMs = WAITS * waitMs
  const recent = new Map<string, InVain[]>()
  return each(asked, (event) => {
    const known = recent.get(event.source) ?? []
    const within = [...known.filter(({ at }) => at > event.at - spanMs), event]
    if (within.length > AT_MOST + 1) return tooMany(within, `within ${spanMs} ms`, words)
    recent.set(event.source, within)
    return undefined
  })
}

function lessAndLess(view: View): Counted {
  const leastMs = waitsMs(view.tuning) / 4 // half of it is left by jitter
  return each(rowsOf(view), (row) => {
    const [first, last] = [row[0], row.at(-1)]
    if (!first || !last || last.at - first.at >= leastMs) return undefined
    return tooMany(row, `within ${last.at - first.at} ms, without waiting longer each time,`, NOT_GOT)
  })
}

/** How long the waits between so many refusals are together. */
function waitsMs({ lockBackoffMs, lockBackoffMaxMs }: Tuning): number {
  const waits = Array.from({ length: IN_A_ROW - 1 }, (_, tries) =>
    Math.min(2 ** tries * lockBackoffMs, lockBackoffMaxMs),
  )
  return waits.reduce((sum, wait) => sum + wait, 0)
}

/** The refusals of one daemon with nothing in between that might have it begin anew. */
function* rowsOf(view: View): Generator<readonly InVain[]> {
  const rows = new Map<string, readonly InVain[]>()
  for (const event of eventsAmong(view, 'lock.busy', ...ITS_OWN_NEWS, ...STEPS)) {
    if (onlyLooks(view, event)) continue
    if (event.kind === 'lock.busy' && (isOwn(event) || toldBy(event) === FLEETLOCK_HOST)) {
      const row = [...(rows.get(event.by) ?? []), event].slice(-IN_A_ROW)
      rows.set(event.by, row)
      if (row.length === IN_A_ROW && (row.every(isOwn) || isAsSent(view, row))) yield row
    } else if (event.source === 'conductor') rows.clear()
    else rows.delete('by' in event ? event.by : toldBy(event))
  }
}

/** A FleetLock server tells of requests as they come, and a fault may have held them up. */
function isAsSent(view: View, row: readonly InVain[]): boolean {
  const [first, last] = [row[0] as InVain, row.at(-1) as InVain]
  return lateCalls(view, last.by, first.at - view.tuning.callTimeoutMs, last.at).length === 0
}

const ITS_OWN_NEWS = [
  ...(['lock.unread', 'lock.attempt', 'lock.granted', 'lock.window-closed'] as const),
  ...(['machine.configured', 'program.crashed'] as const),
]
const STEPS = ['step.applied', 'step.witnessed', 'step.mended', 'operator.answered'] as const

const isOwn = ({ source, by }: InVain): boolean => source.startsWith(`${by}.`)

/** What a machine did so often, and what came of it. */
type Words = readonly [did: string, inVain: string]

const NOT_GOT: Words = ['asked for the lock', 'did not get it once']
const NOT_DONE: Words = ['tried to change the lock', 'each try failed']

function tooMany(asked: readonly InVain[], how: string, [did, inVain]: Words) {
  const [first, last] = [asked[0] as InVain, asked.at(-1) as InVain]
  return {
    says: `${last.by} ${did} ${asked.length} times ${how} from ${clock(first.at)}, and ${inVain}.`,
    at: last.at,
    events: [first.id, last.id],
  }
}
