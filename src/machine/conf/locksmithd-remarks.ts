// What locksmithd makes of values that it has read: it looks at most of them only when a reboot is due.

import { parseGoDuration } from '../../locksmith/go-duration.ts'
import { parseWindow, scannedStart, WindowInvalid } from '../../locksmith/window.ts'
import { type Environment, LOCKSMITHD_STRATEGIES, variable, WINDOW_KEYS } from './locksmithd.ts'
import { closestName } from '../../runtime/meant.ts'
import { plain } from './misread.ts'
import type { Remark } from './remark.ts'
import { endpointsMeant, lengthMeant, startMeant } from './values-meant.ts'
import type { Written } from './written.ts'

/** It fails when a reboot is due, and again each time that systemd starts it. */
export const NEVER = 'the machine never reboots by itself'

const at = ({ file, line }: Written): Pick<Remark, 'file' | 'line'> => ({ file, line })

const read = (line: Written | undefined): string => line?.systemd?.value ?? ''

export function strategyRemarks(environment: Environment): readonly Remark[] {
  const line = environment.get('REBOOT_STRATEGY')
  if (line === undefined) return []
  const strategy = read(line)
  const says = (text: string, remedy: string, nature?: Remark['nature']): readonly Remark[] => [
    { ...at(line), says: text, remedy, ...(nature && { nature }) },
  ]
  if (strategy === '') {
    const meaning = 'sets REBOOT_STRATEGY to nothing, which is reboot: at once, and without the lock'
    return says(meaning, 'write REBOOT_STRATEGY=off, reboot or etcd-lock')
  }
  if (strategy === 'best-effort') {
    return says(
      `sets REBOOT_STRATEGY to best-effort, which locksmithd does not know since 0.6: ${NEVER}`,
      'write etcd-lock where etcd runs, and reboot elsewhere',
      'foreign',
    )
  }
  if (strategy === 'fleetlock') {
    return says(
      `sets REBOOT_STRATEGY to fleetlock, which is zincati's, and seatrial's: ${NEVER}`,
      'write etcd-lock, reboot or off',
      'foreign',
    )
  }
  if (LOCKSMITHD_STRATEGIES.some((name) => name === strategy)) return []
  const better = closestName(strategy, LOCKSMITHD_STRATEGIES) ?? SAME[line.meant.toLowerCase()]
  return says(
    `sets REBOOT_STRATEGY to ${JSON.stringify(strategy)}, which there is not: ${NEVER}`,
    better === undefined ? 'write etcd-lock, reboot or off' : `write REBOOT_STRATEGY=${better}`,
    'refused',
  )
}

/** What people write for a strategy that has another name. */
const SAME: Readonly<Record<string, string>> = {
  ...{ none: 'off', false: 'off', no: 'off', never: 'off', disabled: 'off', manual: 'off', disable: 'off' },
  ...{ etcd: 'etcd-lock', lock: 'etcd-lock', immediate: 'reboot', auto: 'reboot', on: 'reboot', yes: 'reboot' },
}

/** The window as locksmithd has it; undefined: none. */
export function windowOfLocksmithd(environment: Environment): { start: string; length: string } | undefined {
  const [start, length] = [variable(environment, WINDOW_KEYS.start), variable(environment, WINDOW_KEYS.length)]
  return start && length && { start: scannedStart(read(start)), length: read(length) }
}

export function windowRemarks(environment: Environment): readonly Remark[] {
  const [start, length] = [variable(environment, WINDOW_KEYS.start), variable(environment, WINDOW_KEYS.length)]
  const one = start ?? length
  if (one === undefined) return []
  if (start === undefined || length === undefined) {
    const [has, lacks] = start ? [start.key, 'REBOOT_WINDOW_LENGTH'] : [one.key, 'REBOOT_WINDOW_START']
    const says = `sets ${has}, and nothing sets ${lacks}: ${NEVER}`
    return [{ ...at(one), says, remedy: `add ${lacks}=${start ? '1h' : '04:00'}`, nature: 'refused' }]
  }
  return [...startRemarks(start), ...lengthRemarks(start, length), ...shadowed(environment)]
}

function startRemarks(line: Written): readonly Remark[] {
  const written = read(line)
  const scanned = scannedStart(written)
  const why = problemOf(scanned, '0s')
  if (why !== undefined) {
    const says = `has no usable start in ${line.key} (${why}): ${NEVER}`
    return [{ ...at(line), says, remedy: startRemedy(line), nature: 'refused' }]
  }
  const rest = written.trim().slice(scanned.trim().length)
  if (rest === '' || scanned === written) return []
  if (/^:00?$/.test(rest)) {
    return [{ ...at(line), says: `has seconds in ${line.key}, which locksmithd does not read`, nature: 'note' }]
  }
  const says = `has ${line.key} read as ${scanned}: locksmithd drops the "${rest}"`
  return [{ ...at(line), says, remedy: startRemedy(line) }]
}

function startRemedy(line: Written): string {
  const { days, time, zone } = startMeant(read(line))
  const clock = time ?? 'HH:MM'
  const start = days[0] === undefined ? clock : `"${days[0]} ${clock}"`
  return [
    `write ${line.key}=${days.length > 1 ? `${clock} for each day, or ${start} for one day of the week` : start}`,
    ...(time === undefined ? ['from 00:00 to 23:59'] : []),
    ...(zone === undefined ? [] : [`which is in the machine's own time zone: link /etc/localtime to that of ${zone}`]),
  ].join(', ')
}

function lengthRemarks(start: Written, line: Written): readonly Remark[] {
  const text = read(line)
  // by the start as it was meant, so that one mistake is not told as two
  const isWeekly = startMeant(read(start)).days.length > 0
  const why = problemOf(isWeekly ? 'Mon 0:00' : '0:00', text)
  if (why === undefined) return parseGoDuration(text) === 0 ? ofNoLength(line) : []
  const says = `has no usable length in ${line.key} (${why}): ${NEVER}`
  const meant = lengthMeant(text, isWeekly)
  const remedy = meant === undefined ? 'write hours and minutes, as in 1h30m' : `write ${line.key}=${meant}`
  return [{ ...at(line), says, remedy, nature: 'refused' }]
}

/** locksmithd takes it, and whoever writes it may mean "no window" as well as "never". */
const ofNoLength = (line: Written): readonly Remark[] => [
  {
    ...at(line),
    says: `has ${line.key}=${read(line)}: the window is open for no time`,
    remedy: `write ${line.key}=1h, or remove the window to reboot at any time, or write REBOOT_STRATEGY=off`,
  },
  {
    ...at(line),
    says: 'does not keep the machine from rebooting: locksmithd waits for the start, and does not look at the window again',
    nature: 'note',
  },
]

/** Both names of a setting, with different values: locksmithd takes its own. */
const shadowed = (environment: Environment): readonly Remark[] =>
  Object.values(WINDOW_KEYS).flatMap(([own, common]) => {
    const [first, second] = [environment.get(own), environment.get(common)]
    if (!first || !second || read(first) === '' || read(first) === read(second)) return []
    return [{ ...at(second), says: `sets ${common}, which ${own} overrules`, remedy: `remove one of the two` }]
  })

function problemOf(start: string, length: string): string | undefined {
  try {
    parseWindow(start, length, 'UTC')
    return undefined
  } catch (error) {
    if (error instanceof WindowInvalid) return error.message
    throw error
  }
}

const TLS = ['LOCKSMITHD_ETCD_CAFILE', 'LOCKSMITHD_ETCD_CERTFILE', 'LOCKSMITHD_ETCD_KEYFILE'] as const

/** What etcd-lock needs; the other strategies never ask etcd. */
export function etcdRemarks(environment: Environment): readonly Remark[] {
  const strategy = environment.get('REBOOT_STRATEGY')
  if (strategy === undefined || read(strategy) !== 'etcd-lock') return []
  const found: Remark[] = []
  const endpoint = variable(environment, ['LOCKSMITHD_ENDPOINT'])
  const given = TLS.flatMap((key) => variable(environment, [key]) ?? [])
  const bad = read(endpoint)
    .split(',')
    .find((each) => !/^https?:\/\/\S+$/.test(each.trim()))
  if (endpoint && bad !== undefined) {
    const remedy = `write LOCKSMITHD_ENDPOINT=${plain(endpointsMeant(endpoint.meant, given.length > 0))}`
    found.push({ ...at(endpoint), says: `has an endpoint that is no URL (${JSON.stringify(bad)}): ${NEVER}`, remedy })
  }
  const missing = TLS.filter((key) => variable(environment, [key]) === undefined)
  if (given[0] && missing.length > 0) {
    const says = `sets ${given[0].key} without ${missing.join(' and ')}: locksmithd needs all three, or ${NEVER}`
    found.push({ ...at(given[0]), says, remedy: `add ${missing.join(' and ')}` })
  }
  const says = "needs etcd's API v2: off by default since etcd 3.4 (--enable-v2), and gone with 3.6"
  return [...found, { ...at(strategy), says, nature: 'note' }]
}
