// A machine's reboot window, and the calendar that a run goes by.

import {
  alwaysOpen,
  openAround,
  parseWindow,
  type RebootWindow,
  type Span,
  WindowInvalid,
} from '../locksmith/window.ts'
import { remembered } from '../runtime/remembered.ts'
import type { MachineSpec, Topology, WindowSpec } from './topology.ts'
import { spanOfDates } from './window-dates.ts'

export type { Span }

/** What says when a machine may reboot. */
export type Hours = Pick<MachineSpec, 'window' | 'timeZone' | 'blackout'>

/** Whether there are times at which the machine may not reboot by itself. */
export const hasHours = ({ window, blackout = [] }: Hours): boolean => window !== undefined || blackout.length > 0

/** Whose clocks its window goes by. */
export const zoneOf = ({ window, timeZone = 'UTC' }: Hours): string => window?.zone ?? timeZone

/** What the calendar shows when a run begins that does not say: a Monday, at midnight UTC. */
const STARTS_AT = '2026-01-05T00:00:00Z'

const instantOf = remembered((text) => Temporal.Instant.from(text).epochMilliseconds)

/**
 * Unix time in milliseconds at the beginning of a run.
 * @param startsAt an ISO date and time with its zone, as a schedule has it
 */
export const startOf = (startsAt: string | undefined): number => instantOf(startsAt ?? STARTS_AT)

/** The start of a run that begins at this Unix time in milliseconds, as a schedule has it. */
export const startingAt = (at: number): string => Temporal.Instant.fromEpochMilliseconds(at).toString()

/**
 * All the windows of the machine, without the dates on which it does not reboot; undefined: it may reboot at any time.
 * @throws WindowInvalid
 */
export function windowOf({ window, timeZone = 'UTC', blackout = [] }: Hours): RebootWindow | undefined {
  const [first, ...also] = (window ? [window, ...(window.also ?? [])] : []).map(({ start, length }) =>
    parseWindow(start, length, window?.zone ?? timeZone),
  )
  const closed = blackout.map((dates) => spanOfDates(dates, timeZone))
  if (closed.length === 0 && also.length === 0) return first
  return { ...(first ?? alwaysOpen(timeZone)), ...(also.length > 0 && { also }), ...(closed.length > 0 && { closed }) }
}

/** The machine with the zone that its window goes by. */
export const inItsZone = (spec: MachineSpec): MachineSpec =>
  spec.window === undefined || spec.timeZone === undefined
    ? spec
    : { ...spec, window: { ...spec.window, zone: spec.window.zone ?? spec.timeZone } }

/** Of machines that may reboot at the same times, one: mostly all have the same window, and its dates take their time. */
export function differentHours({ machines }: Topology): readonly Hours[] {
  const key = ({ window, timeZone, blackout }: Hours): string => JSON.stringify([window, timeZone, blackout])
  return [...new Map(machines.filter(hasHours).map((machine) => [key(machine), machine])).values()]
}

/** The times for which the machine's window is open, from the one that begins a period to the first that ends with it or later. */
export function spansOf(hours: Hours, period: Span): readonly Span[] {
  const window = windowOf(hours)
  const spans: Span[] = []
  for (let at = period.from; window !== undefined && at < period.to;) {
    const span = openAround(window, at)
    if (span.to < at) break // the windows of the lock are on trial too: a mistake in them must not keep a hunt from drawing
    spans.push(span)
    at = span.to + 1
  }
  return spans
}

/** When windows open and close within so long, in milliseconds since the beginning of a run. */
export function windowEdges(topology: Topology, startsAt: string | undefined, withinMs: number): readonly number[] {
  const begins = startOf(startsAt)
  const ends = begins + withinMs
  const spans = differentHours(topology).flatMap((hours) => spansOf(hours, { from: begins, to: ends }))
  const edges = new Set(spans.flatMap(({ from, to }) => [from, to]))
  return [...edges].filter((at) => begins <= at && at < ends).map((at) => at - begins)
}

/** `02:00 UTC on Sat 21 Nov`, with seconds where there are any: what the clocks of a zone show at a Unix time in milliseconds. */
export function localTime(at: number, zone: string): string {
  const local = Temporal.Instant.fromEpochMilliseconds(Math.floor(at)).toZonedDateTimeISO(zone)
  const parts = [local.hour, local.minute, ...(local.second === 0 ? [] : [local.second])]
  const time = parts.map((part) => String(part).padStart(2, '0')).join(':')
  return `${time} ${zone} on ${DAYS[local.dayOfWeek - 1]} ${local.day} ${MONTHS[local.month - 1]}`
}

const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** What is wrong with a window, in words; undefined: nothing. */
export function windowProblem(window: WindowSpec): string | undefined {
  try {
    windowOf({ window })
    return undefined
  } catch (error) {
    if (error instanceof WindowInvalid) return error.message
    throw error
  }
}

/** Whether there is such a time zone, by its IANA name. */
export const isZone = (zone: string): boolean => windowProblem({ start: '0:00', length: '0s', zone }) === undefined
