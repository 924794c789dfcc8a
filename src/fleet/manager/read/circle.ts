// Finds units that wait for each other.

import type { UnitName } from '../../unit.ts'

/** Each of them waits for the next, and the last for the first. Undefined: no circle is reached from these units. */
export function circleAmong(
  units: Iterable<UnitName>,
  waitsFor: (unit: UnitName) => readonly UnitName[],
): readonly UnitName[] | undefined {
  const path: UnitName[] = []
  const clear = new Set<UnitName>()
  const search = (from: Iterable<UnitName>): readonly UnitName[] | undefined => {
    for (const unit of from) {
      if (clear.has(unit)) continue
      if (path.includes(unit)) return path.slice(path.indexOf(unit))
      path.push(unit)
      const circle = search(waitsFor(unit))
      if (circle) return circle
      path.pop()
      clear.add(unit)
    }
    return undefined
  }
  return search(units)
}
