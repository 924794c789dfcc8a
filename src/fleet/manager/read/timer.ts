// A timer as its unit file has it.
//
// Source: systemd.timer(5). When it starts its unit exactly (`AccuracySec=`) is left to systemd, and is at once here.

import type { UnitName } from '../../unit.ts'
import { type CalendarEvent, parseCalendar } from './calendar.ts'
import { BadSetting } from './command-line.ts'
import type { Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'
import { parseTimeSpan } from './time-span.ts'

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

const TIMES = { ...BASES, OnCalendar: true }

/** Nothing here sets a machine's clock in a way that systemd hears of, or its time zone. */
const OTHER_REASONS = ['OnClockChange', 'OnTimezoneChange']

/**
 * @param unit the one that it starts
 * @throws BadSetting
 */
export function readTimer(settings: Settings, expand: Expand, unit: UnitName): Timer {
  const times = settings.all('Timer', TIMES, timeOf, expand)
  const others = OTHER_REASONS.filter((name) => settings.flag('Timer', name))
  if (times.length + others.length === 0) throw new BadSetting('the timer says no time that systemd understands')
  return {
    unit,
    after: times.filter((time) => 'base' in time),
    calendar: times.filter((time) => 'event' in time).map(({ event }) => event),
    randomDelayMs: settings.span('Timer', 'RandomizedDelaySec') ?? 0,
  }
}

function timeOf(text: string, name: string): Timer['after'][number] | { readonly event: CalendarEvent } | undefined {
  const base = BASES[name]
  if (base === undefined) {
    const event = parseCalendar(text)
    return event && { event }
  }
  const ms = parseTimeSpan(text)
  return ms === undefined ? undefined : { base, ms }
}
