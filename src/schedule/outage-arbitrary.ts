// One machine or one member of the store is out for far longer than other faults last, and the others have to go on without it.

import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import type { Schedule } from './schedule.ts'

/** A fault, but for its length. */
export type Outage = { readonly machine: string } & (
  | { readonly do: 'hang' | 'power-cut' | (typeof OF_MEMBERS)[number] }
  | { readonly do: 'cut'; readonly direction: 'both' | 'answers' }
  | { readonly do: 'crash-daemon'; readonly daemon: 'fleet' }
)

/** Of the schedules with orders one after the other. */
const ONE_IN = 4

const OF_MEMBERS = ['kill-member', 'stall-fsync', 'isolate-member'] as const

/** Undefined: it is not this schedule's turn, or its cluster can spare nothing. */
export function outageIn({ topology, seed }: Schedule): Outage | undefined {
  const chance = scattered(seed)
  if (below(ONE_IN, chance, 130) !== 0) return undefined
  const pick = pickingBy(numbersFrom(chance + 131))
  const [members, fleet] = [membersOf(topology), firstFleetOf(topology)]
  const hasSpareMember = members.length >= 3
  const member = hasSpareMember ? pick(members) : undefined
  const worker = fleet.length >= 2 ? pick(fleet) : undefined
  const machine = pick([member, worker].filter((id) => id !== undefined && (hasSpareMember || !members.includes(id))))
  const all: readonly Outage[] = [
    ...on(member, (id) => OF_MEMBERS.map((kind) => ({ do: kind, machine: id }))),
    ...on(machine, (id) => (['hang', 'power-cut'] as const).map((kind) => ({ do: kind, machine: id }))),
    ...on(worker, (id) => [
      { do: 'cut', machine: id, direction: 'both' },
      { do: 'cut', machine: id, direction: 'answers' },
      { do: 'crash-daemon', machine: id, daemon: 'fleet' },
    ]),
  ]
  const grey = all.filter(seemsAlive)
  return pick([...all, ...grey, ...grey])
}

const on = (machine: string | undefined, outages: (id: string) => readonly Outage[]): readonly Outage[] =>
  machine === undefined ? [] : outages(machine)

/** Grey failures come three times as often: what is plainly dead everybody notices, and other schedules have it for good. */
const seemsAlive = (outage: Outage): boolean =>
  outage.do === 'stall-fsync' ||
  outage.do === 'isolate-member' ||
  (outage.do === 'cut' && outage.direction === 'answers')

/** Whether fleet on this machine can work while it lasts. */
export const spares = (outage: Outage, machine: string): boolean =>
  outage.machine !== machine || OF_MEMBERS.some((kind) => kind === outage.do)
