// The store ends the leases of a machine that runs units, again and again (see late-changes-arbitrary.ts). Each time the machine has to get
// another session before its fence closes, and the engine has to begin its wait for the machine anew.

import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { numbersFrom } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import { busiest } from './late-units-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

const MOST_TIMES = 3

/**
 * Less than a session's lifetime lies between two times. From some moment after the first the other machines may hear late, and so
 * go on believing what they have just heard; or the machine is cut off, and cannot come back.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function leasesEnded(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const { callTimeoutMs, fleet } = tuning
  const below = numbersFrom(chance + 97)
  const machines = firstFleetOf(topology)
  const likely = busiest(machines, schedule)
  const machine = likely[below(likely.length)]
  if (!fleet || machine === undefined || membersOf(topology).length === 0) return []
  const ttlMs = 1_000 * fleet.ttlSeconds
  const first = 2 * callTimeoutMs + below(4 * callTimeoutMs)
  const apartMs = Math.floor(ttlMs / 3) + below(Math.floor((2 * ttlMs) / 3))
  const instants = Array.from({ length: 1 + below(MOST_TIMES) }, (_, index) => first + index * apartMs)
  const others = machines.filter((id) => id !== machine).slice(0, FEW_MACHINES)
  const late = { when: { at: first + below(Math.ceil(ttlMs / 6)) }, delayMs: ttlMs + below(ttlMs), forMs: 3 * ttlMs }
  const away = { when: { at: (instants.at(-1) ?? first) + below(Math.ceil(ttlMs / 2)) }, forMs: 1 + below(2 * ttlMs) }
  const troubles: readonly (readonly Step[])[] = [
    [],
    others.map((other) => ({ ...late, do: 'slow-watches', machine: other })),
    [{ ...away, do: 'cut', machine, direction: 'both' }],
  ]
  return [
    ...instants.map((at): Step => ({ when: { at }, do: 'revoke-leases', machine })),
    ...(troubles[below(troubles.length)] ?? []),
  ]
}
