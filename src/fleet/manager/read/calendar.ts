// Times of the calendar as systemd writes them: `daily`, `Mon..Fri 09:00`, `*-*-01 04:00:00`, `*:0/15`.
//
// Source: systemd.time(7), "Calendar Events".

export interface CalendarEvent {
  /** 0 is Monday; absent: any day. */
  readonly weekdays?: ReadonlySet<number> | undefined
  readonly years: Numbers
  readonly months: Numbers
  readonly days: Numbers
  /** The days are counted from the end of the month, the last being 1. */
  readonly fromEnd: boolean
  readonly hours: Numbers
  readonly minutes: Numbers
  readonly seconds: Numbers
  /** An IANA name. */
  readonly zone: string
}

/** Some of the numbers of a range, in order. */
type Numbers = readonly number[]

const SHORT: Readonly<Record<string, string>> = {
  minutely: '*-*-* *:*:00',
  hourly: '*-*-* *:00:00',
  daily: '*-*-* 00:00:00',
  monthly: '*-*-01 00:00:00',
  weekly: 'Mon *-*-* 00:00:00',
  yearly: '*-01-01 00:00:00',
  annually: '*-01-01 00:00:00',
  quarterly: '*-01,04,07,10-01 00:00:00',
  semiannually: '*-01,07-01 00:00:00',
}
const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun']
const LAST_YEAR = 2199

/** Undefined: the text is no time of the calendar. */
export function parseCalendar(text: string): CalendarEvent | undefined {
  const short = SHORT[text.trim().toLowerCase()]
  const parts = (short ?? text).trim().split(/\s+/)
  const zone = zoneOf(parts.at(-1) ?? '')
  if (zone !== undefined) parts.pop()
  const weekdays = /^[a-z]/i.test(parts[0] ?? '') ? weekdaysOf(parts.shift() as string) : undefined
  const date = /[-~]/.test(parts[0] ?? '') ? parts.shift() : undefined
  const time = parts.shift()
  if (parts.length > 0 || weekdays === 'none' || (!weekdays && date === undefined && time === undefined))
    return undefined
  const [, year = '*', month = '*', separator = '-', day = '*'] =
    /^(?:([^-~]+)-)?([^-~]+)([-~])([^-~]+)$/.exec(date ?? '*-*-*') ?? (date === undefined ? [] : ['', '!'])
  const [, hour = '!', minute = '!', second = '0'] = /^([^:]+):([^:]+)(?::([^:]+))?$/.exec(time ?? '0:0:0') ?? []
  const event = {
    years: numbers(year, 1970, LAST_YEAR),
    months: numbers(month, 1, 12),
    days: separator === '~' ? fromLast(day) : numbers(day, 1, 31),
    hours: numbers(hour, 0, 23),
    minutes: numbers(minute, 0, 59),
    seconds: numbers(second.replace(/\.\d+/g, ''), 0, 59),
  }
  if (Object.values(event).some((each) => each.length === 0)) return undefined
  return { ...event, fromEnd: separator === '~', zone: zone ?? 'UTC', ...(weekdays && { weekdays }) }
}

function zoneOf(text: string): string | undefined {
  if (text === 'UTC') return text
  if (!/^[A-Z][A-Za-z_]+\/[A-Za-z_/]+$/.test(text)) return undefined
  try {
    return Temporal.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(text).timeZoneId
  } catch {
    return undefined
  }
}

function weekdaysOf(text: string): ReadonlySet<number> | 'none' {
  const days = new Set<number>()
  for (const part of text.replace(/,$/, '').split(',')) {
    const [from = -1, to = from] = part.split(/\.\.|-/).map((name) => DAYS.indexOf(name.slice(0, 3).toLowerCase()))
    if (from < 0 || to < from) return 'none'
    for (let day = from; day <= to; day++) days.add(day)
  }
  return days
}

/** Such as `*`, `5`, `1..5`, `0/15` and lists of them; empty: it is nothing of the kind. */
function numbers(text: string, least: number, greatest: number): Numbers {
  const found = new Set<number>()
  for (const part of text.split(',')) {
    const [, start = '', end, step] = /^(\*|\d+)(?:\.\.(\d+))?(?:\/(\d+))?$/.exec(part) ?? []
    if (start === '' || step === '0') return []
    const from = start === '*' ? least : Number(start)
    const to = Number(end ?? (start === '*' || step !== undefined ? greatest : start))
    if (from < least || to > greatest || from > to) return []
    for (let number = from; number <= to; number += Number(step ?? 1)) found.add(number)
  }
  return [...found].sort((a, b) => a - b)
}

/** Days from the end of a month on, the last being 1: `7/1` is its last week. */
function fromLast(text: string): Numbers {
  const [, first, step] = /^(\d+)\/(\d+)$/.exec(text) ?? []
  if (first === undefined || step === undefined) return numbers(text, 1, 31)
  return numbers(`1..${first}`, 1, 31).filter((day) => (Number(first) - day) % Number(step) === 0)
}

/** The first such time after a moment, both Unix time in milliseconds; Infinity: it never comes. */
export function nextTime(event: CalendarEvent, after: number): number {
  const start = Temporal.Instant.fromEpochMilliseconds(Math.floor(after)).toZonedDateTimeISO(event.zone)
  const today = start.toPlainDate()
  const last = event.years.at(-1) ?? 0
  for (let date = today; date.year <= last; date = nextDate(event, date)) {
    if (!isOn(event, date)) continue
    const from = date.equals(today) ? start.hour * 60 + start.minute : 0
    for (const hour of event.hours) {
      for (const minute of event.minutes) {
        if (hour * 60 + minute < from) continue
        for (const second of event.seconds) {
          const time = date.toZonedDateTime({ timeZone: event.zone, plainTime: { hour, minute, second } })
          if (time.epochMilliseconds > after) return time.epochMilliseconds
        }
      }
    }
  }
  return Infinity
}

/** The next day, or the first of the next month that is wanted. */
function nextDate({ years, months }: CalendarEvent, date: Temporal.PlainDate): Temporal.PlainDate {
  if (years.includes(date.year) && months.includes(date.month)) return date.add({ days: 1 })
  return date.with({ day: 1 }).add({ months: 1 })
}

function isOn({ years, months, days, fromEnd, weekdays }: CalendarEvent, date: Temporal.PlainDate): boolean {
  const day = fromEnd ? date.daysInMonth - date.day + 1 : date.day
  const isWanted = years.includes(date.year) && months.includes(date.month) && days.includes(day)
  return isWanted && (weekdays?.has(date.dayOfWeek - 1) ?? true)
}
