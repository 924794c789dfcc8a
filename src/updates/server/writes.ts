// What a decision stores: the instance, the track's count of changes, its log, and the catalogue if the group was stopped.

import type { Delete, Put } from '../../store/contract.ts'
import { encodeCatalogue } from '../rollout/catalogue-codec.ts'
import type { Evaluation } from './evaluation.ts'
import { encodeInstance } from './instance-codec.ts'
import type { RolloutDocument } from './rollout-document.ts'
import type { TrackState } from './state.ts'

/** The log keeps as many entries of a track. */
export const ACTIVITIES_MAX = 500

interface Writes {
  readonly puts: readonly (Put | Delete)[]
  readonly rollout: RolloutDocument
  /** What is stored of the instance. */
  readonly document: string
}

export function writesOf(
  { keys, catalogue, rollout }: Pick<TrackState, 'keys' | 'catalogue' | 'rollout'>,
  { instance, activities, catalogue: next }: Evaluation,
): Writes {
  const { track, machine } = instance
  const count = rollout.activities + activities.length
  const after = { changes: rollout.changes + 1, activities: count }
  const document = encodeInstance(instance)
  const puts: (Put | Delete)[] = [
    { kind: 'put', key: keys.instance(track, machine), value: document },
    { kind: 'put', key: keys.rollout(track), value: JSON.stringify(after) },
  ]
  if (next !== catalogue) puts.push({ kind: 'put', key: keys.catalogue, value: encodeCatalogue(next) })
  activities.forEach((entry, i) => {
    puts.push({ kind: 'put', key: keys.activity(track, rollout.activities + i + 1), value: JSON.stringify(entry) })
  })
  if (activities.length > 0 && count > ACTIVITIES_MAX) {
    // What is older was deleted before; a range that began at the first would search through all that ever was.
    const from = Math.max(1, rollout.activities - ACTIVITIES_MAX + 1)
    const rangeEnd = keys.activity(track, count - ACTIVITIES_MAX + 1)
    puts.push({ kind: 'delete', key: keys.activity(track, from), rangeEnd })
  }
  return { puts, rollout: after, document }
}
