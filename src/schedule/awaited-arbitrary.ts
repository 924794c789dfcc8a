// A unit is slow to start, another one waits for it in systemd's queue, and just then something happens to either or to their machine.
// A start that waits is neither running nor failed, and whoever keeps account of units has to know that third state too. Drawn step by
// step, the two are hardly ever on one machine at such a moment.

import { reboots } from '../actions/ask-reboot.ts'
import { needsOf, peersOf } from '../actions/unit-pool.ts'
import { type DrawnUnit, everyUnit, SLOW_START_MS, startsSlowly } from '../actions/units-arbitrary.ts'
import { firstFleetOf } from '../machine/topology.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import type { Operation, Schedule, Step } from './schedule.ts'
import { RESTART_MS } from './ways.ts'
import { busyMs } from './workload-arbitrary.ts'

/** Of so many schedules with units of ours, one. */
const ONE_IN = 12

export function withAwaited(schedule: Schedule): Schedule {
  const chance = scattered(schedule.seed)
  const more = below(ONE_IN, chance, 115) === 0 ? awaited(schedule, chance) : []
  return more.length === 0 ? schedule : { ...schedule, steps: [...schedule.steps, ...more] }
}

/** The two are started when all else is over. None: no machine runs units, or steps speak of these already. */
export function awaited(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning, steps } = schedule
  const next = numbersFrom(chance + 116)
  const pick = pickingBy(next)
  const fleet = firstFleetOf(topology)
  const machine = pick(fleet)
  if (machine === undefined) return []
  const named = new Set(steps.flatMap((step) => ('unit' in step ? step.unit : [])))
  const [needed, other] = pick(pairsAmong(everyUnit(fleet).filter(({ name }) => !named.has(name)))) ?? []
  if (needed === undefined || other === undefined) return []
  const asked = (verb: 'stop-unit' | 'unload-unit' | 'destroy-unit', { name }: DrawnUnit): readonly Operation[] => [
    { do: verb, machine, unit: name },
  ]
  // nobody knows where the two will be
  const troubles: readonly (readonly Operation[])[] = [
    asked('stop-unit', needed),
    asked('stop-unit', needed),
    asked('stop-unit', other),
    asked(next(2) === 0 ? 'unload-unit' : 'destroy-unit', next(2) === 0 ? needed : other),
    fleet.map((id) => ({ do: 'crash-daemon', machine: id, daemon: 'fleet', forMs: RESTART_MS })),
    fleet
      .flatMap((id) => (reboots(topology).includes(id) ? { do: 'ask-reboot' as const, machine: id } : []))
      .slice(0, 1),
  ]
  const at = Math.max(0, Math.min(busyMs(schedule), tuning.stormMs - 2 * SLOW_START_MS))
  const when = { at: at + SLOW_START_MS / 10 + next(SLOW_START_MS / 2) }
  return [
    ...[startsSlowly(needed), other].map(({ name: unit, text: file }): Step => ({
      when: { at },
      do: 'start-unit',
      machine,
      unit,
      file,
    })),
    ...(pick(troubles) ?? []).map((operation) => ({ when, ...operation })),
  ]
}

/** A unit that runs by itself, and one that needs it and follows it to its machine. */
const pairsAmong = (units: readonly DrawnUnit[]): readonly (readonly [DrawnUnit, DrawnUnit])[] =>
  units.flatMap((other) => {
    const [needs, peers] = [needsOf(other), peersOf(other)]
    const needed = units.find(({ name }) => needs.includes(name) && peers.includes(name))
    return needed && peersOf(needed).length === 0 ? [[needed, other] as const] : []
  })
