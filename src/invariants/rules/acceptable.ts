// Which units fleet has no reason to refuse, as the judge reads it: the reference's own checks are on trial. Source: coreos/fleet,
// api/units.go (ValidateName, ValidateOptions).

import type { Unit } from '../../fleet/unit.ts'
import type { WantedState } from '../history/expected.ts'
import { requirementsIn } from './requirements.ts'
import { isNamed, mayBeNamed } from './units.ts'

const LONGEST_NAME = 256

/** Only some types have templates. */
const NAME = /^[\w:.-]+(?:(?:@[\w:.-]*)?\.(?:service|socket|timer|path)|\.(?:mount|automount|device))$/

/** Whether the unit may be asked into that state. Of an unusual name nothing is said. */
export function isAcceptable(unit: Unit, state: WantedState['state'] | undefined): boolean {
  const { name, options } = unit
  if (options.length === 0 || name.length > LONGEST_NAME || !NAME.test(name)) return false
  const isTemplate = /@\.\w+$/.test(name)
  if (isTemplate && state !== 'inactive' && state !== 'destroyed') return false
  return readingsOf(unit).every((each) => goTogether(each, mayBeNamed))
}

/** Whether its options for fleet exclude each other beyond doubt. */
export const isContradictory = (unit: Unit): boolean => readingsOf(unit).every((each) => !goTogether(each, isNamed))

/** fleet compares specifiers as they are written, and another API may put in what they stand for. */
const readingsOf = ({ options, requirements }: Unit) => [requirements, requirementsIn({ name: '', options })]

/** @param isAmong whether globs name a unit */
function goTogether(
  { machineId, peers, conflicts, replaces, global }: Unit['requirements'],
  isAmong: typeof isNamed,
): boolean {
  const [follows, avoids, ousts] = [peers.length > 0, conflicts.length > 0, replaces.length > 0]
  if (machineId !== undefined) return !follows && !avoids && !ousts && !global
  if (global) return !follows && !ousts
  return !(avoids && ousts) && !peers.some((peer) => isAmong(peer, [...conflicts, ...replaces]))
}
