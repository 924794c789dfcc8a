// Reboot windows: the hours of each day, or of one day of the week, in which a machine may reboot. It may have several of them, and
// dates on which it does not reboot at all.
//
// A window begins at a wall-clock time of a time zone and lasts an absolute length, so on the days on which the clocks
// change its end moves on the wall clock. Source: locksmith's pkg/timeutil/periodic.go. Other than there a time of day has
// to be digits, a colon and digits and nothing else (see scannedStart), and any window is refused before it is needed, not when.

import { isRangeError } from '../runtime/range-error.ts'
import { remembered } from '../runtime/remembered.ts'
import { GoDurationInvalid, parseGoDuration } from './go-duration.ts'
import { offsetMs } from './zone-offset.ts'

const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun']
const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const WEEK_DAYS = 7

/** The start, the length or the time zone of a window cannot be used. The message is locksmith's where it has one. */
export class WindowInvalid extends Error {
  readonly code = 'WINDOW_INVALID'
}

export interface RebootWindow {
  readonly hour: number
  readonly minute: number
  /** 1 is Monday, 7 is Sunday; absent: every day. */
  readonly weekday?: number
  readonly lengthMs: number
  /** An IANA name, such as `Europe/Berlin`. */
  readonly zone: string
  /** What was last worked out, since whoever asks asks often. It holds from one start up to the next. */
  readonly remembered: { start: number; next: number; whole?: Span & { readonly since: number } }
  /** Further windows of the same machine. */
  readonly also?: readonly RebootWindow[]
  /** When none of them is open. */
  readonly closed?: readonly Span[]
}

/** Two Unix times in milliseconds. Both belong to it. */
export interface Span {
  readonly from: number
  readonly to: number
}

/**
 * @param start `[Day ]H:M`: a three-letter day in any case, hours 0 to 23, minutes 0 to 59
 * @param length a Go duration from 0 (an instant) up to, but not including, a day, or a week where a day is named
 * @param zone the IANA name of the time zone whose wall clock `start` means
 * @throws WindowInvalid
 */
export function parseWindow(start: string, length: string, zone: string): RebootWindow {
  if ((start === '') !== (length === '')) {
    throw new WindowInvalid('Either both or neither $REBOOT_WINDOW_START and $REBOOT_WINDOW_LENGTH must be set')
  }
  const fields = start.split(/\s+/).filter((field) => field !== '')
  if (fields.length < 1 || fields.length > 2) throw new WindowInvalid('wrong number of fields')
  const time = timeOf(fields.at(-1) as string)
  const weekday = fields.length === 2 ? weekdayOf(fields[0] as string) : undefined
  const lengthMs = lengthOf(length)
  const periodMs = (weekday === undefined ? 1 : WEEK_DAYS) * DAY_MS
  if (lengthMs < 0) throw new WindowInvalid('duration cannot be negative')
  if (lengthMs >= periodMs) throw new WindowInvalid('duration cannot exceed period')
  const remembered = { start: Infinity, next: -Infinity }
  return { ...time, ...(weekday === undefined ? {} : { weekday }), lengthMs, zone: zoneOf(zone), remembered }
}

/**
 * A start as locksmithd takes it: Go's Sscanf reads `H:M`, perhaps with signs, and drops what follows. So `04:00:00` and `4:00pm` are
 * four in the morning.
 */
export const scannedStart = (start: string): string =>
  start.replace(
    /([+-]?)(\d+):([+-]?)(\d+)\S*\s*$/,
    (all, before: string, hour: string, within: string, minute: string) =>
      (before === '-' && Number(hour) > 0) || (within === '-' && Number(minute) > 0) ? all : `${hour}:${minute}`,
  )

/** A window that never closes: with dates on which it does, it is all that a machine goes by. */
export const alwaysOpen = (zone: string): RebootWindow => ({
  ...parseWindow('0:00', '0s', zone),
  lengthMs: Infinity,
})

/**
 * How long until the window opens, in milliseconds; 0 or less, since its start, while it is open. The moment at which it
 * closes still belongs to it.
 * @param at Unix time in milliseconds
 */
export const durationToStart = (window: RebootWindow, at: number): number => openAround(window, at).from - at

/** Whether a machine may reboot at this Unix time in milliseconds. */
export const isOpen = (window: RebootWindow, at: number): boolean => durationToStart(window, at) <= 0

/** When the window that is open at this Unix time in milliseconds opened, and when none is any more; or else the next. */
export function openAround(window: RebootWindow, at: number): Span {
  const { also, closed, remembered } = window
  if (also === undefined && closed === undefined) return openOnce(window, at)
  const { whole } = remembered
  if (whole !== undefined && whole.since <= at && at <= whole.to) return whole
  const found = { ...openBetween([window, ...(also ?? [])], closed ?? [], at), since: at }
  remembered.whole = found
  return found
}

function openBetween(windows: readonly RebootWindow[], closed: readonly Span[], at: number): Span {
  for (let since = at; ;) {
    const { from, to } = openTogether(windows, since)
    const start = Math.max(from, since)
    const out = closed.find((span) => span.from <= start && start <= span.to)
    if (out === undefined) {
      const ended = closed.filter((span) => span.to < start).map((span) => span.to + 1)
      const ahead = closed.filter((span) => span.from > start).map((span) => span.from - 1)
      return { from: Math.max(from, ...ended), to: Math.min(to, ...ahead) }
    }
    since = out.to + 1
  }
}

/** Windows that overlap or meet are one. */
function openTogether(windows: readonly RebootWindow[], at: number): Span {
  const soonest = windows.map((window) => openOnce(window, at)).toSorted((a, b) => a.from - b.from)
  const from = soonest[0]?.from ?? Infinity
  let to = soonest[0]?.to ?? Infinity
  // there may be no gap at all between them
  while (to < at + WEEK_DAYS * DAY_MS) {
    const until = Math.max(
      ...windows.map((window) => openOnce(window, to)).map((span) => (span.from <= to ? span.to : 0)),
    )
    if (until <= to) break
    to = until
  }
  return { from, to }
}

function openOnce(window: RebootWindow, at: number): Span {
  const { remembered, lengthMs } = window
  if (!(remembered.start <= at && at < remembered.next)) Object.assign(remembered, around(window, at))
  const from = at <= remembered.start + lengthMs ? remembered.start : remembered.next
  return { from, to: from + lengthMs }
}

/** The latest start that is not after `at`, and the earliest that is. */
function around(window: RebootWindow, at: number): { readonly start: number; readonly next: number } {
  const { weekday, zone } = window
  const today = Math.floor((at + offsetMs(Math.floor(at), zone)) / DAY_MS)
  const period = weekday === undefined ? 1 : WEEK_DAYS
  const near = weekday === undefined ? today : today - ((weekdayOn(today) - weekday + WEEK_DAYS) % WEEK_DAYS)
  // A change of the clocks can carry a start over midnight, so one more on either side is looked at.
  const starts = [-2, -1, 0, 1, 2].map((periods) => startOn(near + periods * period, window))
  return {
    start: Math.max(...starts.filter((start) => start <= at)),
    next: Math.min(...starts.filter((start) => start > at)),
  }
}

/** @param day counted from 1 January 1970, which was a Thursday */
const weekdayOn = (day: number): number => ((((day + 3) % WEEK_DAYS) + WEEK_DAYS) % WEEK_DAYS) + 1

/**
 * The Unix time in milliseconds at which the zone's clocks show the window's time on this day, counted from 1 January 1970. Where
 * they show it twice or never, this is what Go's time.Date makes of it: it takes the wall clock for UTC, and the offset then in
 * force decides. So in Europe a time that is skipped is moved on by what was skipped and of two the second counts; west of
 * Greenwich a time that is skipped is moved back and of two the first counts.
 */
function startOn(day: number, { hour, minute, zone }: RebootWindow): number {
  const asUtc = day * DAY_MS + hour * HOUR_MS + minute * MINUTE_MS
  const guess = asUtc - offsetMs(asUtc, zone)
  return asUtc - offsetMs(guess, zone)
}

function timeOf(text: string): { readonly hour: number; readonly minute: number } {
  const [, hour, minute] = /^(\d+):(\d+)$/.exec(text) ?? []
  if (hour === undefined || minute === undefined || Number(hour) > 23 || Number(minute) > 59) {
    throw new WindowInvalid(`invalid time of day "${text}"`)
  }
  return { hour: Number(hour), minute: Number(minute) }
}

function weekdayOf(text: string): number {
  const index = DAYS.indexOf(text.toLowerCase())
  if (index < 0) throw new WindowInvalid(`invalid day of week "${text}"`)
  return index + 1
}

function lengthOf(text: string): number {
  try {
    return parseGoDuration(text)
  } catch (error) {
    if (error instanceof GoDurationInvalid) throw new WindowInvalid(error.message, { cause: error })
    throw error
  }
}

const zoneOf = remembered((name): string => {
  try {
    return Temporal.Instant.fromEpochMilliseconds(0).toZonedDateTimeISO(name).timeZoneId
  } catch (error) {
    if (isRangeError(error)) throw new WindowInvalid(`unknown time zone "${name}"`, { cause: error })
    throw error
  }
})
