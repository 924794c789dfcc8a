// The flags of a command in the simulation, where a word may be a variable whose value is not known.

import { isVariable } from '../../../fleet/manager/read/wrappers.ts'
import { type FlagChecks, type FlagSet, type ParsedFlags, parseFlags } from '../../docker-flags.ts'
import { isUnknown } from '../programs/unknown.ts'
import { expectedOf } from './flag-values.ts'

const CHECKS: FlagChecks = {
  expected: (name, value) => (isUnknown(value) ? undefined : expectedOf(name, value)),
  // before other words a variable does, unless it is called as one that has an image or a container
  standsForOptions: (word, after) =>
    isVariable(word) && after.length > 0 && !/IMAGE|IMG|NAME|CONTAINER\}?$/i.test(word),
}

/** @throws FlagsInvalid */
export const checkedFlags = (args: readonly string[], flags: FlagSet): ParsedFlags => parseFlags(args, flags, CHECKS)
