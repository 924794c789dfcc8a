// Units that run nothing themselves: targets, sockets, mounts, paths.
//
// Source: systemd.mount(5), systemd.automount(5), systemd.path(5), each with what its unit must have.

import type { UnitName } from '../../unit.ts'
import { BadSetting } from './command-line.ts'
import { checkStrict } from './refused.ts'
import type { Service } from './service.ts'
import type { Settings } from './settings.ts'
import { checkSocket } from './socket.ts'
import { type Expand, unescaped } from './specifiers.ts'
import { pathOf } from './values.ts'

const WATCHES = {
  ...{ PathExists: true, PathExistsGlob: true, PathChanged: true, PathModified: true, DirectoryNotEmpty: true },
} as const

/** What such a unit shows once it was started. @throws BadSetting */
export function readPlain(unit: UnitName, settings: Settings, expand: Expand): string {
  const type = unit.slice(unit.lastIndexOf('.') + 1)
  switch (type) {
    case 'target':
      return 'active'
    case 'socket':
      checkSocket(settings, expand)
      return 'listening'
    case 'mount':
      checkStrict('Mount', settings, expand)
      if (!settings.last('Mount', ['What'], String, expand)) throw new BadSetting('the mount has no What')
      checkWhere(unit, settings.last('Mount', ['Where'], pathOf, expand))
      return 'mounted'
    case 'automount':
      checkWhere(unit, settings.last('Automount', ['Where'], pathOf, expand))
      return 'waiting'
    default:
      throw new BadSetting(`units of type ${type} are not started`)
  }
}

/** The name of a mount is its path, with dashes for slashes. @throws BadSetting */
function checkWhere(unit: UnitName, where: string | undefined): void {
  if (where !== undefined && where !== pathOf(`/${unescaped(unit.slice(0, unit.lastIndexOf('.')))}`)) {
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

/**
 * @param unit the one that it starts
 * @throws BadSetting
 */
export function readPath(settings: Settings, expand: Expand, unit: UnitName): WatchedPath {
  const watched = settings.all('Path', WATCHES, watchOf, expand)
  if (watched.length === 0) throw new BadSetting('the path unit watches no path')
  return {
    whereThere: watched.filter(({ isForChanges }) => !isForChanges).map(({ path }) => path),
    unit,
    limit: {
      intervalMs: settings.span('Path', 'TriggerLimitIntervalSec') ?? TRIGGER_LIMIT.intervalMs,
      burst: settings.count('Path', 'TriggerLimitBurst') ?? TRIGGER_LIMIT.burst,
    },
  }
}

function watchOf(text: string, name: string): { readonly path: string; readonly isForChanges: boolean } | undefined {
  const path = pathOf(text)
  return path === undefined ? undefined : { path, isForChanges: name === 'PathChanged' || name === 'PathModified' }
}
