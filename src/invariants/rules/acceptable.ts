// Which units fleet has no reason to refuse, as the judge reads it: the reference's own checks are on trial. Source: coreos/fleet,
// api/units.go (ValidateName, ValidateOptions).

import type { Unit } from '../../fleet/unit.ts'
import type { WantedState } from '../history/expected.ts'
import { requirementsIn } from './requirements.ts'
import { mayBeNamed } from './units.ts'

const LONGEST_NAME = 256

/** Only some types have templates. */
const NAME = /^[\w:.-]+(?:(?:@[\w:.-]*)?\.(?:service|socket|timer|path)|\.(?:mount|automount|device))$/

/** Whether the unit may be asked into that state. Of an unusual name nothing is said. */
export function isAcceptable({ name, options, requirements }: Unit, state: WantedState['state'] | undefined): boolean {
  if (options.length === 0 || name.length > LONGEST_NAME || !NAME.test(name)) return false
  const isTemplate = /@\.\w+$/.test(name)
  if (isTemplate && state !== 'inactive' && state !== 'destroyed') return false
  // fleet compares specifiers as they are written, and another API may put in what they stand for
  return goTogether(requirements) && goTogether(requirementsIn({ name: '', options }))
}

/** Whether its options for fleet exclude each other, however specifiers are read. */
export const isContradictory = ({ options, requirements }: Unit): boolean =>
  !goTogether(requirements) && !goTogether(requirementsIn({ name: '', options }))

function goTogether({ machineId, peers, conflicts, replaces, global }: Unit['requirements']): boolean {
  const [follows, avoids, ousts] = [peers.length > 0, conflicts.length > 0, replaces.length > 0]
  if (machineId !== undefined) return !follows && !avoids && !ousts && !global
  if (global) return !follows && !ousts
  return !(avoids && ousts) && !peers.some((peer) => mayBeNamed(peer, [...conflicts, ...replaces]))
}
