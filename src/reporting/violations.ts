// The events that a judgement points at, with why.

import type { Event } from '../history/event.ts'
import type { InvariantVerdict } from '../invariants/verdict.ts'
import { membersOf } from '../machine/topology.ts'
import type { RunResult } from './result.ts'

/** One thing that went wrong: a broken promise, or an assumption that did not hold. */
export interface ReportedViolation {
  readonly id: string
  /** The promise or the assumption, as a sentence. */
  readonly promise: string
  readonly says: string
  /** When it broke; of what should have happened and did not, since when that has been so. */
  readonly at: number | undefined
  /** Something should have happened from then on, and did not. */
  readonly lasts: boolean
  /** Those that the history has, in its order. */
  readonly events: readonly Event[]
  /** Their places in the history. */
  readonly indexes: readonly number[]
  /** How many more the judgement names, which the history does not have. */
  readonly missing: number
}

/**
 * The promises in the order in which they are told. Of a find the one that it was made small for is first: on the few machines that
 * are left others may break by the way. One or two members lose their quorum in any reboot, so that explains nothing, and is last.
 */
export function foundFirst({ judgement, origin, schedule }: RunResult): readonly InvariantVerdict[] {
  const isFragile = membersOf(schedule.topology).length < 3
  const rank = ({ id, verdict }: InvariantVerdict): number =>
    id === origin?.invariant ? -1 : Number(isFragile && id === 'etcd-quorum' && verdict.kind === 'violated')
  return judgement.invariants.toSorted((one, other) => rank(one) - rank(other))
}

/** The broken promise by which a run is told. */
export function foremost(result: RunResult): Pick<ReportedViolation, 'id' | 'says'> | undefined {
  const [first] = foundFirst(result).flatMap(({ id, verdict }) =>
    verdict.kind === 'violated' ? [{ id, says: verdict.violation.says }] : [],
  )
  return first
}

/** The foremost is the first. */
export function violations(result: RunResult): readonly ReportedViolation[] {
  const { judgement, events } = result
  const places = placesOf(events, new Set(namedIn(judgement)))
  const reported = (
    about: Pick<ReportedViolation, 'id' | 'promise' | 'says' | 'at' | 'lasts'>,
    ids: readonly string[],
  ): ReportedViolation => {
    const indexes = [...new Set(ids.flatMap((each) => places.get(each) ?? []))].sort((a, b) => a - b)
    const named = indexes.flatMap((index) => events[index] ?? [])
    const last = named.at(-1)?.at
    return {
      ...about,
      at: about.lasts ? (last ?? about.at) : (about.at ?? last),
      events: named,
      indexes,
      missing: new Set(ids).size - named.length,
    }
  }
  return [
    ...foundFirst(result).flatMap(({ id, promise, nature, verdict }) => {
      if (verdict.kind !== 'violated') return []
      const { says, at, events: ids } = verdict.violation
      return [reported({ id, promise, says, at, lasts: nature === 'liveness' }, ids)]
    }),
    ...judgement.assumptions.flatMap(({ id, says, broken }) =>
      broken ? [reported({ id, promise: says, says: broken.why, at: undefined, lasts: false }, broken.events)] : [],
    ),
  ]
}

/** The ids of all events that the judgement names. */
const namedIn = ({ invariants, assumptions }: RunResult['judgement']): readonly string[] => [
  ...invariants.flatMap(({ verdict }) => (verdict.kind === 'violated' ? verdict.violation.events : [])),
  ...assumptions.flatMap(({ broken }) => broken?.events ?? []),
]

/** Where these events stand in the history. Mostly none is asked for, and a history is long. */
function placesOf(events: readonly Event[], ids: ReadonlySet<string>): ReadonlyMap<string, number> {
  const places = new Map<string, number>()
  if (ids.size > 0) events.forEach(({ id }, index) => ids.has(id) && places.set(id, index))
  return places
}
