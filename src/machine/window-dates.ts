// Dates on which a machine does not reboot: one, or all from the first to the last.

import { type Span, WindowInvalid } from '../locksmith/window.ts'
import { isRangeError } from '../runtime/range-error.ts'

/**
 * @param dates `2026-12-24` or `2026-12-20..2027-01-03`
 * @param zone whose midnights count
 * @throws WindowInvalid
 */
export function spanOfDates(dates: string, zone: string): Span {
  const [first, last] = datesIn(dates)
  return { from: midnight(first, zone), to: midnight(last.add({ days: 1 }), zone) - 1 }
}

/** The time of day that the clocks of a zone show at a Unix time in milliseconds, such as `02:00`. */
export const timeAt = (at: number, zone: string): string =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainTime().toString({ smallestUnit: 'minute' })

/** What the clocks of a zone show at a Unix time in milliseconds: the date, and so many days later. */
export function dateAt(at: number, zone: string, days = 0): { readonly date: string; readonly weekday: string } {
  const date = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDate().add({ days })
  return { date: date.toString(), weekday: WEEKDAYS[date.dayOfWeek - 1] ?? '' }
}

/** When the clocks of a zone are put on or back in a period. */
export function clockChanges(zone: string, { from, to }: Span): readonly number[] {
  const next = Temporal.Instant.fromEpochMilliseconds(from).toZonedDateTimeISO(zone).getTimeZoneTransition('next')
  if (next === null || next.epochMilliseconds > to) return []
  return [next.epochMilliseconds, ...clockChanges(zone, { from: next.epochMilliseconds, to })]
}

const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']

const midnight = (date: Temporal.PlainDate, zone: string): number => date.toZonedDateTime(zone).epochMilliseconds

function datesIn(text: string): readonly [Temporal.PlainDate, Temporal.PlainDate] {
  const [first = '', last = first, ...more] = text.split('..').map((part) => part.trim())
  const [from, to] = [first, last].map(dateOf)
  if (!from || !to || more.length > 0) {
    throw new WindowInvalid(`"${text}" is no date, such as 2026-12-24 or 2026-12-20..2027-01-03`)
  }
  if (Temporal.PlainDate.compare(from, to) > 0) throw new WindowInvalid(`"${text}" ends before it begins`)
  return [from, to]
}

function dateOf(text: string): Temporal.PlainDate | undefined {
  if (!/^\d{4}-\d{2}-\d{2}$/.test(text)) return undefined
  try {
    return Temporal.PlainDate.from(text, { overflow: 'reject' })
  } catch (error) {
    if (isRangeError(error)) return undefined
    throw error
  }
}

/** What is wrong with such dates; undefined: nothing. */
export function datesProblem(text: string): string | undefined {
  try {
    datesIn(text)
    return undefined
  } catch (error) {
    if (error instanceof WindowInvalid) return error.message
    throw error
  }
}
