// What is said of an update.conf that does something else than its writer may think.

import { DISABLED, isServer, UPDATE_ENGINE_KEYS } from '../../updates/engine/update-conf.ts'
import { CHANNEL_ORDER } from '../../updates/rollout/catalogue.ts'
import { closestName, suggestion } from '../../runtime/meant.ts'
import { LOCKSMITHD_KEYS } from './locksmithd.ts'
import { etcdRemarks, strategyRemarks, windowRemarks } from './locksmithd-remarks.ts'
import { LOCKSMITHD, misread, plain, UPDATE_ENGINE } from './misread.ts'
import type { Remark } from './remark.ts'
import type { ReadConf } from './update-conf.ts'
import type { Written } from './written.ts'

const ENGINE: ReadonlySet<string> = new Set(UPDATE_ENGINE_KEYS)
const LOCKS: ReadonlySet<string> = new Set(LOCKSMITHD_KEYS)
export const KEYS: readonly string[] = [...UPDATE_ENGINE_KEYS, ...LOCKSMITHD_KEYS]

export const isForUpdateEngine = (key: string): boolean => ENGINE.has(key)
export const isForLocksmithd = (key: string): boolean => LOCKS.has(key)

/** Names that people take for these. */
const OTHER_NAMES: Readonly<Record<string, string>> = {
  ...{ CHANNEL: 'GROUP', TRACK: 'GROUP', UPDATE_GROUP: 'GROUP', UPDATE_SERVER: 'SERVER', UPDATE_URL: 'SERVER' },
  ...{ STRATEGY: 'REBOOT_STRATEGY', UPDATE_STRATEGY: 'REBOOT_STRATEGY', LOCKSMITHD_STRATEGY: 'REBOOT_STRATEGY' },
  ...{ LOCKSMITHD_REBOOT_STRATEGY: 'REBOOT_STRATEGY', LOCKSMITH_STRATEGY: 'REBOOT_STRATEGY' },
  ...{ REBOOT_WINDOW_DURATION: 'REBOOT_WINDOW_LENGTH', LOCKSMITHD_WINDOW_START: 'LOCKSMITHD_REBOOT_WINDOW_START' },
  ...{ LOCKSMITHD_WINDOW_LENGTH: 'LOCKSMITHD_REBOOT_WINDOW_LENGTH', LOCKSMITHD_ETCD_ENDPOINT: 'LOCKSMITHD_ENDPOINT' },
  ...{ LOCKSMITHD_ETCD_ENDPOINTS: 'LOCKSMITHD_ENDPOINT', LOCKSMITHD_ETCD_SERVERS: 'LOCKSMITHD_ENDPOINT' },
}

/** The known name that was likely meant; undefined: the name is known, or like none. */
export function keyMeant(key: string): string | undefined {
  if (KEYS.includes(key)) return undefined
  const upper = key.toUpperCase().replaceAll('-', '_')
  const daemon = upper.replace(/^LOCKSMITH(?:CTL)?_/, 'LOCKSMITHD_')
  return OTHER_NAMES[upper] ?? (daemon !== key && LOCKS.has(daemon) ? daemon : closestName(key, KEYS))
}

export function updateConfRemarks({ lines, environment }: ReadConf): readonly Remark[] {
  const last = new Map(lines.map((line) => [line.key, line]))
  const found = [...last].flatMap(([key, line]) => [
    ...(ENGINE.has(key) ? misread(line, key, UPDATE_ENGINE) : []),
    ...(LOCKS.has(key) ? misread(line, key, LOCKSMITHD) : []),
    ...nameRemarks(line),
    ...joined(line),
  ])
  const values = [strategyRemarks, windowRemarks, etcdRemarks].flatMap((remarks) => remarks(environment))
  return [
    ...found,
    ...repeated(lines),
    ...groupRemarks(last.get('GROUP')),
    ...serverRemarks(last.get('SERVER')),
    ...values,
  ]
}

function nameRemarks({ file, line, key, meant }: Written): readonly Remark[] {
  if (KEYS.includes(key)) return []
  if (/REBOOT_WINDOW_TIME_?ZONE$/.test(key)) {
    const says = `sets ${key}, which locksmithd does not read: its window is in the time zone of the machine`
    return [{ file, line, says, remedy: `link /etc/localtime to /usr/share/zoneinfo/${meant}`, nature: 'foreign' }]
  }
  const better = keyMeant(key)
  if (better === undefined) return [{ file, line, says: `sets ${key}, which neither daemon reads`, nature: 'note' }]
  const says = `sets ${key}, which nothing reads, did you mean "${better}"?`
  return [{ file, line, says, remedy: `write ${better}=${plain(meant)}` }]
}

/** The name of a setting that stands in the value of another. */
const keyWithin = ({ meant }: Written): string | undefined =>
  [...meant.matchAll(/[\s;,](\w+)=/g)].map(([, key = '']) => key).find((key) => KEYS.includes(key))

/** Several settings in one line, as a shell takes them and as YAML folds them. */
function joined(written: Written): readonly Remark[] {
  const { file, line, key } = written
  const inner = keyWithin(written)
  if (inner === undefined) return []
  const says = `has ${inner} in the value of ${key}: a line sets one thing, to all that follows its first =`
  return [{ file, line, says, remedy: 'give each setting a line of its own; in YAML write | before them, not >' }]
}

/** A key twice in one file, with another value. */
const repeated = (lines: readonly Written[]): readonly Remark[] =>
  lines.flatMap(({ file, line, key, meant }, index) => {
    const next = lines.slice(index + 1).find((other) => other.file === file && other.key === key)
    if (next === undefined || next.meant === meant) return []
    return [
      { file, line, says: `sets ${key} to ${shown(meant)}, which line ${next.line} overrules`, remedy: 'remove one' },
    ]
  })

const shown = (value: string): string => (value === '' ? 'nothing' : `"${value}"`)

/** Flatcar's channels, of which only the first three are known to a fresh Nebraska. */
const CHANNELS = [...CHANNEL_ORDER, 'edge', 'lts'] as const

/** Whether some server may have a channel of this name. */
export const isChannelName = (name: string): boolean => /^[\p{L}\p{N}_.{}/:@+-]+$/u.test(name)

function groupRemarks(line: Written | undefined): readonly Remark[] {
  if (line === undefined || keyWithin(line) !== undefined) return []
  const at = { file: line.file, line: line.line }
  if (line.meant === '') {
    const says = 'sets GROUP to nothing, which is no channel: it gets no updates'
    return [{ ...at, says, remedy: 'write a channel, or remove the line to follow that of the image' }]
  }
  const slip = CHANNELS.some((name) => name === line.meant) ? '' : suggestion(line.meant, CHANNELS)
  if (slip === '' && isChannelName(line.meant)) return []
  if (slip === '') {
    const says = `sets GROUP to "${line.meant}", which is no name of a channel: it gets no updates`
    return [{ ...at, says, remedy: 'write the name of one channel, and nothing else' }]
  }
  return [
    { ...at, says: `sets GROUP to "${line.meant}"${slip}`, remedy: `write GROUP=${closestName(line.meant, CHANNELS)}` },
  ]
}

function serverRemarks(line: Written | undefined): readonly Remark[] {
  if (line === undefined || line.meant === DISABLED) return []
  const at = { file: line.file, line: line.line }
  const { meant } = line
  if (meant === '') {
    return [
      {
        ...at,
        says: 'sets SERVER to nothing, so update_engine asks nobody',
        remedy: 'write SERVER=disabled, or remove the line',
      },
    ]
  }
  if (!isServer(meant)) {
    const off = /^(?:disabled?|off|none|no|false)$/i.test(meant)
    const remedy = off
      ? 'write SERVER=disabled'
      : `write SERVER=http://${meant.replace(/^\w*:?\/*/, (scheme) => (scheme.includes(':') ? '' : scheme))}`
    return [{ ...at, says: `sets SERVER to "${meant}", which is no http or https URL`, remedy, nature: 'refused' }]
  }
  if (/\bcore-os\.net\b/.test(meant)) {
    const says = 'asks the update server of CoreOS, which is gone since 2020'
    return [{ ...at, says, remedy: "remove the line to ask Flatcar's" }]
  }
  if (new URL(meant).pathname !== '/') return []
  const remedy = `write SERVER=${meant.replace(/\/*$/, '')}/v1/update/`
  return [{ ...at, says: 'has a SERVER without a path, where Nebraska answers at /v1/update/', remedy, nature: 'note' }]
}
