// The windows of a machine as people say them: several days at the same time are one. `Mon-Fri 04:00 1h; Sat 22:30 90m`

import { parseGoDuration } from '../locksmith/go-duration.ts'
import type { WindowSpec } from './topology.ts'

const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday']

/** The same time on some days of the week, or on all of them. */
export interface Times {
  /** `Mon`, in the order of the week; empty: each day. */
  readonly days: readonly string[]
  readonly time: string
  readonly length: string
}

export function timesOf({ start, length, also = [] }: WindowSpec): readonly Times[] {
  const all = new Map<string, { days: string[]; time: string; length: string }>()
  for (const each of [{ start, length }, ...also]) {
    const [time = each.start, day] = each.start.trim().split(/\s+/).toReversed()
    const key = JSON.stringify([day === undefined, time, each.length])
    const known = all.get(key)
    if (known && day !== undefined) known.days.push(day)
    else all.set(key, { days: day === undefined ? [] : [day], time, length: each.length })
  }
  return [...all.values()].map(({ days, ...rest }) => ({ ...rest, days: inOrder(days) }))
}

const inOrder = (days: readonly string[]): readonly string[] => days.toSorted((a, b) => placeOf(a) - placeOf(b))

/** From 0; -1: no day of the week. */
const placeOf = (day: string): number =>
  day.length < 3 ? -1 : DAYS.findIndex((name) => name.toLowerCase().startsWith(day.toLowerCase()))

/** As few windows as say the same. */
export function windowWith(times: readonly Times[], zone?: string): WindowSpec | undefined {
  const [first, ...also] = times.flatMap(({ days, time, length }) =>
    days.length === 0 || new Set(days.map(placeOf)).size === DAYS.length
      ? [{ start: time, length }]
      : days.map((day) => ({ start: `${day} ${time}`, length })),
  )
  return first && { ...first, ...(zone !== undefined && { zone }), ...(also.length > 0 && { also }) }
}

/** `04:00 1h`, `Mon,Wed 04:00 1h`, `Mon-Fri 04:00 1h; Sat 22:30 90m`. What is wrong in it stays, to be told by whoever reads it. */
export function parseTimes(text: string): readonly Times[] {
  return text
    .split(';')
    .filter((part, _, parts) => part.trim() !== '' || parts.length === 1)
    .map((part) => {
      const words = part
        .replace(/([a-z])\s*([,-])\s*(?=[a-z])/gi, '$1$2')
        .trim()
        .split(/\s+/)
      const [length = '', time = '', ...days] = words.toReversed()
      return { days: days.toReversed().join(' ').split(',').flatMap(daysIn), time, length }
    })
}

/** `Mon`, `Mon-Fri`, or `Fri-Mon` over the end of the week. */
function daysIn(text: string): readonly string[] {
  if (text === '') return []
  const [first = '', last = first, ...more] = text.split('-')
  const [from, to] = [placeOf(first), placeOf(last)]
  if (from < 0 || to < 0 || more.length > 0) return [text]
  const count = ((to - from + DAYS.length) % DAYS.length) + 1
  return Array.from({ length: count }, (_, index) => (DAYS[(from + index) % DAYS.length] ?? '').slice(0, 3))
}

/** The same as a text. */
export const timesText = (window: WindowSpec): string =>
  timesOf(window)
    .map(({ days, time, length }) => [...(days.length > 0 ? [days.join(',')] : []), time, length].join(' '))
    .join('; ')

export const isOfNoLength = ({ length }: Times): boolean => parseGoDuration(length) === 0
