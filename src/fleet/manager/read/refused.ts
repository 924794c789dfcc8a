// Most of what makes no sense systemd passes over. For these settings it refuses the unit, since they say as whom or where a program runs.
//
// Source: src/core/load-fragment.c, where a parser returns -ENOEXEC; src/basic/user-util.c, valid_user_group_name.

import { BadSetting, commandLines } from './command-line.ts'
import { flagOf, type Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'
import { pathOf } from './values.ts'

/** By the expanded value; undefined: it has a specifier that nobody knows. */
type Check = (text: string | undefined, written: string) => boolean

/** Two numbers stand for nobody. */
const isId = (text: string): boolean => /^(?:0|[1-9]\d*)$/.test(text) && text !== '65535' && Number(text) < 2 ** 32 - 1

const isAccount: Check = (text) => text !== undefined && (isId(text) || !/[:/]|^(?:-?\d+|\.\.?)$/.test(text))
const isPath: Check = (text) => text === '' || pathOf(text ?? '') !== undefined

const CHECKS: Readonly<Record<string, Check>> = {
  ...{ User: isAccount, Group: isAccount, SocketUser: isAccount, SocketGroup: isAccount },
  SupplementaryGroups: (text, written) => text?.split(/\s+/).every((each) => isAccount(each, written)) === true,
  WorkingDirectory: (text, written) => written.startsWith('-') || text === '~' || isPath(text, written),
  ...{ RootDirectory: isPath, RootImage: isPath },
  PIDFile: (text) => text === undefined || pathOf(`/${text}`) !== undefined,
  DynamicUser: (_, written) => flagOf(written) !== undefined,
}

/** Commands that are never run here, and yet have to be command lines. */
const NOT_RUN: Readonly<Record<string, readonly string[]>> = {
  Service: ['ExecReload'],
  Socket: ['ExecStartPre', 'ExecStartPost', 'ExecStopPre', 'ExecStopPost'],
}

/** @throws BadSetting */
export function checkStrict(section: 'Service' | 'Socket' | 'Mount', settings: Settings, expand: Expand): void {
  for (const { name, value } of settings.among(section, CHECKS)) {
    if (!CHECKS[name]?.(expand(value), value)) throw new BadSetting(`${name}=${value} makes no sense`)
  }
  for (const name of NOT_RUN[section] ?? [])
    for (const value of settings.list(section, name)) commandLines(value, expand)
}
