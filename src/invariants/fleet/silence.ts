// What machines say in the registry of units that have a way to answer, and do not.

import { decodeUnitState } from '../../fleet/registry/codecs.ts'
import { ifReadable } from '../../fleet/registry/fields.ts'
import { STATES } from '../../fleet/registry/keys.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { EventOf } from '../../history/event.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { View, Write } from '../history/view.ts'
import type { OfUnit } from './by-subject.ts'

const stateIn = ({ key, value }: EventOf<'store.put'>, { unit, machine }: OfUnit) =>
  ifReadable(() => decodeUnitState(key, unit, machine, value))

/** Whether a machine says by this write of a unit's state that the unit does not answer. */
export const saysSilent = (put: EventOf<'store.put'>, place: OfUnit): boolean => stateIn(put, place)?.silent === true

/**
 * A machine has said so of the unit, and none has taken that back. A container is silent while its image is pulled: only once it runs is it
 * known that it has nothing to answer with.
 */
export const isSilent = (view: View, unit: string): boolean => silentUnits(view).has(unit)

const silentUnits = memoised((view): ReadonlySet<string> => {
  const [silent, cleared] = [new Set<string>(), new Set<string>()]
  const said = eventsOf(view, 'store.put').filter(
    ({ key, value }) => key.startsWith(STATES) && value.includes('"silent"'),
  )
  const keys = new Set(said.map(({ key }) => key))
  const writes =
    keys.size === 0 ? [] : eventsAmong(view, 'store.put', 'store.deleted').filter(({ key }) => keys.has(key))
  for (const [key, its] of Map.groupBy(writes, (write) => write.key)) {
    const place = parseKey(key)
    if (place?.kind !== 'state') continue
    const first = its.findIndex((write) => write.kind === 'store.put' && saysSilent(write, place))
    if (first === -1) continue
    silent.add(place.unit)
    if (its.some((write, index) => index > first && runsOn(view, place, write, its[index + 1]))) cleared.add(place.unit)
  }
  return new Set([...silent].filter((unit) => !cleared.has(unit)))
})

/** Whether the write says that the unit runs and is not silent, and stands for a while or to the end: one that just ends is not silent either. */
function runsOn({ tuning }: View, place: OfUnit, write: Write, next: Write | undefined): boolean {
  if (write.kind !== 'store.put' || (next?.at ?? Infinity) - write.at < tuning.callTimeoutMs) return false
  const state = stateIn(write, place)
  return state?.active === 'active' && state.silent !== true && state.early !== true
}
