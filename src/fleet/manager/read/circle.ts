// Finds units that wait for each other.

import type { UnitName } from '../../unit.ts'

/** Each of them waits for the next, and the last for the first. Undefined: no circle is reached from these units. */
export function circleAmong(
  units: Iterable<UnitName>,
  waitsFor: (unit: UnitName) => readonly UnitName[],
): readonly UnitName[] | undefined {
  // no recursion: a schedule may have thousands of units, each after the next
  const path: { readonly unit: UnitName; readonly others: Iterator<UnitName, undefined> }[] = []
  const onPath = new Map<UnitName, number>()
  const clear = new Set<UnitName>()
  const first = Iterator.from(units)
  for (;;) {
    const last = path.at(-1)
    const { value: unit } = (last?.others ?? first).next()
    if (unit === undefined) {
      if (last === undefined) return undefined
      path.pop()
      clear.add(last.unit)
    } else if (!clear.has(unit)) {
      if (onPath.has(unit)) return path.slice(onPath.get(unit)).map((each) => each.unit)
      onPath.set(unit, path.length)
      path.push({ unit, others: waitsFor(unit).values() })
    }
  }
}
