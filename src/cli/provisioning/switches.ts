// The ways in which a config switches a daemon off, and whether they do. One that does not run does nothing, whatever its files say:
// that comes to the same as one setting, in the last of them.
//
// Sources: coreos-cloudinit, initialize/config.go and system/update.go; Ignition, internal/exec/util/unit.go; the preset
// 40-coreos.preset of Fedora CoreOS; Flatcar's ebuilds of locksmith and update_engine; coreos/bugs#1287 and #1982.

import type { ConfKind, GivenFile } from '../../machine/conf/kind.ts'
import type { Remark } from '../../machine/conf/remark.ts'
import type { Config } from './config.ts'
import { lineOf, type Parsed } from './fields.ts'
import { slipsAbout } from './slips.ts'

const [LOCKSMITHD, ENGINE, ZINCATI] = ['locksmithd.service', 'update-engine.service', 'zincati.service']

const SAME = new Map<string, { readonly kind: ConfKind; readonly setting: string }>([
  [LOCKSMITHD, { kind: 'update.conf', setting: 'REBOOT_STRATEGY=off' }],
  [ENGINE, { kind: 'update.conf', setting: 'SERVER=disabled' }],
  [ZINCATI, { kind: 'zincati', setting: 'updates.enabled = false' }],
])

/** What is done to a daemon. */
interface Switch {
  readonly line: number
  /** What keeps it from running; absent: it runs. */
  readonly by?: 'mask' | 'stop' | 'disabling'
  readonly remark?: Pick<Remark, 'says' | 'remedy' | 'nature'>
}

export const filesOfSwitches = (config: Config, parsed: Parsed): readonly GivenFile[] =>
  [...SAME].flatMap(([unit, { kind, setting }]) => {
    const found = switchOf(unit, config, parsed)
    const { line = 1, by, remark } = found ?? {}
    // nothing is lost on a daemon that does not run
    const remarks = [...(remark ? [{ line, ...remark }] : []), ...(by ? [] : slipsAbout(unit, config, parsed))]
    if (found === undefined && remarks.length === 0) return []
    const name = by === undefined ? unit : `the ${by} of ${unit} (as a setting)`
    const text = by === undefined ? '' : `${'\n'.repeat(line - 1)}${setting}\n`
    return [{ name, text, kind, isLast: true, remarks: remarks.map((each) => ({ file: name, ...each })) }]
  })

function switchOf(unit: string, config: Config, parsed: Parsed): Switch | undefined {
  const entries = (['systemd', 'coreos'] as const).flatMap((section) =>
    config[section].units.flatMap((entry, index) => {
      const at = (field: string): number => lineOf(parsed, [section, 'units', index, field])
      return entry.name === unit ? [{ ...entry, section, at }] : []
    }),
  )
  const listed = entries.findLast(({ section, command }) => section === 'coreos' && command)
  const implied = impliedCommand(unit, config)
  const isStopped = (implied ?? listed?.command) === 'stop'

  const masked = entries.find(({ mask }) => mask)
  if (masked) {
    const isLate = masked.section === 'coreos' && !isStopped
    return { line: masked.at('mask'), by: 'mask', ...(isLate && { remark: LATE_MASK }) }
  }
  // systemd keeps a mask as such a link
  const link = config.storage.links.findIndex(
    ({ path, target }) => path === `/etc/systemd/system/${unit}` && target === '/dev/null',
  )
  if (link >= 0) return { line: lineOf(parsed, ['storage', 'links', link, 'target']), by: 'mask' }

  if (listed?.command === 'stop') {
    const line = listed.at('command')
    return isStopped ? { line, by: 'stop', remark: STOP } : { line, remark: undoneStop(unit) }
  }

  const disabled = entries.find(({ enabled, enable }) => enabled === false || enable === false)
  if (disabled === undefined) return undefined
  const line = disabled.at(disabled.enabled === false ? 'enabled' : 'enable')
  // Ignition undoes a preset, which is all that starts zincati, and cannot take a link out of /usr
  if (unit === ZINCATI && disabled.enabled === false) return { line, by: 'disabling' }
  const why = unit === ZINCATI ? 'the field for that is called enabled' : 'Flatcar starts it by a link in /usr'
  return { line, remark: { says: `disables ${unit}, which runs all the same: ${why}`, remedy: 'write mask: true' } }
}

/** The command that `coreos.update` gives the unit, after all that are listed. */
function impliedCommand(unit: string, { coreos: { update } }: Config): 'stop' | 'restart' | undefined {
  const strategy = update['reboot-strategy'] ?? update.reboot_strategy
  if (unit === LOCKSMITHD && strategy) return strategy === 'off' ? 'stop' : 'restart'
  return unit === ENGINE && (update.group || update.server) ? 'restart' : undefined
}

const STOP = {
  says: 'stops it anew at each boot: until cloud-config is applied, it runs',
  nature: 'note',
} as const

const LATE_MASK = {
  says: 'masks it when it may run already: in the first boot it then runs on',
  remedy: 'add command: stop',
  nature: 'note',
} as const

function undoneStop(unit: string): Pick<Remark, 'says' | 'remedy'> {
  const fields = unit === LOCKSMITHD ? 'reboot-strategy' : 'group or server'
  return {
    says: `stops ${unit}, which is started again at once, since coreos.update has a ${fields}`,
    remedy: unit === LOCKSMITHD ? 'write reboot-strategy: off' : 'take group and server out of coreos.update',
  }
}
