// Reboot windows that never opened during a run: reboots in them were not tested.

import type { MachineId } from '../../history/event.ts'
import { durationToStart } from '../../locksmith/window.ts'
import { isByItself } from '../../machine/reboot.ts'
import type { MachineSpec } from '../../machine/topology.ts'
import { hasHours, startOf } from '../../machine/window.ts'
import { configurationsOf, inForce } from '../history/configurations.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'
import { strategyMeant } from '../rules/strategy.ts'
import { hoursWords, windowIn } from './windows.ts'

/** Half a sentence for each window that never opened while machines went by it. */
export const shutWindows = memoised((view): readonly string[] => {
  const machines = new Map<string, MachineId[]>()
  for (const delivered of view.topology.machines) {
    const spec = inForce(view, delivered)
    if (!hasHours(spec) || strategyMeant(spec) === 'off' || delivered.spare === true) continue
    const words = hoursWords(spec)
    if (!wasOpen(view, spec, firstInForce(view, delivered, words))) {
      machines.set(words, [...(machines.get(words) ?? []), spec.id])
    }
  }
  return [...machines].map(([words, ids]) => `the reboot window of ${ids.join(', ')} never opened (${words})`)
})

/** When the machine first went by the window. It says at each boot again what it goes by. */
function firstInForce(view: View, delivered: MachineSpec, words: string): number {
  if (hoursWords(delivered) === words) return 0
  const first = configurationsOf(view, delivered.id).find(
    ({ at }) => hoursWords(inForce(view, delivered, at)) === words,
  )
  return first?.at ?? 0
}

/** By the calendar of the run, or by the machine's own clock, which a fault may have set. */
function wasOpen(view: View, spec: MachineSpec, since: number): boolean {
  const window = windowIn(view, spec)
  if (window === undefined || durationToStart(window, startOf(view.startsAt) + since) <= view.endedAt - since)
    return true
  return view.reboots.some(({ machine, started }) => machine === spec.id && isByItself(started))
}
