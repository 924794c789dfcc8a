// Which unit a timer, a path or a socket is there to start.
//
// Source: systemd.timer(5), systemd.path(5), systemd.socket(5).

import type { UnitName } from '../../unit.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

/** Unless its file says which, the service of its name. */
export const triggered = (unit: UnitName, said: UnitName | undefined): UnitName =>
  said ?? `${unit.slice(0, unit.lastIndexOf('.'))}.service`

/** Where each type says which. */
const SAID_IN: ReadonlyMap<string, readonly [section: string, option: string]> = new Map([
  ['.timer', ['Timer', 'Unit']],
  ['.path', ['Path', 'Unit']],
  ['.socket', ['Socket', 'Service']],
])

/** Undefined: it is of none of these types. */
export function readTriggered(unit: UnitName, settings: Settings, expand: Expand): UnitName | undefined {
  const saidIn = SAID_IN.get(unit.slice(unit.lastIndexOf('.')))
  return saidIn && triggered(unit, settings.last(saidIn[0], [saidIn[1]], expand))
}

/** Such a socket listens without a service, and makes an instance of a template for each connection. */
export const readAccepts = (unit: UnitName, settings: Settings): boolean =>
  unit.endsWith('.socket') && settings.flag('Socket', 'Accept') === true
