// The copies of units that ran, as the world saw them: each main process, from when it came up until it ended.

import type { EventOf, MachineId } from '../../history/event.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { fleetIdOf } from './registry-history.ts'
import { Spans } from '../history/spans.ts'
import type { View } from '../history/view.ts'

export interface Copy {
  readonly machine: MachineId
  readonly unit: string
  readonly up: EventOf<'unit.up'>
  /** Its end, or that of its machine's power; undefined: it ran to the end of the history. */
  readonly end: EventOf<'unit.down'> | EventOf<'machine.off'> | undefined
}

/** How a process ends by a fence, or once the time of its stop is up. */
export const KILLED = 'killed by SIGKILL'

/** Neither a fence nor systemd has ended the process. */
export const isOwnEnd = ({ asked, how }: EventOf<'unit.down'>): boolean => asked !== true && how !== KILLED

/** One process, among those of all machines. */
export const processOf = ({ machine, process }: Pick<EventOf<'unit.up'>, 'machine' | 'process'>): string =>
  `${machine} ${process}`

type Mutable<T> = { -readonly [Name in keyof T]: T[Name] }

/** In the order in which they came up. */
export const copiesOf: (view: View) => readonly Copy[] = memoised((view) => {
  const copies: Copy[] = []
  const running = new Map<MachineId, Map<string, Mutable<Copy>>>()
  for (const event of eventsAmong(view, 'unit.up', 'unit.down', 'machine.off')) {
    switch (event.kind) {
      case 'unit.up': {
        const copy: Mutable<Copy> = { machine: event.machine, unit: event.unit, up: event, end: undefined }
        copies.push(copy)
        const here = running.get(event.machine) ?? new Map<string, Mutable<Copy>>()
        running.set(event.machine, here.set(event.process, copy))
        break
      }
      case 'unit.down': {
        const copy = running.get(event.machine)?.get(event.process)
        if (copy) copy.end = event
        running.get(event.machine)?.delete(event.process)
        break
      }
      case 'machine.off': {
        for (const copy of running.get(event.machine)?.values() ?? []) copy.end = event
        running.delete(event.machine)
        break
      }
    }
  }
  return copies
})

/** A copy, or something else that runs for a while. */
interface Life {
  readonly up: { readonly at: number }
  readonly end?: { readonly at: number } | undefined
}

/** When a copy ended; Infinity: not within the history. */
export const endOf = ({ end }: Life): number => end?.at ?? Infinity

/** The copies of a unit on the machines with this id in the registry, to be asked which ran at a time. */
export const copiesOn = (view: View, unit: string, id: MachineId): Spans<Copy> =>
  copiesByPlace(view).get(`${unit} ${id}`) ?? NO_COPIES

const copiesByPlace = memoised((view) =>
  spansBy(copiesOf(view), ({ unit, machine }) => `${unit} ${fleetIdOf(view, machine)}`),
)

/** The copies on a machine, to be asked which ran at a time. */
export const copiesAt = (view: View, machine: MachineId): Spans<Copy> => copiesByMachine(view).get(machine) ?? NO_COPIES

const copiesByMachine = memoised((view) => spansBy(copiesOf(view), ({ machine }) => machine))

const spansOf = (copies: readonly Copy[]): Spans<Copy> => new Spans(copies, ({ up }) => up.at, endOf)

const spansBy = (copies: readonly Copy[], keyOf: (copy: Copy) => string): ReadonlyMap<string, Spans<Copy>> =>
  new Map([...Map.groupBy(copies, keyOf)].map(([key, group]) => [key, spansOf(group)]))

const NO_COPIES = spansOf([])

/** Copies of one unit, or on one machine, in the order in which they came up. */
export function groupedBy(copies: readonly Copy[], field: 'unit' | 'machine'): ReadonlyMap<string, readonly Copy[]> {
  const groups = new Map<string, Copy[]>()
  for (const copy of copies) {
    const group = groups.get(copy[field])
    if (group) group.push(copy)
    else groups.set(copy[field], [copy])
  }
  return groups
}

/** Pairs of copies that ran at the same time: the later one, and one that ran when it came up. */
export function* pairsOf<T extends Life>(copies: readonly T[]): Generator<readonly [T, T]> {
  const running = new Set<T>()
  for (const copy of copies) {
    for (const other of running) {
      if (endOf(other) <= copy.up.at) running.delete(other)
      else yield [other, copy]
    }
    running.add(copy)
  }
}
