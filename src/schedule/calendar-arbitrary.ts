// Draws strategies and reboot windows that a sound policy may have, and a calendar on which the windows open or close while the
// trial runs: at midnight, or on a day on which the clocks change.

import fc from 'fast-check'
import type { Setting } from '../machine/setting.ts'
import type { MachineSpec, WindowSpec } from '../machine/topology.ts'
import { startingAt, startOf } from '../machine/window.ts'
import { dateAt, timeAt } from '../machine/window-dates.ts'

/** An instant at which a daily window has been open for so many seconds. */
interface Moment {
  readonly at: string
  readonly start: string
  readonly openS: number
  readonly zone?: string
}

const MIDNIGHTS: readonly Moment[] = [
  { at: '2026-01-05T00:00:00Z', start: '0:00', openS: 0 }, // a Monday, when offices open in Tokyo
  { at: '2026-01-05T00:00:00Z', start: '23:59', openS: 60 },
  { at: '2026-01-06T00:00:00Z', start: '0:00', openS: 0 }, // a Tuesday, when they close in Phoenix
  { at: '2026-01-10T00:00:00Z', start: '0:00', openS: 0 }, // a Saturday, when they stay shut
  { at: '2026-01-11T00:00:00Z', start: '23:59', openS: 60 }, // and the end of the week
]

const CLOCK_CHANGES: readonly Moment[] = [
  { at: '2026-03-29T01:00:00Z', zone: 'Europe/Berlin', start: '2:00', openS: 0 }, // which no clock shows that day
  { at: '2026-03-29T01:00:00Z', zone: 'Europe/Berlin', start: '1:30', openS: 1_800 },
  { at: '2026-10-25T01:00:00Z', zone: 'Europe/Berlin', start: '2:00', openS: 0 }, // the second time that they show it
  { at: '2026-11-01T06:00:00Z', zone: 'America/New_York', start: '1:00', openS: 3_600 }, // and here the first
]

export function policed(setting: Setting): fc.Arbitrary<Setting> {
  const { topology, tuning } = setting
  const stormMs = Math.min(tuning.stormMs, HOUR_MS - 1)
  const rebootMs = tuning.bootMs + tuning.goodAfterMs
  const window = fc.record({
    moment: fc.oneof(
      { weight: 4, arbitrary: fc.constantFrom(...MIDNIGHTS) },
      { weight: 1, arbitrary: fc.constantFrom(...CLOCK_CHANGES) },
    ),
    // now and then it closes on machines that still wait for their turn
    lastsS: fc.oneof(seconds(stormMs), seconds(4 * rebootMs)),
    // reboots take their time after the window has opened, and settling must be long enough for that
    leadMs: fc.integer({ min: 1, max: Math.ceil(stormMs / 3) }),
  })
  const strategies = topology.machines.map(({ roles, group, strategy }) =>
    fc.oneof(
      { weight: 6, arbitrary: fc.constant(strategy) },
      // a worker's best effort is no coordination: that breaks promises by itself
      { weight: 1, arbitrary: fc.constant(roles.includes('etcd') ? ('best-effort' as const) : strategy) },
      { weight: 1, arbitrary: fc.constant('off' as const) },
      { weight: 2, arbitrary: fc.constant(group === '' ? strategy : ('fleetlock' as const)) },
    ),
  )
  return fc.record({ drawn: fc.option(window), chosen: fc.tuple(...strategies) }).map(({ drawn, chosen }) => {
    const machines = topology.machines.map((machine, index) => ({
      ...machine,
      strategy: chosen[index] ?? machine.strategy,
    }))
    if (drawn === null) return { ...setting, topology: { machines } }
    const { moment, lastsS, leadMs } = drawn
    const { at, start, openS, zone } = moment
    const opens = { start, length: asTyped(openS + lastsS), ...(zone !== undefined && { zone }) }
    // one that is drawn anyway chooses, so that this takes no draw from all that comes after
    const { turns = [], longerMs = 0 } = OTHERS[leadMs % 8]?.(moment, opens, lastsS) ?? {}
    return {
      ...setting,
      topology: {
        machines: machines.map((machine, index) => ({ ...machine, window: opens, ...turns[index % turns.length] })),
      },
      // what is wrong at the end counts only after half of that time
      tuning: { ...tuning, settleMs: tuning.settleMs + 2 * longerMs },
      startsAt: startingAt(startOf(at) - leadMs),
    }
  })
}

/** Other hours than the one window. */
interface Others {
  /** What machines have in turns, beside the one window or in place of it. */
  readonly turns: readonly Partial<MachineSpec>[]
  /** So long after the first time they may reboot again. Absent: there is no other time. */
  readonly longerMs?: number
}

const OTHERS: readonly ((moment: Moment, opens: WindowSpec, lastsS: number) => Others)[] = [
  // on two days of the week: the one on which it opens now, or others
  ({ at, openS, zone = 'UTC' }, opens) => {
    const on = (...days: readonly number[]): Partial<MachineSpec> => {
      const dates = days.map((later) => dateAt(startOf(at) - openS * 1000, zone, later))
      const [first, ...also] = dates.map(({ weekday }) => ({
        start: `${weekday} ${opens.start}`,
        length: opens.length,
      }))
      return { window: { ...opens, ...first, also } }
    }
    return { turns: [on(0, 3), on(1, 4)] }
  },
  // on no day that is over by now, or not today, and today is another day elsewhere
  ({ at }) => ({
    turns: [
      { blackout: [dateAt(startOf(at), 'UTC', -1).date] },
      { blackout: [dateAt(startOf(at), 'Asia/Tokyo').date], timeZone: 'Asia/Tokyo', window: undefined },
    ],
  }),
  // for so long that all of them have their turn
  ({ openS }, opens) => ({ turns: [{ window: { ...opens, length: asTyped(openS + HOUR_MS / 1000) } }] }),
  // twice a night: whoever was late the first time waits for the second
  ({ at, zone = 'UTC' }, opens, lastsS) => {
    const laterMs = (Math.ceil(lastsS / 60) + 1) * MINUTE_MS
    const again = { start: timeAt(startOf(at) + laterMs, zone), length: '1h' }
    return { turns: [{ window: { ...opens, also: [again] } }], longerMs: laterMs }
  },
  // open for long, until a day begins on which nobody may reboot: it closes on whoever still waits
  ({ at, zone }) => {
    const window = { start: timeAt(startOf(at) - HOUR_MS, 'UTC'), length: '3h' }
    return { turns: zone === undefined ? [{ window, blackout: [dateAt(startOf(at), 'UTC').date] }] : [] }
  },
  // at one and the same time, in the words of each machine's own zone
  ({ at, openS }, { length }) => ({
    turns: ZONES.map((zone) => ({ window: { start: timeAt(startOf(at) - openS * 1000, zone), length, zone } })),
  }),
]

/** Ahead and behind, by whole hours and not. Their clocks do not change. */
const ZONES = ['Asia/Kathmandu', 'Pacific/Honolulu', 'Pacific/Kiritimati']

/** A length as people write it: `1h5s`. */
function asTyped(seconds: number): string {
  const parts = { h: Math.floor(seconds / 3600), m: Math.floor(seconds / 60) % 60, s: seconds % 60 }
  return Object.entries(parts)
    .map(([unit, count]) => (count === 0 ? '' : `${count}${unit}`))
    .join('')
}

const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000

const seconds = (mostMs: number): fc.Arbitrary<number> => fc.integer({ min: 1, max: Math.ceil(mostMs / 1000) })
