// When a reboot window is open and when there are office hours, as the judge reads the calendar. The reference has code for the
// same rules, which judges of reboots and grants do not call: a mistake in there would be measured by itself.

import type { WindowSpec } from '../../machine/topology.ts'
import type { Hours } from '../../machine/window.ts'
import { isRangeError } from '../../runtime/range-error.ts'

const DAY_MS = 86_400_000
const UNIT_MS: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1_000,
  ms: 1,
  us: 1e-3,
  µs: 1e-3,
  ns: 1e-6,
}

interface Span {
  readonly from: number
  readonly to: number
}

/** The calendar is slow: what a day has is worked out once. */
class Days<T> {
  readonly #days = new Map<string, T>()

  of(at: number, what: string, workOut: (day: number) => T): T {
    const day = Math.floor(at / DAY_MS)
    const key = `${day} ${what}`
    const known = this.#days.get(key)
    if (known !== undefined) return known
    if (this.#days.size >= 1_000) this.#days.clear()
    const found = workOut(day * DAY_MS)
    this.#days.set(key, found)
    return found
  }
}

const windows = new Days<readonly Span[]>()

/** Whether the machine may reboot at some time between two Unix times in milliseconds, less than a day apart. */
export function mayRebootWithin({ window, blackout = [], timeZone = 'UTC' }: Hours, from: number, to: number): boolean {
  const isOut = (at: number): boolean => blackout.some((dates) => isOn(dates, at, timeZone))
  if (window === undefined) return !isOut(from) || !isOut(to)
  return [window, ...(window.also ?? [])].some(({ start, length }) =>
    spansOf({ start, length, zone: window.zone ?? timeZone }, to).some(
      (span) =>
        span.from <= to && from <= span.to && (!isOut(Math.max(from, span.from)) || !isOut(Math.min(to, span.to))),
    ),
  )
}

/**
 * For how long at a stretch it may reboot between two Unix times in milliseconds, less than a day apart. Where the clocks show the
 * start of a window twice or never, that time does not count: readings differ there.
 */
export function longestOpen(hours: Hours, from: number, to: number): number {
  const { open, shut } = sureSpans(hours, to)
  const edges = [from, to, ...[...(open ?? []), ...shut].flatMap((span) => [span.from, span.to])]
  const within = edges.filter((at) => from <= at && at <= to).toSorted((a, b) => a - b)
  let [since, longest] = [from, 0]
  // between two edges it is open or not
  for (const [index, at] of within.entries()) {
    const middle = ((within[index - 1] ?? at) + at) / 2
    const covers = (span: Span): boolean => span.from <= middle && middle <= span.to
    if (shut.some(covers) || open?.some(covers) === false) since = at
    longest = Math.max(longest, at - since)
  }
  return longest
}

/** The first of these Unix times from which on it may reboot for `forMs` at a stretch, read in the same way; undefined: none. */
export function firstOpen(hours: Hours, from: number, to: number, forMs: number): number | undefined {
  const { open = [], shut } = sureSpans(hours, to)
  return [from, ...open.map((span) => span.from), ...shut.map((span) => span.to)]
    .filter((at) => from <= at && at <= to)
    .toSorted((a, b) => a - b)
    .find((at) => longestOpen(hours, at, at + forMs) >= forMs)
}

/** Absent `open`: there is no window. */
function sureSpans({ window, blackout = [], timeZone = 'UTC' }: Hours, at: number) {
  const times = window && [window, ...(window.also ?? [])]
  const open = times?.flatMap(({ start, length }) =>
    spansOf({ start, length, zone: window?.zone ?? timeZone }, at).filter(isSure),
  )
  return { open, shut: blackout.map((dates) => daysOf(dates, timeZone)) }
}

/** Both readings of its start are the same. */
const isSure = ({ from }: Span, index: number, all: readonly Span[]): boolean =>
  all.findIndex((other) => other.from === from) < index

/** From the midnight at which the first of these dates begins until that at which the last is over. */
function daysOf(dates: string, zone: string): Span {
  const [first, last = first] = dates.split('..').map((date) => Temporal.PlainDate.from(date.trim())) as [
    Temporal.PlainDate,
    Temporal.PlainDate?,
  ]
  const midnight = (date: Temporal.PlainDate): number => date.toZonedDateTime(zone).epochMilliseconds
  return { from: midnight(first), to: midnight(last.add({ days: 1 })) }
}

/** Dates are compared as texts. */
function isOn(dates: string, at: number, zone: string): boolean {
  const [first = '', last = first] = dates.split('..').map((date) => date.trim())
  const today = Temporal.Instant.fromEpochMilliseconds(Math.floor(at)).toZonedDateTimeISO(zone).toPlainDate().toString()
  return first <= today && today <= last
}

function spansOf(window: WindowSpec, at: number): readonly Span[] {
  const { start, length, zone = 'UTC' } = window
  return windows.of(at, `${start} ${length} ${zone}`, (day) => opened(window, day))
}

/**
 * Each time that it opens from nine days before until the day after. Where the clocks show its time twice or never, both
 * readings count: operating systems differ there.
 */
function opened({ start, length, zone = 'UTC' }: WindowSpec, day: number): readonly Span[] {
  const [time = '', weekday] = start.trim().split(/\s+/).toReversed()
  const [hour, minute] = time.split(':').map(Number)
  const lengthMs = [...length.matchAll(/([\d.]+)([a-zµ]+)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * (UNIT_MS[unit ?? ''] ?? 0),
    0,
  )
  const today = Temporal.Instant.fromEpochMilliseconds(day).toZonedDateTimeISO(zone).toPlainDate()
  const dates = Array.from({ length: 12 }, (_, index) => today.add({ days: index - 9 }))
  return dates
    .filter((date) => weekday === undefined || DAYS[date.dayOfWeek - 1] === weekday.toLowerCase())
    .flatMap((date) =>
      (['earlier', 'later'] as const).map((disambiguation) => {
        const local = date.toPlainDateTime({ hour, minute })
        const from = local.toZonedDateTime(zone, { disambiguation }).epochMilliseconds
        return { from, to: from + lengthMs }
      }),
    )
}

const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun']

const offices = new Days<readonly Span[]>()

/** Monday to Friday, from 9:00 until before 17:00. A zone that nobody knows has none. */
export function isAtOffice(zone: string, at: number): boolean {
  return offices.of(at, zone, (day) => worked(zone, day)).some(({ from, to }) => from <= at && at < to)
}

function worked(zone: string, day: number): readonly Span[] {
  if (!/^[a-z]/i.test(zone)) return []
  try {
    const today = Temporal.Instant.fromEpochMilliseconds(day).toZonedDateTimeISO(zone).toPlainDate()
    return [-1, 0, 1, 2]
      .map((days) => today.add({ days }))
      .filter(({ dayOfWeek }) => dayOfWeek < 6)
      .map((date) => {
        const clock = (hour: number): number => date.toPlainDateTime({ hour }).toZonedDateTime(zone).epochMilliseconds
        return { from: clock(9), to: clock(17) }
      })
  } catch (error) {
    if (isRangeError(error)) return []
    throw error
  }
}
