// What whoever wrote a value that a daemon cannot use may have meant, so that a remedy keeps it.

import { GoDurationInvalid, parseGoDuration } from '../../locksmith/go-duration.ts'

const TIME = /(?<![\d:.])(\d{1,2})(?:[:.h]?(\d\d)|:(\d))?(?::\d\d)?(?![\d:])(?:\s*([ap])\.?m\b\.?)?/i
const DAY = /\b(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*/gi
const ZONE = /\b(?:UTC|GMT)(?:[+-][\d:]+)?|\b[A-Z]{1,3}T\b|\b[A-Z]\w+\/[\w/+-]+|^Z\b|\+\d[\d:]*/

/** As `hh:mm`; undefined: none can be told. */
export function timeMeant(text: string): string | undefined {
  const [, hours, minutes, minute = minutes ?? '0', half] = TIME.exec(text) ?? []
  const isOfTwelve = half !== undefined && Number(hours) <= 12
  const hour = isOfTwelve ? (Number(hours) % 12) + (half.toLowerCase() === 'p' ? 12 : 0) : Number(hours)
  return hour < 24 && Number(minute) < 60 ? `${String(hour).padStart(2, '0')}:${minute.padStart(2, '0')}` : undefined
}

export interface StartMeant {
  /** In three letters each. */
  readonly days: readonly string[]
  readonly time: string | undefined
  readonly zone: string | undefined
}

export const startMeant = (text: string): StartMeant => ({
  days: (text.match(DAY) ?? []).map((day) => day.charAt(0).toUpperCase() + day.slice(1, 3).toLowerCase()),
  time: timeMeant(text),
  zone: ZONE.exec(text.replace(DAY, '').replace(TIME, '').trim())?.[0],
})

const HOUR_MS = 3_600_000

/** A Go duration that is shorter than the day or the week of its window; undefined: none can be told. */
export function lengthMeant(text: string, isWeekly: boolean): string | undefined {
  const hours = isWeekly ? 168 : 24
  // a bare number counts minutes, unless there are too many of them
  const length = /^\d+$/.test(text) ? `${text}${Number(text) <= hours * 60 ? 'm' : 's'}` : inGoUnits(text)
  try {
    return parseGoDuration(length) < hours * HOUR_MS ? length : `${hours - 1}h59m`
  } catch (error) {
    if (error instanceof GoDurationInvalid) return undefined
    throw error
  }
}

function inGoUnits(text: string): string {
  const [, hours, minutes] = /^(\d+):(\d+)(?::00)?$/.exec(text) ?? []
  if (hours !== undefined) return `${Number(hours)}h${Number(minutes) === 0 ? '' : `${Number(minutes)}m`}`
  return text
    .toLowerCase()
    .replace(/(\d),(\d)/, '$1.$2')
    .replaceAll(/^-|^pt?|[\s,]|\band\b/g, '')
    .replace(/h(?:ou)?rs?/, 'h')
    .replace(/min(?:ute)?s?/, 'm')
    .replace(/sec(?:ond)?s?/, 's')
    .replace(/h(\d+)$/, 'h$1m')
    .replace(/([\d.]+)w(?:eeks?)?/, (_, weeks: string) => `${Number(weeks) * 168}h`)
    .replace(/([\d.]+)d(?:ays?)?/, (_, days: string) => `${Number(days) * 24}h`)
}

/**
 * All of a list, as URLs with commas between.
 * @param hasTls there are certificates for them
 */
export function endpointsMeant(text: string, hasTls: boolean): string {
  // the brackets of an IPv6 address have a port behind them
  const all = text
    .replace(/^\[(.*)\]$/s, '$1')
    .split(/[\s,;"']+/)
    .filter(Boolean)
  const scheme = hasTls || /https:/i.test(text) ? 'https' : 'http'
  return (all.length === 0 ? ['127.0.0.1:2379'] : all)
    .map((each) => (/^https?:\/\//.test(each) ? each : `${scheme}://${each.replace(/^\w*:?\/+/, '')}`))
    .join(',')
}
