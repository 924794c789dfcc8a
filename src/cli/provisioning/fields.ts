// Settings that cloud-config and Container Linux Configs have fields for, as the files that a machine gets for them.
//
// Sources: coreos-cloudinit, config/locksmith.go and system/update.go; container-linux-config-transpiler, config/types/update.go;
// Flatcar's manual, "Reboot strategies on updates".

import { isNode } from 'yaml'
import { suggestion } from '../../runtime/meant.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { UsageError } from '../exit.ts'
import type { documentOf } from '../yaml.ts'
import { hasCloudSections, isMeantAsCloudConfig } from './header.ts'
import { type Homes, refuseMisplaced } from './misplaced.ts'

export type Parsed = ReturnType<typeof documentOf>

/** The variable of each field. */
type Fields = Readonly<Record<string, string>>

const CHANNEL: Fields = { group: 'GROUP', server: 'SERVER' }
const STRATEGY: Fields = { reboot_strategy: 'REBOOT_STRATEGY' }
const LOCKSMITH: Fields = {
  group: 'LOCKSMITHD_GROUP',
  window_start: 'LOCKSMITHD_REBOOT_WINDOW_START',
  window_length: 'LOCKSMITHD_REBOOT_WINDOW_LENGTH',
  etcd_cafile: 'LOCKSMITHD_ETCD_CAFILE',
  etcd_certfile: 'LOCKSMITHD_ETCD_CERTFILE',
  etcd_keyfile: 'LOCKSMITHD_ETCD_KEYFILE',
}
const LOGIN: Fields = { etcd_username: 'LOCKSMITHD_ETCD_USERNAME', etcd_password: 'LOCKSMITHD_ETCD_PASSWORD' }

/** By their paths. */
const SECTIONS = {
  cloudConfig: {
    'coreos.update': { ...CHANNEL, ...STRATEGY },
    'coreos.locksmith': { ...LOCKSMITH, ...LOGIN, endpoint: 'LOCKSMITHD_ENDPOINT' },
  },
  containerLinux: {
    update: CHANNEL,
    locksmith: { ...LOCKSMITH, ...STRATEGY, etcd_endpoints: 'LOCKSMITHD_ENDPOINT' },
  },
} satisfies Record<string, Record<string, Fields>>

/** Of cloud-config, with the fields by which their entries are told. */
const LISTS: Homes = { 'coreos.units': ['mask', 'command', 'drop_ins', 'dropins'], write_files: ['path'] }

const UPDATE_CONF = '/etc/flatcar/update.conf'
const DROP_IN = '/run/systemd/system/locksmithd.service.d/20-cloudinit.conf'

interface Variable {
  readonly section: string
  readonly line: number
  readonly name: string
  readonly value: string
}

/**
 * Each setting stands in the line of its field.
 * @throws UsageError at a field or a section that this kind of file does not have: the machine would go without it
 */
export function filesOfFields(text: string, parsed: Parsed): readonly ConfFile[] {
  const isCloudConfig = isMeantAsCloudConfig(text, parsed.value)
  const isButane = parsed.document.has('variant') || parsed.document.hasIn(['ignition', 'version'])
  const refuseAny = (sections: object, why: string): void => {
    const section = Object.keys(sections).find((each) => entriesAt(parsed.value, each).length > 0)
    if (section !== undefined)
      throw new UsageError(`line ${lineOf(parsed, section.split('.'))}: ${section} has no effect ${why}`)
  }
  if (!isCloudConfig)
    refuseAny({ ...SECTIONS.cloudConfig, 'coreos.units': {} }, 'unless the first line is #cloud-config')
  if (isButane) refuseAny(SECTIONS.containerLinux, `in Butane or Ignition: write ${UPDATE_CONF}`)
  const variables = variablesIn(parsed, isCloudConfig)
  if (!isButane) refuseMisplaced(parsed, homesIn(parsed, isCloudConfig))
  const { inUnit = [], inFile = [] } = Object.groupBy(variables, ({ section }) =>
    section === 'coreos.locksmith' ? 'inUnit' : 'inFile',
  )
  const file = inFile.map(({ line, name, value }) => ({ line, text: `${name}=${value}` }))
  const unit = inUnit.map(({ line, name, value }) => ({ line, text: `Environment="${name}=${value}"` }))
  return [
    ...(file.length === 0 ? [] : [{ name: UPDATE_CONF, text: inTheirLines(file) }]),
    ...(unit.length === 0 ? [] : [{ name: DROP_IN, text: inTheirLines([{ line: 1, text: '[Service]' }, ...unit]) }]),
  ]
}

function homesIn(parsed: Parsed, isCloudConfig: boolean): Homes {
  const sections: Record<string, Fields> = isCloudConfig ? SECTIONS.cloudConfig : SECTIONS.containerLinux
  return {
    ...Object.fromEntries(Object.entries(sections).map(([section, fields]) => [section, Object.keys(fields)])),
    // to the transpiler of a Container Linux Config that first line is a comment, and systemd.units is in its place
    ...(isCloudConfig && hasCloudSections(parsed.value) && LISTS),
  }
}

/** As YAML has it, with its aliases and merges. */
export const entriesAt = (value: unknown, section: string): readonly (readonly [string, unknown])[] =>
  Object.entries(Object(section.split('.').reduce((within, key) => Reflect.get(Object(within), key), value)))

function variablesIn(parsed: Parsed, isCloudConfig: boolean): readonly Variable[] {
  const sections: Record<string, Fields> = isCloudConfig ? SECTIONS.cloudConfig : SECTIONS.containerLinux
  return Object.entries(sections).flatMap(([section, fields]) =>
    entriesAt(parsed.value, section).flatMap(([written, value]) => {
      const field = isCloudConfig ? written.replaceAll('-', '_') : written
      const line = lineOf(parsed, [...section.split('.'), written])
      const name = Object.hasOwn(fields, field) ? fields[field] : undefined
      if (name === undefined) {
        const [home] = Object.entries(sections).find(([, others]) => Object.hasOwn(others, field)) ?? []
        const hint = home === undefined ? suggestion(field, Object.keys(fields)) : `: it belongs under ${home}`
        throw new UsageError(`line ${line}: ${section} has no field "${written}"${hint}`)
      }
      if (value === null || value === '') return []
      if (typeof value === 'object')
        throw new UsageError(`line ${line}: ${section}.${written} is expected to be a text`)
      return [{ section, line, name, value: typeof value === 'string' ? value : JSON.stringify(value) }]
    }),
  )
}

/** Where it stands, or else the alias that brings it. */
export function lineOf(parsed: Parsed, path: readonly (string | number)[]): number {
  const node = parsed.document.getIn(path, true)
  if (isNode(node) && node.range) return parsed.lines.linePos(node.range[0]).line
  return path.length > 1 ? lineOf(parsed, path.slice(0, -1)) : 1
}

/** Of several in one line the later ones move down. */
export function inTheirLines(rows: readonly { readonly line: number; readonly text: string }[]): string {
  const all: string[] = []
  for (const { line, text } of rows.toSorted((one, other) => one.line - other.line)) {
    all[Math.max(all.length, line - 1)] = text
  }
  return `${all.join('\n')}\n`
}
