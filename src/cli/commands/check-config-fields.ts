// Settings that cloud-config and Container Linux Configs have fields for, as the files that a machine gets for them.
//
// Sources: coreos-cloudinit, config/locksmith.go and system/update.go; container-linux-config-transpiler, config/types/update.go;
// Flatcar's manual, "Reboot strategies on updates".

import { type Document, isMap, isScalar, type LineCounter } from 'yaml'
import { suggestion } from '../../machine/meant.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { UsageError } from '../exit.ts'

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
 * @throws UsageError at a field that there is not: the machine would go without it
 */
export function filesOfFields(text: string, document: Document, lines: LineCounter): readonly ConfFile[] {
  if (document.has('variant') || document.hasIn(['ignition', 'version'])) return [] // Butane and Ignition have no such fields
  const isCloudConfig = /^\uFEFF?#cloud-config/m.test(text)
  const variables = variablesIn(document, lines, isCloudConfig)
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

function variablesIn(document: Document, lines: LineCounter, isCloudConfig: boolean): readonly Variable[] {
  const sections: Record<string, Fields> = isCloudConfig ? SECTIONS.cloudConfig : SECTIONS.containerLinux
  return Object.entries(sections).flatMap(([section, fields]) => {
    const map = document.getIn(section.split('.'))
    return (isMap(map) ? map.items : []).flatMap(({ key, value }) => {
      const written = String(key)
      const field = isCloudConfig ? written.replaceAll('-', '_') : written
      const { line } = lines.linePos((isScalar(key) ? key.range?.[0] : undefined) ?? 0)
      const name = Object.hasOwn(fields, field) ? fields[field] : undefined
      if (name === undefined) {
        const [home] = Object.entries(sections).find(([, others]) => Object.hasOwn(others, field)) ?? []
        const hint = home === undefined ? suggestion(field, Object.keys(fields)) : `: it belongs under ${home}`
        throw new UsageError(`line ${line}: ${section} has no field "${written}"${hint}`)
      }
      if (!isScalar(value)) throw new UsageError(`line ${line}: ${section}.${written} is expected to be a text`)
      return value.value === null || value.source === '' ? [] : [{ section, line, name, value: value.source ?? '' }]
    })
  })
}

/** Of several in one line the later ones move down. */
function inTheirLines(rows: readonly { readonly line: number; readonly text: string }[]): string {
  const all: string[] = []
  for (const { line, text } of rows.toSorted((one, other) => one.line - other.line)) {
    all[Math.max(all.length, line - 1)] = text
  }
  return `${all.join('\n')}\n`
}
