// Clocks that are wrong from the beginning, until a time server sets them (see late-changes-arbitrary.ts). Whatever else goes wrong in the
// schedule then happens by the wrong time, and what a program has noted of it is far off afterwards.

import { readsCalendar } from '../faults/set-clock.ts'
import { updatersOf } from '../machine/topology.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { DAY_MS } from './duration-text.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Schedule, Step } from './schedule.ts'
import { busyMs } from './workload-arbitrary.ts'

/** The wrong zone, the wrong day, and clocks that stood still for long. */
const SKEWS_MS = [DAY_MS / 4, 2 * DAY_MS, 40 * DAY_MS, 3_650 * DAY_MS]

/** @param chance where the choices come from: the same number gives the same steps */
export function wrongClocks(schedule: Schedule, chance: number): readonly Step[] {
  if (schedule.steps.some((step) => step.do === 'set-clock')) return []
  const below = numbersFrom(chance)
  const machines = schedule.topology.machines.filter((machine) => readsCalendar(machine) && machine.spare !== true)
  const { stormMs, callTimeoutMs } = schedule.tuning
  return machines.slice(0, FEW_MACHINES).map(({ id: machine }) => ({
    when: { at: 0 },
    ...{ do: 'set-clock', machine, skewMs: skewBy(below) },
    forMs: callTimeoutMs + below(Math.min(busyMs(schedule), Math.floor(stormMs / 2))),
  }))
}

/**
 * An engine notes the time when something goes wrong, and by themselves a wrong clock and such a moment hardly ever meet. So a machine's
 * clock jumps as it is granted an update, that goes wrong for a reason which passes, and then the clock is right again.
 * @param chance as above
 */
export function failsByWrongClock({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 192)
  const machine = pickingBy(below)(updatersOf(topology))
  if (machine === undefined || steps.some((step) => step.do === 'set-clock')) return []
  const when = { on: 'rollout.granted', machine, plusMs: 0 } as const
  const forMs = 2 * tuning.callTimeoutMs
  return [
    { when, do: 'set-clock', machine, skewMs: skewBy(below), forMs: 2 * forMs },
    below(3) === 0
      ? { when, do: 'fill-disk', machine, forMs }
      : { when, do: 'impair-updates', how: 'corrupted', forMs },
  ]
}

/** Mostly ahead: what was noted then lies in the future afterwards. */
const skewBy = (below: (most: number) => number): number =>
  (below(3) === 0 ? -1 : 1) * (SKEWS_MS[below(SKEWS_MS.length)] ?? DAY_MS)
