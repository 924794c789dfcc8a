// A machine or a server that stood still hears late of what happened meanwhile, and so does one whose watches are slow.

import type { MachineId } from '../../history/event.ts'
import { appliedOf } from './applied.ts'
import { eventsAmong, eventsOf } from './kinds.ts'
import { memoised } from './memo.ts'
import type { View } from './view.ts'

interface Spell {
  readonly machine: MachineId
  readonly from: number
  until: number
}

/** In the order in which they began. Paired by the history's order: one may begin in the millisecond in which another ends. */
const spellsOf = memoised((view): readonly Spell[] => {
  const spells: Spell[] = []
  for (const event of eventsAmong(view, 'machine.frozen', 'machine.thawed', 'step.applied', 'step.mended')) {
    const { kind, at } = event
    const machine = 'step' in event ? view.expected.hungServers.get(event.step) : event.machine
    if (machine === undefined) continue
    const open = spells.findLast((spell) => spell.machine === machine)
    if (kind === 'machine.frozen' || kind === 'step.applied') spells.push({ machine, from: at, until: Infinity })
    else if (open) open.until = at
  }
  return spells
})

/** Did the machine stand still at any moment between the two? */
export const stoodStill = (view: View, machine: MachineId, from: number, until: number): boolean =>
  spellsOf(view).some((spell) => spell.machine === machine && spell.from <= until && spell.until >= from)

/** Were its watches slow at any moment between the two? It keeps its session, so nothing limits how far behind it is. */
export const watchedSlowly = (view: View, machine: MachineId, from: number, until: number): boolean =>
  [...view.expected.slowWatches].some(([step, slowed]) => {
    if (slowed !== machine || (appliedOf(view).get(step)?.at ?? Infinity) > until) return false
    const end = eventsOf(view, 'step.witnessed').find((event) => event.step === step && event.what === 'end')
    return (end?.at ?? Infinity) >= from
  })

/** Since when the machine has had so many milliseconds by `at`: the time in which it stood still does not count. */
export function ranFor(view: View, machine: MachineId, ms: number, at: number): number {
  let since = at - ms
  for (const spell of spellsOf(view).toReversed()) {
    if (spell.machine === machine && spell.from < at && spell.until > since)
      since -= Math.min(spell.until, at) - spell.from
  }
  return since
}

/**
 * The first instant from `at` on at which none of these machines stands still, or did so less than `fenceMs` before: so long it has
 * to stop what it lost meanwhile.
 */
export function movesFrom(view: View, machines: readonly MachineId[], at: number): number {
  const graceMs = view.tuning.fleet?.fenceMs ?? 0
  let instant = at
  for (const { machine, from, until } of spellsOf(view)) {
    if (machines.includes(machine) && from <= instant && instant < until + graceMs) instant = until + graceMs
  }
  return instant
}
