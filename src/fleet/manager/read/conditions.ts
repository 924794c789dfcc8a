// `ConditionPathExists=` and its like: a unit whose conditions are not met is left as it is, and that is no failure. With
// `AssertPathExists=` it is left too, and its start has failed.
//
// Source: systemd.unit(5), "Conditions and Asserts". What asks about files that somebody knows is looked at; of all else (other
// files, the kernel, the memory) nobody here knows more than that the machine is one for which the unit was written.

import { isThere } from '../machine-files.ts'
import type { MachineFiles } from '../manager.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

export interface Condition {
  readonly path: string
  /** `!`: it must not be there. */
  readonly negated: boolean
  /** `|`: of those that have this one has to hold. */
  readonly isOneOf: boolean
}

const ABOUT_FILES = ['PathExists', 'PathIsDirectory', 'DirectoryNotEmpty', 'FileNotEmpty', 'FileIsExecutable']

const namesWith = (prefix: string): Readonly<Record<string, true>> =>
  Object.fromEntries(ABOUT_FILES.map((name) => [prefix + name, true]))

const NAMES = { Condition: namesWith('Condition'), Assert: namesWith('Assert') }

const NONE: readonly Condition[] = []

export function readConditions(settings: Settings, expand: Expand, kind: keyof typeof NAMES): readonly Condition[] {
  const options = settings.among('Unit', NAMES[kind])
  if (options.length === 0) return NONE
  let conditions: Condition[] = []
  for (const { value } of options) {
    if (value.trim() === '') conditions = []
    const [, oneOf, negated, path] = /^(\|?)\s*(!?)\s*(\/.*)$/.exec(expand(value) ?? '') ?? []
    if (path !== undefined) conditions.push({ path, negated: negated === '!', isOneOf: oneOf === '|' })
  }
  return conditions
}

export function areMet(conditions: readonly Condition[], files: MachineFiles): boolean {
  const holds = ({ path, negated }: Condition): boolean => (isThere(path, files) ?? !negated) !== negated
  const some = conditions.filter(({ isOneOf }) => isOneOf)
  return conditions.every((each) => each.isOneOf || holds(each)) && (some.length === 0 || some.some(holds))
}
