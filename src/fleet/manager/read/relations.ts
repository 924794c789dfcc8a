// What a unit says of others: `Requires=`, `After=` and their like.
//
// Source: systemd.unit(5), "[Unit] Section Options"; src/core/load-fragment.c, config_parse_unit_deps.

import { nameInfo } from '../../unit-file/names.ts'
import type { UnitName } from '../../unit.ts'
import { isOnEveryMachine } from './machine-units.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

export type Relation =
  | ('requires' | 'requisite' | 'wants' | 'upholds' | 'bindsTo' | 'partOf' | 'conflicts')
  | ('propagatesStopTo' | 'stopPropagatedFrom')
  | ('before' | 'after' | 'onFailure' | 'onSuccess')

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

const NAME = /^[0-9a-zA-Z:\-_.\\@]+\.(?:service|socket|target|device|mount|automount|swap|timer|path|slice|scope)$/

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
  for (const { name: setting, value } of settings.among('Unit', SETTINGS)) {
    const kind = SETTINGS[setting] as Relation // `among` returns no others
    for (const word of value.replaceAll('\\\n', ' ').split(/\s+/)) {
      const name = instanceOf(unit, expand(word) ?? '')
      if (!NAME.test(name) || name === unit || isOnEveryMachine(name)) continue
      ;(relations[kind] ??= []).push(name)
      isAlone = false
    }
  }
  return isAlone ? undefined : relations
}

/** A template that is named stands for its instance of the same name. */
function instanceOf(unit: UnitName, name: string): UnitName {
  if (!name.includes('@.')) return name
  const { instance = '', prefix = '' } = nameInfo(unit) ?? {}
  return name.replace('@.', `@${instance === '' ? prefix : instance}.`)
}
