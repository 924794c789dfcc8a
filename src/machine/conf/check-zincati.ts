// What zincati makes of its files.

import { isGroupName } from '../../locksmith/fleetlock/protocol.ts'
import { closestName } from '../../runtime/meant.ts'
import { type Checked, inOrder } from './checked.ts'
import type { GivenFile } from './kind.ts'
import type { Remark } from './remark.ts'
import { timeMeant } from './values-meant.ts'
import { filledIn, NO_START, readZincati, type ZincatiConf, zincatiOrder, type ZincatiSetting } from './zincati.ts'
import { zincatiDoubts } from './zincati-doubts.ts'
import { zoneFile } from './zone-file.ts'

const STRATEGIES = ['immediate', 'periodic', 'fleet_lock'] as const

/** What a machine of a trial says of them. */
export function zincatiRemarks(conf: ZincatiConf): readonly Remark[] {
  const last = new Map(conf.settings.map((setting) => [setting.name, setting]))
  return [
    ...conf.remarks,
    ...strategyRemarks(last, conf),
    // what a strategy needs is looked at only where it is chosen
    ...(last.get('updates.strategy')?.text === 'periodic' ? conf.windows.flatMap(windowRemarks) : []),
    ...zoneRemarks(last),
    ...valueRemarks(last),
  ]
}

/** @param ownZone the time zone of the machine, if it is known */
export function checkZincati(files: readonly GivenFile[], ownZone?: string): Checked {
  const { read, masked } = zincatiOrder(files)
  const conf = readZincati(read)
  const last = new Map(conf.settings.map((setting) => [setting.name, setting]))
  const names = [...masked, ...read].map(({ name }) => name)
  const remarks = [
    ...masked.map(({ name }): Remark => ({
      file: name,
      line: 0,
      says: 'is not read: a file of the same name counts for more',
      nature: 'note',
    })),
    ...files.flatMap(({ remarks: own = [] }) => own),
    ...zincatiRemarks(conf),
    ...zincatiDoubts(conf),
  ]
  return {
    kind: 'zincati',
    files: names,
    daemons: ['zincati'],
    rows: [...conf.settings, ...conf.windows]
      .map((setting) => {
        const winner = last.get(setting.name)
        const where = winner && (winner.file === setting.file ? '' : `${winner.file}, `)
        const row = { file: setting.file, line: setting.line, setting: setting.name, read: { zincati: setting.text } }
        return winner && winner !== setting ? { ...row, overruledBy: `${where}line ${winner.line}` } : row
      })
      .toSorted((a, b) => names.indexOf(a.file) - names.indexOf(b.file) || a.line - b.line),
    outcome: outcome(last, conf, remarks, ownZone),
    remarks: inOrder(names, remarks),
  }
}

type Settings = ReadonlyMap<string, ZincatiSetting>

function outcome(
  settings: Settings,
  { windows }: ZincatiConf,
  remarks: readonly Remark[],
  ownZone = "the machine's own time zone",
): Checked['outcome'] {
  if (remarks.some(({ nature }) => nature === 'refused')) {
    return [{ about: 'updates', says: `none: ${NO_START} with these files` }]
  }
  if (settings.get('updates.enabled')?.text === 'false')
    return [{ about: 'updates', says: 'none: they are switched off' }]
  const zone = settings.get('updates.periodic.time_zone')?.text ?? 'UTC'
  const group = settings.get('identity.group')?.text ?? 'default'
  const strategy = settings.get('updates.strategy')?.text ?? ''
  const reboots =
    strategy === 'periodic'
      ? `by itself, ${windows.map(({ text }) => text).join('; ')} (${zone === 'localtime' ? ownZone : zone})`
      : strategy === 'fleet_lock'
        ? `by itself, with a slot of group ${group} from ${settings.get('updates.fleet_lock.base_url')?.text}`
        : 'by itself, as soon as an update is staged'
  return [
    { about: 'updates', says: 'as they come' },
    { about: 'reboots', says: reboots },
  ]
}

function strategyRemarks(settings: Settings, { windows }: ZincatiConf): readonly Remark[] {
  const strategy = settings.get('updates.strategy')
  const name = strategy?.text ?? ''
  const server = settings.get('updates.fleet_lock.base_url')
  const found: Remark[] = []
  const refuse = ({ file, line }: ZincatiSetting, says: string, remedy: string): void => {
    found.push({ file, line, says: `${says}: ${NO_START}`, remedy, nature: 'refused' })
  }
  if (strategy && name !== '' && !STRATEGIES.some((known) => known === name)) {
    const better =
      closestName(name.replaceAll('-', '_'), STRATEGIES) ??
      STRATEGIES.find((known) => known.replace('_', '') === name.replace(/[-_]/g, ''))
    // coreos/zincati #540 and #1103
    const why = name === 'marker_file' ? 'was only proposed, and which zincati 0.0.30 does not have' : 'there is not'
    refuse(
      strategy,
      `has the strategy "${name}", which ${why}`,
      better ? `write strategy = "${better}"` : `write ${STRATEGIES.join(', ')}`,
    )
  }
  if (strategy && name === 'periodic' && windows.length === 0) {
    refuse(
      strategy,
      'has the strategy periodic, and no file has a window',
      'add [[updates.periodic.window]] with days, start_time and length_minutes',
    )
  }
  if (strategy && name === 'fleet_lock' && (server?.text ?? '') === '') {
    refuse(
      strategy,
      'has the strategy fleet_lock, and no file names its server',
      'add base_url below [updates.fleet_lock]',
    )
  }
  const unused = name === 'periodic' ? undefined : windows[0]
  const instead = name === '' ? 'immediate, its default,' : name
  if (unused) {
    found.push({
      file: unused.file,
      line: unused.line,
      says: `has a window, which the strategy ${instead} does not look at`,
      remedy: 'add strategy = "periodic" below [updates]',
    })
  }
  if (server && name !== 'fleet_lock') {
    found.push({
      file: server.file,
      line: server.line,
      says: `names a FleetLock server, which the strategy ${instead} does not ask`,
      remedy: 'add strategy = "fleet_lock" below [updates]',
    })
  }
  return found
}

const DAY = /^(?:mon|tue|wed|thu|fri|sat|sun|monday|wednesday|thursday|friday|saturday|sunday)$/i

function windowRemarks({ file, value: { members, line: at } }: ZincatiSetting): readonly Remark[] {
  const [days, start, length] = ['days', 'start_time', 'length_minutes'].map((key) => members.get(key))
  const refuse = (line: number, says: string, remedy: string): Remark => ({
    file,
    line,
    says: `${says}: ${NO_START}`,
    remedy,
    nature: 'refused',
  })
  const found = (days?.items ?? []).flatMap(({ text, line }) => {
    if (DAY.test(text)) return []
    const why = /^tuesday$/i.test(text)
      ? 'has "Tuesday", which zincati has misspelt in its own list'
      : `has "${text}", which is no day`
    return [refuse(line, why, `write "${text.slice(0, 3)}", or Mon, Tue, Wed, Thu, Fri, Sat, Sun`)]
  })
  if (days?.kind === 'array' && days.items.length === 0) {
    found.push(refuse(days.line, 'has a window on no day', 'name some days'))
  }
  const [, hour, minute] = /^\+?(\d+):\+?(\d+)$/.exec(start?.text ?? '') ?? []
  if (start?.kind === 'string' && (hour === undefined || Number(hour) > 23 || Number(minute) > 59)) {
    found.push(
      refuse(
        start.line,
        `has "${start.text}", which is no time of day as hh:mm`,
        `write start_time = "${timeMeant(start.text) ?? 'hh:mm'}"`,
      ),
    )
  }
  const minutes = Number(length?.text)
  if (length?.kind === 'integer' && !(minutes > 0 && minutes <= 10_080)) {
    found.push(
      refuse(
        length.line ?? at,
        `has a window of ${length.text} minutes, expected 1 to 10080, which is a week`,
        `write length_minutes = ${minutes > 0 ? 10_080 : 60}`,
      ),
    )
  }
  return found
}

function zoneRemarks(settings: Settings): readonly Remark[] {
  const setting = settings.get('updates.periodic.time_zone')
  if (!setting || settings.get('updates.strategy')?.text !== 'periodic') return []
  const { file, line, name, text } = setting
  const better = zoneFile(text)
  if (text === 'localtime' || text === better) return []
  const why = better
    ? 'which is looked up as a file, where letter case counts'
    : 'expected localtime, or a name such as Europe/Berlin'
  const says = `has ${name} "${text}", ${why}: ${NO_START}`
  return [{ file, line, says, ...(better && { remedy: `write time_zone = "${better}"` }), nature: 'refused' }]
}

function valueRemarks(settings: Settings): readonly Remark[] {
  const found: Remark[] = []
  const strategy = settings.get('updates.strategy')?.text
  const check = (name: string, isGood: (text: string) => boolean, expected: string, only = strategy): void => {
    const setting = settings.get(name)
    if (!setting || only !== strategy || isGood(setting.text)) return
    const { file, line, text } = setting
    found.push({ file, line, says: `has ${name} "${text}", expected ${expected}: ${NO_START}`, nature: 'refused' })
  }
  const group = settings.get('identity.group')
  if (group?.text && !isGroupName(group.text)) {
    const { file, line, text } = group
    const says = `has identity.group "${text}", expected only A-Z a-z 0-9 . -: ${NO_START}`
    const remedy = `write group = "${text.trim().replaceAll(/[^a-z\d.]+/gi, '-')}"`
    found.push({ file, line, says, remedy, nature: 'refused' })
  }
  check('identity.rollout_wariness', (text) => Number(text) >= 0 && Number(text) <= 1, '0 to 1')
  check(
    'identity.node_uuid',
    (text) => text === '' || /^[\da-f]{32}$/i.test(text.replaceAll('-', '')),
    '32 hexadecimal digits',
  )
  check('agent.timing.steady_interval_secs', (text) => Number(text) > 0, 'more than 0')
  check(
    'updates.fleet_lock.base_url',
    (text) => text === '' || (/^https?:\/\//.test(text) && URL.canParse(filledIn(text))),
    'an http or https URL',
    'fleet_lock',
  )
  return found
}
