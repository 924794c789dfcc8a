// Which unit a timer, a path or a socket is there to start.
//
// Source: systemd.timer(5), systemd.path(5), systemd.socket(5).

import type { UnitName } from '../../unit.ts'
import type { Settings } from './settings.ts'
import { type Expand, inNames } from './specifiers.ts'
import { unitNamed } from './values.ts'

/** Unless its file says which, the service of its name. Undefined: it is of none of these types. */
export function readTriggered(unit: UnitName, settings: Settings, expand: Expand): UnitName | undefined {
  const dot = unit.lastIndexOf('.')
  const section = SECTIONS.get(unit.slice(dot))
  if (section === undefined) return undefined
  return saidIn(section, unit, settings, inNames(expand)) ?? `${unit.slice(0, dot)}.service`
}

const SECTIONS: ReadonlyMap<string, string> = new Map([
  ['.timer', 'Timer'],
  ['.path', 'Path'],
  ['.socket', 'Socket'],
])

/** Whether it is a timer, a path or a socket. */
export const isTrigger = (unit: UnitName): boolean => SECTIONS.has(unit.slice(unit.lastIndexOf('.')))

/** Of several, a socket takes the last and the others the first. */
function saidIn(section: string, unit: UnitName, settings: Settings, expand: Expand): UnitName | undefined {
  const other = (word: string): UnitName | undefined => (word === unit ? undefined : unitNamed(word, unit))
  if (section === 'Socket') {
    return settings.last(
      section,
      ['Service'],
      (word) => (/(?<!@)\.service$/.test(word) ? other(word) : undefined),
      expand,
    )
  }
  return settings.among(section, { Unit: true }).flatMap((option) => settings.read(option, other, expand) ?? [])[0]
}

/** Such a socket listens without a service, and makes an instance of a template for each connection. */
export const readAccepts = (unit: UnitName, settings: Settings): boolean =>
  unit.endsWith('.socket') && settings.flag('Socket', 'Accept') === true
