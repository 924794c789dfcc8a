// What one program calls is out for many times its longest pause, as over a weekend, and nothing else goes wrong.
//
// Other faults end after a few tries. They never show whether a back-off has a limit, whether a program gives up for good, and what has
// expired when it is heard again. That takes a calm cluster to tell, so this takes the place of a schedule's faults.

import { reboots } from '../actions/ask-reboot.ts'
import { membersOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { hasHours } from '../machine/window.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Operation, Schedule, Step, When } from './schedule.ts'
import { RESTART_MS, type Way, waysIn } from './ways.ts'

/** Of the storms on clusters without windows. */
const ONE_IN = 12

/** How many of the longest pauses it lasts: from so many to twice as many. */
const PAUSES = [2, 8, 16] as const

/** The steps that stay: they give the programs something to do. */
const WORK: readonly Step['do'][] = ['ask-reboot', 'add-channel', 'publish', 'promote', 'start-unit']

/** Undefined: it is not this schedule's turn. The storm becomes longer by the outage. */
export function asLongOutage(schedule: Schedule): Schedule | undefined {
  const { topology, tuning } = schedule
  const chance = scattered(schedule.seed)
  if (below(ONE_IN, chance, 150) !== 0 || topology.machines.some(hasHours) || membersOf(topology).length === 0)
    return undefined
  const next = numbersFrom(chance + 151)
  const pick = pickingBy(next)
  const ways = waysIn(topology)
  // the lock is tried at less cost where there is nothing else
  const way = pick(ways.filter(({ daemon }) => daemon !== 'lock daemon')) ?? pick(ways)
  const machine =
    way && pick(way.machines.filter((id) => way.daemon !== 'lock daemon' || reboots(topology).includes(id)))
  if (way === undefined || machine === undefined) return undefined

  const leastMs = (pick(PAUSES) ?? 1) * (longestPauseMs(way, tuning) + tuning.callTimeoutMs)
  const forMs = leastMs + next(leastMs)
  const on = next(3) === 0 ? undefined : pick(way.steps)
  const begins: When = on ? { on, machine, plusMs: next(20) } : { at: next(4 * tuning.callTimeoutMs) }
  const after = (ms: number, operation: Operation | undefined): readonly Step[] =>
    operation ? [{ when: delayed(begins, ms), ...operation }] : []
  const steps = [
    ...schedule.steps.filter((step) => WORK.includes(step.do)),
    ...(way.daemon === 'lock daemon' ? [{ when: { at: 0 }, do: 'ask-reboot', machine } as const] : []),
    ...after(0, pick(outagesOf(way, machine, forMs))),
    ...meanwhile(way, machine).flatMap((operation) => (next(3) === 0 ? after(next(leastMs), operation) : [])),
    // late enough to be judged as undisturbed, and mostly while the program is still in its last pause
    ...after(forMs + 5 * tuning.callTimeoutMs, next(2) === 0 ? requestTo(way, machine) : undefined),
  ]
  return { ...schedule, tuning: { ...tuning, stormMs: tuning.stormMs + forMs }, steps }
}

function longestPauseMs({ daemon }: Way, { lockBackoffMaxMs, updates, fleet }: Tuning): number {
  if (daemon === 'lock daemon') return lockBackoffMaxMs
  return (daemon === 'fleet' ? fleet?.agentIntervalMs : updates?.maxBackoffMs) ?? 0
}

/** The machine's own calls of one kind fail, or what they go to does. */
function outagesOf({ daemon, calls: kinds }: Way, machine: string, forMs: number): readonly Operation[] {
  const lost = [...new Set(kinds)].flatMap((calls) =>
    ([{ applied: false }, { applied: true }, { applied: false, refused: true }] as const).map((how): Operation => ({
      do: 'lose-answer',
      machine,
      calls,
      ...how,
      forMs,
    })),
  )
  const server = daemon === 'update engine' ? 'impair-updates' : 'impair-fleetlock'
  const away: readonly Operation[] = kinds.includes('requests')
    ? (['down', 'cut-off'] as const).map((how) => ({ do: server, how, forMs }))
    : (['both', 'answers'] as const).map((direction) => ({ do: 'cut', machine, direction, forMs }))
  const spoilt = daemon === 'update engine' ? (['corrupted', 'truncated'] as const) : []
  return [...lost, ...away, ...away, ...spoilt.map((how): Operation => ({ do: 'impair-updates', how, forMs }))]
}

/** In so long a time the program may lose what it knew, and the store what it kept for it. */
const meanwhile = ({ daemon }: Way, machine: string): readonly Operation[] => [
  { do: 'crash-daemon', machine, daemon, forMs: RESTART_MS },
  ...(daemon === 'fleet' ? ([{ do: 'revoke-leases', machine }, { do: 'compact' }] as const) : []),
]

/** Orders for units come in one-by-one-arbitrary.ts. */
function requestTo({ daemon }: Way, machine: string): Operation | undefined {
  if (daemon === 'fleet') return undefined
  return { do: daemon === 'update engine' ? 'check-for-update' : 'ask-reboot', machine }
}
