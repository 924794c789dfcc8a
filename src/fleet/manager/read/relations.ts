// What a unit says of others: `Requires=`, `After=` and their like.
//
// Source: systemd.unit(5), "[Unit] Section Options"; src/core/load-fragment.c, config_parse_unit_deps.

import type { UnitName } from '../../unit.ts'
import { isOnEveryMachine } from './machine-units.ts'
import type { Settings } from './settings.ts'
import { type Expand, inNames } from './specifiers.ts'
import { unitNamed } from './values.ts'

export type Relation =
  | ('requires' | 'requisite' | 'wants' | 'upholds' | 'bindsTo' | 'partOf' | 'conflicts')
  | ('propagatesStopTo' | 'stopPropagatedFrom')
  | ('before' | 'after' | 'onFailure' | 'onSuccess')
  /** A target comes after the units that it groups, unless either file says otherwise. */
  | 'afterByDefault'

export type Relations = { readonly [Kind in Relation]?: readonly UnitName[] }

/** By their settings; some had other names once. */
const SETTINGS: Readonly<Record<string, Relation>> = {
  ...{
    Requires: 'requires',
    RequiresOverridable: 'requires',
    Requisite: 'requisite',
    RequisiteOverridable: 'requisite',
  },
  ...{ Wants: 'wants', Upholds: 'upholds', BindsTo: 'bindsTo', BindTo: 'bindsTo', PartOf: 'partOf' },
  ...{ PropagatesStopTo: 'propagatesStopTo', StopPropagatedFrom: 'stopPropagatedFrom' },
  ...{ Conflicts: 'conflicts', Before: 'before', After: 'after', OnFailure: 'onFailure', OnSuccess: 'onSuccess' },
}

/** Source: systemd.target(5), "Default Dependencies"; src/core/target.c. */
const GROUPED: readonly Relation[] = ['requires', 'requisite', 'wants', 'bindsTo', 'partOf', 'upholds']

/**
 * Undefined: nothing of what it says has a meaning on a machine, where what every machine has is up before fleet is.
 * @param starts a unit that it is there to start
 */
export function readRelations(
  unit: UnitName,
  settings: Settings,
  expand: Expand,
  starts?: UnitName,
): Relations | undefined {
  const relations: { [Kind in Relation]?: UnitName[] } = starts === undefined ? {} : { before: [starts] }
  let isAlone = starts === undefined
  for (const option of settings.among('Unit', SETTINGS)) {
    const kind = SETTINGS[option.name] as Relation // `among` returns no others
    for (const value of option.value.split(/\s+/)) {
      const name = settings.read({ ...option, value }, (word) => unitNamed(word, unit), inNames(expand))
      if (name === undefined || name === unit || isOnEveryMachine(name)) continue
      ;(relations[kind] ??= []).push(name)
      isAlone = false
    }
  }
  if (isAlone) return undefined
  if (!unit.endsWith('.target') || !hasDefaultDependencies(settings)) return relations
  return { ...relations, afterByDefault: GROUPED.flatMap((kind) => relations[kind] ?? []) }
}

export const hasDefaultDependencies = (settings: Settings): boolean =>
  settings.flag('Unit', 'DefaultDependencies') !== false
