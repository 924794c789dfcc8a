// Clocks that are wrong from the beginning, until a time server sets them (see late-changes-arbitrary.ts). Whatever else goes wrong in the
// schedule then happens by the wrong time, and what a program has noted of it is far off afterwards.

import { readsCalendar } from '../faults/set-clock.ts'
import { numbersFrom } from './chance.ts'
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
    ...{ do: 'set-clock', machine, skewMs: (below(3) === 0 ? -1 : 1) * (SKEWS_MS[below(SKEWS_MS.length)] ?? DAY_MS) },
    forMs: callTimeoutMs + below(Math.min(busyMs(schedule), Math.floor(stormMs / 2))),
  }))
}
