// A machine's reboot window, and the calendar that a run goes by.

import { Temporal } from 'temporal-polyfill'
import { alwaysOpen, openAround, parseWindow, type RebootWindow, WindowInvalid } from '../locksmith/window.ts'
import { remembered } from '../runtime/remembered.ts'
import type { MachineSpec, Topology, WindowSpec } from './topology.ts'
import { spanOfDates } from './window-dates.ts'

/** What says when a machine may reboot. */
export type Hours = Pick<MachineSpec, 'window' | 'timeZone' | 'blackout'>

/** Whether there are times at which the machine may not reboot by itself. */
export const hasHours = ({ window, blackout = [] }: Hours): boolean => window !== undefined || blackout.length > 0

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

/** When windows open and close within so long, in milliseconds since the beginning of a run. */
export function windowEdges({ machines }: Topology, startsAt: string | undefined, withinMs: number): readonly number[] {
  const begins = startOf(startsAt)
  const ends = begins + withinMs
  const edges = new Set<number>()
  // mostly all machines have the same window, and its dates take their time
  const different = new Map(
    machines.map((machine) => [JSON.stringify([machine.window, machine.timeZone, machine.blackout]), machine]),
  )
  for (const machine of different.values()) {
    const window = windowOf(machine)
    for (let at = begins; window !== undefined && at < ends;) {
      const { from, to } = openAround(window, at)
      if (to < at) break // the windows of the lock are on trial too: a mistake in them must not keep a hunt from drawing
      edges.add(from).add(to)
      at = to + 1
    }
  }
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
