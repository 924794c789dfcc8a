// `ConditionPathExists=` and its like: a unit whose conditions are not met is left as it is, and that is no failure. With
// `AssertPathExists=` it is left too, and its start has failed.
//
// Source: systemd.unit(5), "Conditions and Asserts". What asks about the machine's name or about files that somebody knows is looked at; of
// all else (other files, the kernel, the memory) nobody here knows more than that the machine is one for which the unit was written.

import { matchesGlob } from '../../x-fleet/glob.ts'
import { kindAt, type PathKind } from '../machine-files.ts'
import type { MachineFiles } from '../manager.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'
import { pathOf } from './values.ts'

export interface Condition {
  /** Its name without `Condition` or `Assert`. */
  readonly kind: string
  readonly value: string
  /** `!`: it must not be so. */
  readonly negated: boolean
  /** `|`: of those that have this one has to hold. */
  readonly isOneOf: boolean
}

/** Undefined: only the real machine can tell. */
type Test = (value: string, files: MachineFiles) => boolean | undefined

const isOf =
  (...kinds: readonly PathKind[]): Test =>
  (path, files) => {
    const kind = kindAt(path, files)
    return kind && kinds.includes(kind)
  }

const unlessMissing: Test = (path, files) => (kindAt(path, files) === 'missing' ? false : undefined)

const ABOUT_PATHS: Readonly<Record<string, Test>> = {
  ...{ PathExists: isOf('file', 'folder'), PathIsDirectory: isOf('folder'), DirectoryNotEmpty: isOf('folder') },
  ...{ FileNotEmpty: isOf('file'), FileIsExecutable: isOf() },
  PathExistsGlob: (glob, files) => Object.keys(files).some((path) => fits(path, glob)) || undefined,
  ...{ PathIsSymbolicLink: unlessMissing, PathIsMountPoint: unlessMissing, PathIsEncrypted: unlessMissing },
  ...{ PathIsReadWrite: unlessMissing, NeedsUpdate: () => undefined },
}

/** The user and the group are those of systemd itself. */
const TESTS: Readonly<Record<string, Test>> = {
  ...ABOUT_PATHS,
  Host: (name, files) =>
    name.replaceAll('-', '') === files['/etc/machine-id']?.trim() ||
    fits((files['/etc/hostname'] ?? '').trim().toLowerCase(), name.toLowerCase()),
  User: (name) => /^(?:root|0|@system)$/.test(name),
  Group: (name) => /^(?:root|0)$/.test(name),
}

const NOT_KNOWN =
  `Architecture Firmware Virtualization KernelCommandLine KernelVersion Credential Environment Security Capability ACPower
  FirstBoot ControlGroupController Memory CPUs CPUFeature OSRelease MemoryPressure CPUPressure IOPressure`.split(/\s+/)

const namesWith = (prefix: string): Readonly<Record<string, true>> =>
  Object.fromEntries([...Object.keys(TESTS), ...NOT_KNOWN].map((kind) => [prefix + kind, true]))

const NAMES = { Condition: namesWith('Condition'), Assert: namesWith('Assert') }

export const readConditions = (settings: Settings, expand: Expand, prefix: keyof typeof NAMES): readonly Condition[] =>
  settings.all('Unit', NAMES[prefix], conditionOf, expand)

function conditionOf(text: string, name: string): Condition | undefined {
  const kind = name.replace(/^(?:Condition|Assert)/, '')
  const isPath = Object.hasOwn(ABOUT_PATHS, kind)
  const [, oneOf, negated, rest = ''] = (isPath ? /^(\|?)(!?)(.*)$/ : /^(\|?)\s*(!?)\s*(.*)$/).exec(text) ?? []
  const value = isPath ? pathOf(rest) : rest
  return value === undefined ? undefined : { kind, value, negated: negated === '!', isOneOf: oneOf === '|' }
}

export function areMet(conditions: readonly Condition[], files: MachineFiles): boolean {
  const holds = ({ kind, value, negated }: Condition): boolean => (TESTS[kind]?.(value, files) ?? !negated) !== negated
  const some = conditions.filter(({ isOneOf }) => isOneOf)
  return conditions.every((each) => each.isOneOf || holds(each)) && (some.length === 0 || some.some(holds))
}

/** fnmatch(3), which negates a class with `!` too. */
const fits = (text: string, glob: string): boolean => matchesGlob(glob.replaceAll('[!', '[^'), text)
