// An order that is accepted, and whose carrying out fails at first: the writes of the other machines are refused or lost for a
// moment. Nothing changes in the registry by that, so nothing reminds them. They have to try again by themselves.

import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { numbersFrom } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Schedule, Step } from './schedule.ts'

const ORDERS = ['start-unit', 'stop-unit', 'unload-unit', 'destroy-unit'] as const

type Order = Extract<Step, { readonly do: (typeof ORDERS)[number] }>

const isOrder = (step: Step): step is Order => ORDERS.some((verb) => verb === step.do)

/**
 * It is the schedule's last order for a unit: a later one would make up for it.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function turnedAway({ topology, tuning: { callTimeoutMs }, steps }: Schedule, chance: number): readonly Step[] {
  const timed = steps.filter(isOrder).flatMap(({ when, machine }) => ('at' in when ? [{ when, machine }] : []))
  const last = timed.toSorted((one, other) => one.when.at - other.when.at).at(-1)
  if (last === undefined || membersOf(topology).length === 0) return []
  const below = numbersFrom(chance + 93)
  const lost = { calls: 'writes', applied: false, ...(below(2) === 0 && { refused: true as const }) } as const
  const forMs = Math.ceil(callTimeoutMs / 10) + below(callTimeoutMs)
  return firstFleetOf(topology)
    .filter((id) => id !== last.machine)
    .slice(0, FEW_MACHINES)
    .map((machine) => ({ when: last.when, do: 'lose-answer', machine, ...lost, forMs }))
}
