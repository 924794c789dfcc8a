// The variables that a service's file gives its commands: by saying so, and by settings from which systemd makes some.
//
// Source: systemd.exec(5), "Environment" and "Environment Variables in Spawned Processes".

import type { UnitOption } from '../../unit-file/unit-file.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'
import { pathOf } from './values.ts'
import { assignmentOf, type Variables } from './variables.ts'
import { wordsOf } from './words.ts'

export interface EnvironmentSettings {
  readonly environment: Variables
  /** Read at every start, and they count for more. */
  readonly environmentFiles: readonly { readonly path: string; readonly mayBeMissing: boolean }[]
  /** What is taken out in the end: a name, or a name with one value (`A=1`). */
  readonly unset: readonly string[]
}

const OF_EVERY_UNIT: Variables = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  LANG: 'C.UTF-8',
}

/** By their settings: the variable, and where the folders are made. */
const DIRECTORIES: Readonly<Record<string, readonly [variable: string, under: string]>> = {
  RuntimeDirectory: ['RUNTIME_DIRECTORY', '/run'],
  StateDirectory: ['STATE_DIRECTORY', '/var/lib'],
  CacheDirectory: ['CACHE_DIRECTORY', '/var/cache'],
  LogsDirectory: ['LOGS_DIRECTORY', '/var/log'],
  ConfigurationDirectory: ['CONFIGURATION_DIRECTORY', '/etc'],
}

export const readEnvironment = (settings: Settings, expand: Expand): EnvironmentSettings => ({
  environment: {
    ...OF_EVERY_UNIT,
    ...ofUser(settings, expand),
    ...ofDirectories(settings, expand),
    ...said(settings, expand),
  },
  environmentFiles: settings.all('Service', { EnvironmentFile: true }, fileOf, expand),
  unset: wordsIn(settings, 'UnsetEnvironment', expand),
})

function said(settings: Settings, expand: Expand): Variables {
  let variables: Record<string, string> = {}
  for (const option of settings.among('Service', { Environment: true })) {
    if (option.value === '') variables = {}
    for (const [name, value] of assignmentsIn(option, settings, expand)) variables[name] = value
  }
  return variables
}

function assignmentsIn(option: UnitOption, settings: Settings, expand: Expand): readonly (readonly [string, string])[] {
  const { words, isBroken } = wordsOf(option.value, 'strict')
  if (isBroken) settings.read(option, () => undefined)
  return words
    .map(({ text }) => settings.read({ ...option, value: text }, assignmentOf, expand))
    .filter((each) => each !== undefined)
}

function fileOf(text: string): EnvironmentSettings['environmentFiles'][number] | undefined {
  const mayBeMissing = text.startsWith('-')
  const path = pathOf(mayBeMissing ? text.slice(1) : text)
  return path === undefined ? undefined : { path, mayBeMissing }
}

/** Without `User=` there is no `$HOME`. What only the machine's accounts tell stands for itself. */
function ofUser(settings: Settings, expand: Expand): Variables | undefined {
  const user = settings.last('Service', ['User'], String, expand)
  if (!user) return undefined
  const name = user === '0' ? 'root' : /^\d+$/.test(user) ? '${USER}' : user
  return { USER: name, LOGNAME: name, HOME: name === 'root' ? '/root' : '${HOME}', SHELL: '${SHELL}' }
}

function ofDirectories(settings: Settings, expand: Expand): Variables | undefined {
  if (settings.among('Service', DIRECTORIES).length === 0) return undefined
  return Object.fromEntries(
    Object.entries(DIRECTORIES).flatMap(([setting, [variable, under]]) => {
      const folders = wordsIn(settings, setting, expand).filter((name) => !name.startsWith('/'))
      return folders.length === 0 ? [] : [[variable, folders.map((name) => `${under}/${name}`).join(':')]]
    }),
  )
}

const wordsIn = (settings: Settings, name: string, expand: Expand): readonly string[] =>
  settings.list('Service', name).flatMap((value) => wordsOf(value).words.flatMap(({ text }) => expand(text) ?? []))
