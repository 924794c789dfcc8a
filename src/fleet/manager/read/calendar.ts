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
  anually: '*-01-01 00:00:00',
  quarterly: '*-01,04,07,10-01 00:00:00',
  semiannually: '*-01,07-01 00:00:00',
  'semi-annually': '*-01,07-01 00:00:00',
  biannually: '*-01,07-01 00:00:00',
  'bi-annually': '*-01,07-01 00:00:00',
}
const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']
const LAST_YEAR = 2199

/** Undefined: the text is no time of the calendar. */
export function parseCalendar(text: string): CalendarEvent | undefined {
  const words = text.trim().split(/\s+/)
  const zone = words.length > 1 ? zoneOf(words.at(-1) ?? '') : undefined
  const parts = inFull(words.slice(0, zone === undefined ? undefined : -1).join(' ')).split(' ')
  const weekdays = /^[a-z]/i.test(parts[0] ?? '') ? weekdaysOf(parts.shift() as string) : undefined
  const date = /[-~]/.test(parts[0] ?? '') ? parts.shift() : undefined
  const time = parts.shift()
  if (parts.length > 0 || weekdays === 'none' || (!weekdays && date === undefined && time === undefined))
    return undefined
  const [, year = '*', month = '*', separator = '-', day = '*'] =
    /^(?:([^-~]+)-)?([^-~]+)([-~])([^-~]+)$/.exec(date ?? '*-*-*') ?? (date === undefined ? [] : ['', '!'])
  const [, hour = '!', minute = '!', second = '0'] = /^([^:]+):([^:]+)(?::([^:]+))?$/.exec(time ?? '0:0:0') ?? []
  const event = {
    years: numbers(withCentury(year), 1970, LAST_YEAR),
    months: numbers(month, 1, 12),
    days: separator === '~' ? fromLast(day) : numbers(day, 1, 31),
    hours: numbers(hour, 0, 23),
    minutes: numbers(minute, 0, 59),
    seconds: numbers(second.replace(/\.\d+/g, ''), 0, 59),
  }
  if (Object.values(event).some((each) => each.length === 0)) return undefined
  return { ...event, fromEnd: separator === '~', zone: zone ?? 'UTC', ...(weekdays && { weekdays }) }
}

/** A word such as `daily`, or Unix time after `@`, as a date and a time. */
function inFull(text: string): string {
  if (/^@\d{1,10}$/.test(text))
    return Temporal.Instant.fromEpochMilliseconds(Number(text.slice(1)) * 1_000)
      .toString()
      .slice(0, 19)
      .replace('T', ' ')
  const word = text.toLowerCase()
  return (Object.hasOwn(SHORT, word) && SHORT[word]) || text
}

const withCentury = (years: string): string =>
  years.replaceAll(/(?<![\d/])\d\d?(?!\d)/g, (year) => String(Number(year) + (Number(year) < 70 ? 2000 : 1900)))

/** systemd looks for a file of that name, so its letter case counts. */
function zoneOf(text: string): string | undefined {
  if (text.toUpperCase() === 'UTC') return 'UTC'
  if (!/^[A-Z][\w/+-]+$/.test(text)) return undefined
  try {
    return Temporal.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(text).timeZoneId === text ? text : undefined
  } catch {
    return undefined
  }
}

const dayOf = (name: string): number => DAYS.findIndex((day) => [day, day.slice(0, 3)].includes(name.toLowerCase()))

function weekdaysOf(text: string): ReadonlySet<number> | 'none' {
  const days = new Set<number>()
  for (const part of text.replace(/,$/, '').split(',')) {
    const [from = -1, to = from, more] = part.split(/\.\.|-/).map(dayOf)
    if (from < 0 || to < from || more !== undefined) return 'none'
    for (let day = from; day <= to; day++) days.add(day)
  }
  return days
}

/** `*`, or a list of such as `5`, `1..5` and `0/15`; empty: it is nothing of the kind, as cron's star with a step is not. */
function numbers(text: string, least: number, greatest: number): Numbers {
  const found = new Set<number>()
  for (const part of text === '*' ? [`${least}..${greatest}`] : text.split(',')) {
    const [, start, end, step] = /^(\d+)(?:\.\.(\d+))?(?:\/(\d+))?$/.exec(part) ?? []
    if (start === undefined || Number(step) === 0) return []
    const from = Number(start)
    const to = Number(end ?? (step === undefined ? start : greatest))
    if (from < least || to > greatest || from > to || (end === undefined && from + Number(step ?? 0) > to)) return []
    for (let number = from; number <= to; number += Number(step ?? 1)) found.add(number)
  }
  return [...found].sort((a, b) => a - b)
}

/** Days from the end of a month on, the last being 1: `7/1` is its last week. */
function fromLast(text: string): Numbers {
  const [, first, step] = /^(\d+)\/(\d+)$/.exec(text) ?? []
  if (first === undefined || step === undefined) return numbers(text, 1, text === '*' ? 31 : 28)
  if (Number(step) >= Number(first)) return []
  return numbers(`1..${first}`, 1, 28).filter((day) => (Number(first) - day) % Number(step) === 0)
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
          // a time that daylight saving leaves out does not come
          if (time.epochMilliseconds > after && time.hour === hour) return time.epochMilliseconds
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
