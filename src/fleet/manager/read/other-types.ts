// Units that run nothing themselves: targets, sockets, mounts, paths.
//
// Source: systemd.socket(5), systemd.mount(5), systemd.automount(5), systemd.path(5), each with what its unit must have.

import type { UnitOption } from '../../unit-file/unit-file.ts'
import type { UnitName } from '../../unit.ts'
import { BadSetting } from './command-line.ts'
import type { Service } from './service.ts'
import type { Settings } from './settings.ts'
import { type Expand, unescaped } from './specifiers.ts'
import { triggered } from './trigger.ts'

const LISTENS: Readonly<Record<string, true>> = {
  ...{ ListenStream: true, ListenDatagram: true, ListenSequentialPacket: true, ListenFIFO: true, ListenSpecial: true },
  ...{ ListenNetlink: true, ListenMessageQueue: true },
}
const WATCHES = {
  ...{ PathExists: true, PathExistsGlob: true, PathChanged: true, PathModified: true, DirectoryNotEmpty: true },
} as const

/** A path, a name without one, or a port, perhaps of an address. */
const ADDRESS = /^(?:[/@].+|vsock:.+|[a-z]+ \d+|(?:[\d.]+:|\[[\da-fA-F:.]+\]:)?(\d{1,5}))$/

/** What such a unit shows once it was started. @throws BadSetting */
export function readPlain(unit: UnitName, settings: Settings, expand: Expand): string {
  const type = unit.slice(unit.lastIndexOf('.') + 1)
  const listens = ({ value }: UnitOption): boolean => {
    const address = ADDRESS.exec(expand(value) ?? '')
    return address !== null && Number(address[1] ?? 0) <= 65_535
  }
  switch (type) {
    case 'target':
      return 'active'
    case 'socket':
      if (!settings.among('Socket', LISTENS).some(listens)) {
        throw new BadSetting('the socket listens nowhere: it has no ListenStream or the like')
      }
      return 'listening'
    case 'mount':
      if (settings.list('Mount', 'What').length === 0) throw new BadSetting('the mount has no What')
      checkWhere(unit, settings.last('Mount', ['Where'], expand))
      return 'mounted'
    case 'automount':
      checkWhere(unit, settings.last('Automount', ['Where'], expand))
      return 'waiting'
    default:
      throw new BadSetting(`units of type ${type} are not started`)
  }
}

/** The name of a mount is its path, with dashes for slashes. @throws BadSetting */
function checkWhere(unit: UnitName, where: string | undefined): void {
  const path = `/${unescaped(unit.slice(0, unit.lastIndexOf('.')))}`
  if (where !== undefined && where !== '' && where.replace(/\/+$/, '') !== path) {
    throw new BadSetting(`Where=${where} is not what the unit is named after`)
  }
}

/** What a path unit waits for. */
export interface WatchedPath {
  /** Any of these, if it is there, starts the unit at once. */
  readonly whereThere: readonly string[]
  readonly unit: UnitName
  /** How often it may start that. */
  readonly limit: Service['startLimit']
}

const TRIGGER_LIMIT = { intervalMs: 2_000, burst: 200 }

/** @throws BadSetting */
export function readPath(unit: UnitName, settings: Settings, expand: Expand): WatchedPath {
  const watched = settings.among('Path', WATCHES).filter(({ value }) => value.startsWith('/'))
  if (watched.length === 0) throw new BadSetting('the path unit watches no path')
  return {
    whereThere: watched.flatMap(({ name, value }) =>
      /^Path(?:Changed|Modified)$/.test(name) ? [] : [expand(value) ?? value],
    ),
    unit: triggered(unit, settings.last('Path', ['Unit'], expand)),
    limit: {
      intervalMs: settings.span('Path', 'TriggerLimitIntervalSec') ?? TRIGGER_LIMIT.intervalMs,
      burst: settings.count('Path', 'TriggerLimitBurst') ?? TRIGGER_LIMIT.burst,
    },
  }
}
