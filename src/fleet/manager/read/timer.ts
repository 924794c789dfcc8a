// A timer as its unit file has it.
//
// Source: systemd.timer(5). When it starts its unit exactly (`AccuracySec=`) is left to systemd, and is at once here.

import type { UnitOption } from '../../unit-file/unit-file.ts'
import type { UnitName } from '../../unit.ts'
import { type CalendarEvent, parseCalendar } from './calendar.ts'
import { BadSetting } from './command-line.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'
import { parseTimeSpan } from './time-span.ts'
import { triggered } from './trigger.ts'

/** What a length of time is counted from: the start of the timer, the boot, or the last start or end of its unit. */
export type TimerBase = 'active' | 'boot' | 'unit-active' | 'unit-inactive'

export interface Timer {
  readonly unit: UnitName
  readonly after: readonly { readonly base: TimerBase; readonly ms: number }[]
  readonly calendar: readonly CalendarEvent[]
  /** Each start is put off by a random time below this. */
  readonly randomDelayMs: number
}

const BASES: Readonly<Record<string, TimerBase>> = {
  ...{ OnActiveSec: 'active', OnBootSec: 'boot', OnStartupSec: 'boot' },
  ...{ OnUnitActiveSec: 'unit-active', OnUnitInactiveSec: 'unit-inactive' },
}

/** Whether a line of a timer is meant to give a time, and gives none. What a specifier stands for is not known here. */
export function isUnreadTime({ section, name, value }: UnitOption): boolean {
  if (section !== 'Timer' || value.trim() === '' || value.includes('%')) return false
  if (name === 'OnCalendar') return parseCalendar(value) === undefined
  return Object.hasOwn(BASES, name) && parseTimeSpan(value) === undefined
}

/** @throws BadSetting */
export function readTimer(unit: UnitName, settings: Settings, expand: Expand): Timer {
  let after: Timer['after'] = []
  let calendar: readonly CalendarEvent[] = []
  for (const { name, value } of settings.among('Timer', { ...BASES, OnCalendar: true })) {
    const base = BASES[name]
    if (value.trim() === '') {
      ;[after, calendar] = [[], []] // any of them takes back all
    } else if (base) {
      const ms = parseTimeSpan(value)
      if (ms !== undefined) after = [...after, { base, ms }]
    } else {
      const event = parseCalendar(expand(value) ?? '')
      if (event) calendar = [...calendar, event]
    }
  }
  if (after.length + calendar.length === 0) throw new BadSetting('the timer says no time that systemd understands')
  const randomDelayMs = settings.last('Timer', ['RandomizedDelaySec'], parseTimeSpan) ?? 0
  return { unit: triggered(unit, settings.last('Timer', ['Unit'], expand)), after, calendar, randomDelayMs }
}
