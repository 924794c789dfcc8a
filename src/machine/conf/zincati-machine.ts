// A machine of a trial that goes by files of zincati.

import type { ConfFile } from '../../updates/engine/update-conf-text.ts'
import type { MachineSpec, WindowSpec } from '../topology.ts'
import { windowWith } from '../window-times.ts'
import { zincatiRemarks } from './check-zincati.ts'
import { inOrder } from './checked.ts'
import type { ConfProblem } from './update-conf.ts'
import { readZincati, settingOf, type ZincatiConf, zincatiOrder } from './zincati.ts'

/** Where a machine of a trial has its one. */
export const ZINCATI_PATH = '/etc/zincati/config.d/55-updates.toml'

export interface ByZincati {
  readonly spec: MachineSpec
  readonly problems: readonly ConfProblem[]
  readonly remarks?: readonly string[]
}

/** @param files they count in the order of their names */
export function configuredByZincati(spec: MachineSpec, files: readonly ConfFile[]): ByZincati {
  const { read } = zincatiOrder(files)
  const conf = readZincati(read)
  const said = inOrder(
    read.map(({ name }) => name),
    zincatiRemarks(conf),
  )
  const value = (name: string): string | undefined => settingOf(conf, name)?.text
  const strategy = value('updates.strategy') ?? 'immediate'
  const window = strategy === 'periodic' ? windowOf(conf, value('updates.periodic.time_zone') ?? 'UTC') : undefined
  const rowOf = (file: string, line: number): string =>
    files.find(({ name }) => name === file)?.text.split('\n')[line - 1] ?? ''
  const problems = said
    .filter(({ nature }) => nature === 'refused')
    .map(({ file, line, says }) => ({ file, line, value: rowOf(file, line).trim().slice(0, 200), says }))
  const remarks = said.flatMap(({ line, says, nature }) => (nature ? [] : `line ${line} ${says}`))
  const server = strategy === 'fleet_lock' ? value('updates.fleet_lock.base_url') : undefined
  if (server !== undefined) remarks.unshift(`the FleetLock server of this trial stands for ${server}`)
  const rest = { problems, ...(remarks.length > 0 && { remarks }) }
  const isOff = problems.length > 0 || value('updates.enabled') === 'false'
  if (isOff) return { ...rest, spec: { ...spec, strategy: 'off', channel: undefined } }
  const { window: _, ...others } = spec
  if (strategy === 'fleet_lock') {
    return { ...rest, spec: { ...others, strategy: 'fleetlock', group: value('identity.group') || 'default' } }
  }
  return { ...rest, spec: { ...others, strategy: 'reboot', ...(window && { window }) } }
}

function windowOf({ windows }: ZincatiConf, zone: string): WindowSpec | undefined {
  const byTimes = new Map<string, { time: string; minutes: string; days: Set<string> }>()
  for (const { value } of windows) {
    const [time = '', minutes = ''] = ['start_time', 'length_minutes'].map((key) => value.members.get(key)?.text)
    const known = byTimes.get(`${time} ${minutes}`) ?? { time, minutes, days: new Set() }
    for (const { text } of value.members.get('days')?.items ?? []) known.days.add(dayOf(text))
    byTimes.set(`${time} ${minutes}`, known)
  }
  const times = [...byTimes.values()].map(({ time, minutes, days }) => {
    // a window that never closes is one that closes for a minute
    const most = (days.size === 7 ? 1 : 7) * 1_440 - 1
    return { days: [...days], time, length: `${Math.min(Number(minutes), most)}m` }
  })
  return windowWith(times, zone === 'localtime' ? undefined : zone)
}

const dayOf = (text: string): string => `${text.slice(0, 1).toUpperCase()}${text.slice(1, 3).toLowerCase()}`
