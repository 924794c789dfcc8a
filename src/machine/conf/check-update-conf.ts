// What update_engine and locksmithd make of the files of a Flatcar machine: update.conf, the vendor's and its own, and drop-ins of
// locksmithd.service.

import { DEFAULT_GROUP, DEFAULT_SERVER, isServer } from '../../updates/engine/update-conf.ts'
import { parseGoDuration } from '../../locksmith/go-duration.ts'
import { scannedStart } from '../../locksmith/window.ts'
import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import { type Checked, inOrder, type Row } from './checked.ts'
import { type DropIn, dropIn } from './drop-in.ts'
import { LOCKSMITHD_STRATEGIES, variable, WINDOW_KEYS } from './locksmithd.ts'
import { NEVER, windowOfLocksmithd } from './locksmithd-remarks.ts'
import type { Remark } from './remark.ts'
import { type ReadConf, readUpdateConf } from './update-conf.ts'
import { isChannelName, isForLocksmithd, isForUpdateEngine, updateConfRemarks } from './update-conf-remarks.ts'
import type { Written } from './written.ts'

const DAEMONS = ['update_engine', 'locksmithd'] as const

/**
 * @param files update.conf files, the least important first
 * @param dropIns of locksmithd.service, in the order in which systemd reads them
 * @param zone the time zone of the machine, if it is known
 */
export function checkUpdateConf(files: readonly ConfFile[], dropIns: readonly ConfFile[], zone?: string): Checked {
  const units = dropIns.map(dropIn)
  const inherited = units.flatMap(({ lines }) => lines)
  const read = readUpdateConf(files.toReversed(), inherited)
  const names = [...dropIns, ...files].map(({ name }) => name)
  const remarks = [...problemRemarks(read), ...dropInRemarks(units, read), ...updateConfRemarks(read)]
  return {
    kind: 'update.conf',
    files: names,
    daemons: DAEMONS,
    rows: [...inherited, ...read.lines].map((line) => rowOf(line, read)),
    outcome: [
      { about: 'updates', says: updates(read) },
      { about: 'reboots', says: reboots(read, remarks, zone) },
    ],
    remarks: inOrder(names, withoutEffects(remarks)),
  }
}

/** A value that no daemon can use is no news where the line says why it is read so. */
function withoutEffects(remarks: readonly Remark[]): readonly Remark[] {
  const told = new Set(remarks.flatMap(({ file, line, nature }) => (nature === undefined ? `${file}:${line}` : [])))
  return remarks.filter(({ file, line, nature }) => nature !== 'refused' || !told.has(`${file}:${line}`))
}

function rowOf(line: Written, { lines, environment }: ReadConf): Row {
  const { file, line: number, key, meant, updateEngine, systemd } = line
  const engine = isForUpdateEngine(key) && updateEngine !== undefined ? { update_engine: has(updateEngine, key) } : {}
  const own = has(systemd, key)
  const isStart = WINDOW_KEYS.start.some((name) => name === key)
  const locks = isForLocksmithd(key) ? { locksmithd: own !== null && isStart ? scannedStart(own) : own } : {}
  const read = { ...engine, ...locks }
  const winner = isForLocksmithd(key)
    ? environment.get(key)
    : lines.findLast((other) => other.updateEngine?.key === key)
  const found = Object.values(read).some((value) => value !== null)
  return {
    ...{ file, line: number, setting: key, read },
    ...(Object.values(read).some((value) => value !== meant) && { meant }),
    ...(found && winner && winner !== line && { overruledBy: place(winner, file) }),
  }
}

const has = (reading: Written['systemd'], key: string): string | null => (reading?.key === key ? reading.value : null)

const place = ({ file, line }: Written, from: string): string =>
  file === from ? `line ${line}` : `${file}, line ${line}`

function updates({ conf: { group, server }, lines }: ReadConf): string {
  const set = lines.findLast(({ updateEngine }) => updateEngine?.key === 'SERVER')
  if (!isServer(server))
    return `none: it asks nobody, since SERVER is ${JSON.stringify(set?.updateEngine?.value ?? '')}`
  const where = server === DEFAULT_SERVER ? "Flatcar's server" : server
  if (!isChannelName(group)) return `none: there is no channel ${JSON.stringify(group)} at ${where}`
  const isSet = lines.some(({ updateEngine }) => updateEngine?.key === 'GROUP')
  return `from ${isSet ? group : `the channel of its image, or else ${DEFAULT_GROUP},`} at ${where}`
}

function reboots({ conf, environment }: ReadConf, remarks: readonly Remark[], zone: string | undefined): string {
  const strategy = variable(environment, ['REBOOT_STRATEGY'])?.systemd?.value ?? 'reboot'
  if (strategy === 'off') return 'only when somebody reboots it'
  if (!LOCKSMITHD_STRATEGIES.some((name) => name === strategy) || remarks.some(({ says }) => says.endsWith(NEVER))) {
    return 'never by itself: locksmithd fails whenever a reboot is due'
  }
  const window = windowOfLocksmithd(environment)
  const when = window ? `${windowWords(window)} (${zone ?? "the machine's own time zone"})` : 'at any time'
  if (strategy === 'reboot') return `by itself, ${when}, without a lock`
  const group = conf.lockGroup === '' ? 'the default group' : `group ${conf.lockGroup}`
  const endpoint = variable(environment, ['LOCKSMITHD_ENDPOINT'])?.systemd?.value ?? 'http://127.0.0.1:2379'
  return `by itself, ${when}, with the lock of ${group} at ${endpoint}`
}

function windowWords({ start, length }: { readonly start: string; readonly length: string }): string {
  const [time = start, day] = start.trim().split(/\s+/).toReversed()
  const hours = parseGoDuration(length) === 0 ? `at ${time}` : `from ${time} for ${length}`
  return `each ${day ?? 'day'} ${hours}`
}

/** Lines that no daemon reads; a value that none can use is told with its key. */
const problemRemarks = ({ problems }: ReadConf): readonly Remark[] =>
  problems.flatMap(({ file, line, value, says }) =>
    says.startsWith('The ')
      ? {
          file,
          line,
          says: `${says.replace(/^The (?:line|file) /, '').replace(/\.$/, '')} (${value.slice(0, 60)})`,
          nature: 'refused',
        }
      : [],
  )

function dropInRemarks(units: readonly DropIn[], { environment }: ReadConf): readonly Remark[] {
  return units.flatMap(({ lines, remarks, environmentFiles, readsNoFiles }) => [
    ...remarks,
    ...lines.flatMap((line): readonly Remark[] => {
      const at = { file: line.file, line: line.line }
      if (isForUpdateEngine(line.key)) {
        const says = `sets ${line.key} for locksmithd, which does not read it: update_engine reads files only`
        return [{ ...at, says, remedy: `write ${line.key}=${line.meant} in /etc/flatcar/update.conf` }]
      }
      if (line.key.startsWith('LOCKSMITHCTL_')) {
        const better = line.key.replace('CTL_', 'D_')
        return [
          { ...at, says: `sets ${line.key}, which only locksmithctl reads`, remedy: `write ${better}=${line.meant}` },
        ]
      }
      if (line.systemd?.value !== line.meant) {
        const says = `has a space outside of quotes, so ${line.key} is only ${JSON.stringify(line.systemd?.value)}`
        return [{ ...at, says, remedy: `write Environment="${line.key}=${line.meant}"` }]
      }
      const winner = environment.get(line.key)
      const isOfUnit = units.some((unit) => unit.lines.some((each) => each === winner)) // to overrule is what drop-ins are for
      if (winner === undefined || isOfUnit || winner.systemd?.value === line.systemd?.value) return []
      const says = `sets ${line.key}, which ${winner.file}, line ${winner.line}, overrules: files count for more than Environment=`
      return [{ ...at, says, remedy: `write ${line.key}=${line.meant} in /etc/flatcar/update.conf` }]
    }),
    ...environmentFiles.map((path): Remark => ({
      file: lines[0]?.file ?? '',
      line: 0,
      says: `reads ${path} too, which counts for more than update.conf`,
      nature: 'note',
    })),
    ...(readsNoFiles
      ? [
          {
            file: lines[0]?.file ?? '',
            line: 0,
            says: 'has an empty EnvironmentFile=, so locksmithd reads no update.conf',
            nature: 'note',
          } as const,
        ]
      : []),
  ])
}
