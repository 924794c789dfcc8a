// What fleetd makes of fleet.conf.

import {
  FLEET_OPTIONS,
  fleetValue,
  type IniSetting,
  iniFile,
  isFleetOption,
  metadataOf,
} from '../../fleet/fleet-conf.ts'
import { GoDurationInvalid, parseGoDuration } from '../../locksmith/go-duration.ts'
import { closestName } from '../../runtime/meant.ts'
import { type Checked, inOrder, type Row } from './checked.ts'
import type { GivenFile } from './kind.ts'
import type { Remark } from './remark.ts'
import { MARK } from './written.ts'

const NO_START = 'fleetd does not start'
const OPTIONS = Object.keys(FLEET_OPTIONS)

export function checkFleet(file: GivenFile): Checked {
  const { settings, brokenAt } = iniFile(file.text)
  const rows = file.text.split('\n')
  const last = new Map(settings.filter(({ section }) => section === '').map((setting) => [setting.key, setting]))
  const remarks = settings.flatMap((setting) => remarksOn(setting, rows[setting.line - 1] ?? '', last))
  if (brokenAt !== undefined) remarks.push(brokenRemark(brokenAt, rows[brokenAt - 1] ?? ''))
  const named = remarks.map((remark): Remark => ({ file: file.name, ...remark }))
  return {
    kind: 'fleet.conf',
    files: [file.name],
    daemons: ['fleetd'],
    rows: settings.map((setting) => rowOf(file.name, setting, rows[setting.line - 1] ?? '', last)),
    outcome: [{ about: 'fleet', says: outcome(file, last, named) }],
    remarks: inOrder([file.name], named),
  }
}

type Said = Omit<Remark, 'file'>
type Settings = ReadonlyMap<string, IniSetting>

const shown = (value: ReturnType<typeof fleetValue>): string =>
  typeof value === 'object' ? value.join(', ') : String(value)

/** What stands behind the =, without quotes and a comment. */
const meantBy = (row: string): string => {
  const rest = row.slice(row.indexOf('=') + 1).trim()
  const [, , quoted] = /^(["'])(.*?)\1\s*(?:[#;].*)?$/.exec(rest) ?? []
  return (quoted ?? rest.replace(/\s+[#;].*$/, '')).trim()
}

function rowOf(file: string, { line, section, key, value }: IniSetting, row: string, last: Settings): Row {
  const known = isFleetOption(key)
  const read = known ? { fleetd: section === '' ? shown(fleetValue(key, value)) : null } : {}
  const meant = known ? shown(fleetValue(key, meantBy(row))) : ''
  const winner = last.get(key)
  return {
    ...{ file, line, setting: section === '' ? key : `[${section}] ${key}`, read },
    ...(known && read.fleetd !== meant && { meant }),
    ...(section === '' && winner && winner.line !== line && { overruledBy: `line ${winner.line}` }),
  }
}

function remarksOn(setting: IniSetting, row: string, last: Settings): readonly Said[] {
  const { line, section, key, value } = setting
  const meant = meantBy(row)
  if (line === 1 && row.startsWith(MARK)) {
    const remedy = 'save the file as UTF-8 without a byte-order mark'
    return [{ line, says: `begins with a byte-order mark, so fleetd finds no ${key.replace(MARK, '')} there`, remedy }]
  }
  if (!isFleetOption(key)) {
    const better =
      closestName(key.replaceAll('-', '_'), OPTIONS) ?? OPTIONS.find((name) => name === key.replaceAll('-', '_'))
    if (!better) return [{ line, says: `sets ${key}, which fleetd does not know`, nature: 'note' }]
    return [
      {
        line,
        says: `sets ${key}, which fleetd passes over, did you mean "${better}"?`,
        remedy: `write ${better}=${meant}`,
      },
    ]
  }
  if (section !== '') {
    const says = `sets ${key} in the section [${section}], where fleetd does not look`
    return [{ line, says, remedy: `remove the line [${section}]` }]
  }
  const winner = last.get(key)
  if (winner && winner.line !== line) {
    return [{ line, says: `sets ${key}, which line ${winner.line} overrules`, remedy: 'remove one of the two' }]
  }
  if (/^["']/.test(value)) {
    return [
      {
        line,
        says: `has quotes that fleetd takes for a part of ${key}: nothing may stand behind them`,
        remedy: `write ${key}="${meant}"`,
      },
    ]
  }
  if (value !== meant && /[;#]/.test(meant)) {
    return [
      { line, says: `has a ; or # in ${key}, where the value ends for fleetd`, remedy: `write ${key}="${meant}"` },
    ]
  }
  if (key === 'verify_units' || key === 'authorized_keys_file') {
    return [{ line, says: `sets ${key}, which fleetd has no use for any more`, nature: 'note' }]
  }
  return [...kindRemarks(setting), ...valueRemarks(setting)]
}

function kindRemarks({ line, key, value }: IniSetting): readonly Said[] {
  if (!isFleetOption(key)) return []
  const kind = FLEET_OPTIONS[key]
  if (kind === 'flag' && !/^(?:1|t|T|true|True|TRUE|0|f|F|false|False|FALSE)$/.test(value)) {
    const remedy = `write ${key}=${/^(?:y|yes|on|enabled?)$/i.test(value) ? 'true' : 'false'}`
    return [{ line, says: `has ${key}=${value}, which fleetd takes for false: it knows true and false`, remedy }]
  }
  const isZero = /^[+-]?0*\.?0*$/.test(value) && /0/.test(value)
  if ((kind !== 'number' && kind !== 'whole') || fleetValue(key, value) !== 0 || isZero) return []
  const seconds = /^\d+(?:\.\d+)?(?=\s*s)/.exec(value)?.[0]
  return [
    {
      line,
      says: `has ${key}=${value}, which fleetd takes for 0: it wants a number`,
      remedy: `write ${key}=${seconds ?? 1}`,
    },
  ]
}

function valueRemarks({ line, key, value }: IniSetting): readonly Said[] {
  if (key === 'agent_ttl' && !isDuration(value)) {
    const remedy = `write agent_ttl=${/^\d+$/.test(value) ? value : 30}s`
    return [
      { line, says: `has agent_ttl=${value}, which is no length of time: ${NO_START}`, remedy, nature: 'refused' },
    ]
  }
  if (key === 'etcd_servers') {
    const bad = [fleetValue(key, value)].flat().find((url) => !/^https?:\/\/\S+$/.test(String(url)))
    if (bad === undefined) return []
    return [
      {
        line,
        says: `has an etcd server that is no URL: ${JSON.stringify(bad)}`,
        remedy: `write http://${String(bad) || '127.0.0.1:2379'}`,
      },
    ]
  }
  if (key !== 'metadata' || value === '') return []
  const lost = value.split(',').find((pair) => !pair.includes('='))
  if (lost !== undefined) {
    return [
      {
        line,
        says: `has "${lost.trim()}" in metadata, which fleetd passes over: it is no key=value`,
        remedy: 'write key=value,key=value',
      },
    ]
  }
  const pairs = Object.entries(metadataOf(value))
  const [name, all] = pairs.find(([, text]) => BEFORE_KEY.test(text)) ?? []
  if (name === undefined) return []
  const parted = pairs.map(([each, text]) => `${each}=${text.split(BEFORE_KEY).join(',')}`).join(',')
  return [
    {
      line,
      says: `has metadata ${name} as "${all}": only commas part two of them`,
      remedy: `write metadata="${pairsOf(parted).join(',')}"`,
    },
  ]
}

/** What people part two pairs with, where fleetd wants a comma. */
const BEFORE_KEY = /[\s;]+(?=[^\s;=]+\s*=)/

const pairsOf = (metadata: string): readonly string[] =>
  Object.entries(metadataOf(metadata)).map(([key, text]) => `${key}=${text}`)

function isDuration(text: string): boolean {
  try {
    parseGoDuration(text)
    return true
  } catch (error) {
    if (error instanceof GoDurationInvalid) return false
    throw error
  }
}

function brokenRemark(line: number, row: string): Said {
  const [, key, value] = /^\s*(?:export\s+)?([\w-]+)\s*[:=]\s*(.*?)\s*$/.exec(row) ?? []
  const remedy = key === undefined ? 'write key=value, or # before it' : `write ${key.replaceAll('-', '_')}=${value}`
  return { line, says: `is no key=value: ${NO_START}`, remedy, nature: 'refused' }
}

function outcome({ isEnvironment }: GivenFile, settings: Settings, remarks: readonly Remark[]): string {
  if (remarks.some(({ nature }) => nature === 'refused')) return `${NO_START} with this file`
  if (isEnvironment) return 'has these from its environment, which counts for more than its fleet.conf'
  const value = (key: string): string => settings.get(key)?.value ?? ''
  const metadata = pairsOf(value('metadata'))
  const servers = settings.has('etcd_servers')
    ? shown(fleetValue('etcd_servers', value('etcd_servers')))
    : 'its own etcd'
  const engine = fleetValue('disable_engine', value('disable_engine')) === true ? ', and never schedules' : ''
  return `registers at ${servers} ${metadata.length === 0 ? 'without metadata' : `with ${metadata.join(', ')}`}${engine}`
}
