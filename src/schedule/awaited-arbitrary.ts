// A unit is slow to start or to stop, another one waits for it in systemd's queue, and just then something happens to either or to their
// machine. A job that waits is neither done nor failed, and whoever keeps account of units has to know that third state too. Drawn step by
// step, the two are hardly ever on one machine at such a moment.

import { reboots } from '../actions/ask-reboot.ts'
import { needsOf, peersOf } from '../actions/unit-pool.ts'
import { type DrawnUnit, everyUnit, SLOW_START_MS, startsSlowly, stopsLast } from '../actions/units-arbitrary.ts'
import { firstFleetOf } from '../machine/topology.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import type { Operation, Schedule, Step } from './schedule.ts'
import { RESTART_MS } from './ways.ts'
import { busyMs } from './workload-arbitrary.ts'
import { unitsNamedIn } from './with-units.ts'

/** Of so many schedules with units of ours, one has a start that waits, and one a stop. */
const ONE_IN = 12

export function withAwaited(schedule: Schedule): Schedule {
  const chance = scattered(schedule.seed)
  const more = [awaited, stopAwaited][below(ONE_IN, chance, 115)]?.(schedule, chance) ?? []
  return more.length === 0 ? schedule : { ...schedule, steps: [...schedule.steps, ...more] }
}

/** The two are started when all else is over. None: no machine runs units, or steps speak of these already. */
export function awaited(schedule: Schedule, chance: number): readonly Step[] {
  const next = numbersFrom(chance + 116)
  const pair = pairIn(schedule, next)
  if (pair === undefined) return []
  const { machine, needed, other } = pair
  const troubles = [
    [order('stop-unit', machine, needed)],
    [order('stop-unit', machine, needed)],
    [order('stop-unit', machine, other)],
    ...upheavals(schedule, pair, next),
  ]
  const at = Math.max(0, Math.min(busyMs(schedule), schedule.tuning.stormMs - 2 * SLOW_START_MS))
  return [
    ...atOnce(
      at,
      [startsSlowly(needed), other].map((unit) => start(machine, unit)),
    ),
    ...atOnce(at + SLOW_START_MS / 10 + next(SLOW_START_MS / 2), pickingBy(next)(troubles)),
  ]
}

/** The same on the way down: both are stopped, and the one that is needed has to wait for the other. */
export function stopAwaited(schedule: Schedule, chance: number): readonly Step[] {
  const { callTimeoutMs, stormMs, fleet } = schedule.tuning
  const next = numbersFrom(chance + 195)
  const pair = pairIn(schedule, next)
  if (pair === undefined || fleet === undefined) return []
  const { machine, needed, other } = pair
  const troubles = [
    [order('start-unit', machine, needed)],
    [order('start-unit', machine, needed), order('start-unit', machine, other)],
    [order('start-unit', machine, other)],
    ...upheavals(schedule, pair, next),
  ]
  const at = Math.max(0, Math.min(busyMs(schedule), stormMs - 3 * callTimeoutMs))
  // all three orders come before the other one is killed
  const apartMs = Math.ceil(Math.min(callTimeoutMs, fleet.stopTimeoutMs) / 4)
  const [stopAt, laterMs] = [at + callTimeoutMs, apartMs + next(apartMs)]
  return [
    ...atOnce(
      at,
      [needed, stopsLast(other)].map((unit) => start(machine, unit)),
    ),
    ...atOnce(stopAt, [order('stop-unit', machine, other)]),
    ...atOnce(stopAt + apartMs, [order('stop-unit', machine, needed)]),
    ...atOnce(stopAt + apartMs + laterMs, pickingBy(next)(troubles)),
  ]
}

interface Pair {
  /** Through which both are asked for. */
  readonly machine: string
  readonly needed: DrawnUnit
  readonly other: DrawnUnit
}

type Numbers = ReturnType<typeof numbersFrom>

function pairIn(schedule: Schedule, next: Numbers): Pair | undefined {
  const pick = pickingBy(next)
  const fleet = firstFleetOf(schedule.topology)
  const machine = pick(fleet)
  if (machine === undefined) return undefined
  const named = unitsNamedIn(schedule)
  const [needed, other] = pick(pairsAmong(everyUnit(fleet).filter(({ name }) => !named.has(name)))) ?? []
  return needed && other && { machine, needed, other }
}

/** Either unit goes, fleet is started anew, or a machine reboots. Nobody knows where the two will be. */
function upheavals(
  { topology }: Schedule,
  { machine, needed, other }: Pair,
  next: Numbers,
): readonly (readonly Operation[])[] {
  const fleet = firstFleetOf(topology)
  const rebooted = fleet.find((id) => reboots(topology).includes(id))
  return [
    [order(next(2) === 0 ? 'unload-unit' : 'destroy-unit', machine, next(2) === 0 ? needed : other)],
    fleet.map((id) => ({ do: 'crash-daemon', machine: id, daemon: 'fleet', forMs: RESTART_MS })),
    rebooted === undefined ? [] : [{ do: 'ask-reboot', machine: rebooted }],
  ]
}

const order = (
  verb: `${'start' | 'stop' | 'unload' | 'destroy'}-unit`,
  machine: string,
  { name }: DrawnUnit,
): Operation => ({ do: verb, machine, unit: name })

const start = (machine: string, { name, text }: DrawnUnit): Operation => ({
  do: 'start-unit',
  machine,
  unit: name,
  file: text,
})

const atOnce = (at: number, operations: readonly Operation[] = []): readonly Step[] =>
  operations.map((operation) => ({ when: { at }, ...operation }))

/** A unit that runs by itself, and one that needs it and follows it to its machine. */
const pairsAmong = (units: readonly DrawnUnit[]): readonly (readonly [DrawnUnit, DrawnUnit])[] =>
  units.flatMap((other) => {
    const [needs, peers] = [needsOf(other), peersOf(other)]
    const needed = units.find(({ name }) => needs.includes(name) && peers.includes(name))
    return needed && peersOf(needed).length === 0 ? [[needed, other] as const] : []
  })
