// What fleetd is told by its environment, as the fleet.conf that says the same: FLEET_AGENT_TTL is agent_ttl. cloud-config makes such
// variables of `coreos.fleet`.
//
// Sources: coreos-cloudinit, config/fleet.go; fleet, Documentation/deployment-and-configuration.md.

import { FLEET_OPTIONS, isFleetOption } from '../../fleet/fleet-conf.ts'
import { dropIn } from '../../machine/conf/drop-in.ts'
import type { GivenFile } from '../../machine/conf/kind.ts'
import type { Remark } from '../../machine/conf/remark.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { entriesAt, inTheirLines, lineOf, type Parsed } from './fields.ts'

const PREFIX = 'FLEET_'
const WITHOUT_FIELD = ['units_directory', 'systemd_user', 'enable_grpc', 'disable_watches']

interface Setting {
  readonly line: number
  readonly key: string
  readonly value: string
}

export function fleetConfOfUnit(file: ConfFile): readonly GivenFile[] {
  const { lines, remarks } = dropIn(file)
  const settings = lines.flatMap(({ line, key, systemd }) =>
    key.startsWith(PREFIX) ? { line, key: key.slice(PREFIX.length).toLowerCase(), value: systemd?.value ?? '' } : [],
  )
  return asFleetConf(file.name, settings, file.text.includes(PREFIX) ? remarks : [])
}

export function fleetConfOfFields(parsed: Parsed): readonly GivenFile[] {
  const settings: Setting[] = []
  const remarks: Omit<Remark, 'file'>[] = []
  for (const [field, value] of entriesAt(parsed.value, 'coreos.fleet')) {
    const [key, line] = [field.replaceAll('-', '_'), lineOf(parsed, ['coreos', 'fleet', field])]
    if (value === null) continue
    if (WITHOUT_FIELD.includes(key)) {
      const remedy = `set ${PREFIX}${key.toUpperCase()} in a drop-in of fleet.service`
      remarks.push({ line, says: `sets ${field}, for which cloud-config has no field`, remedy })
    } else if (typeof value === 'object') {
      remarks.push({ line, says: `gives ${field} what is no text`, remedy: 'write one line, with commas in it' })
    } else
      settings.push({ line, key, value: asVariable(key, typeof value === 'string' ? value : JSON.stringify(value)) })
  }
  return asFleetConf('coreos.fleet', settings, remarks)
}

/** Their YAML takes yes and on for true. */
const asVariable = (key: string, text: string): string =>
  isFleetOption(key) && FLEET_OPTIONS[key] === 'flag'
    ? text.replace(/^(?:y|yes|on)$/i, 'true').replace(/^(?:n|no|off)$/i, 'false')
    : text.trim().replaceAll('\n', ' ')

function asFleetConf(
  source: string,
  settings: readonly Setting[],
  remarks: readonly Omit<Remark, 'file'>[],
): readonly GivenFile[] {
  // a variable that is empty is not set
  const rows = settings.flatMap(({ line, key, value }) =>
    value === '' ? [] : { line, text: value.includes('"') ? `${key}='${value}'` : `${key}="${value}"` },
  )
  if (rows.length + remarks.length === 0) return []
  const name = `${source} (as a fleet.conf)`
  const own = remarks.map((remark) => ({ ...remark, file: name }))
  return [{ name, kind: 'fleet.conf', text: inTheirLines(rows), isEnvironment: true, remarks: own }]
}
