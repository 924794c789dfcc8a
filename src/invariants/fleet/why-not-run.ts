// Why a unit has not run, in the words of whoever knows: systemd, the machine's agent, or the engine that found no place.

import { STATES } from '../../fleet/registry/keys.ts'
import { decodeUnitState } from '../../fleet/registry/codecs.ts'
import { ifReadable } from '../../fleet/registry/fields.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { EventOf } from '../../history/event.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'

/** The half of a sentence that follows the unit's name. */
export function whyNotRun(view: View, unit: string): string {
  const last = <K extends (typeof WITNESSES)[number]>(kind: K): EventOf<K> | undefined =>
    eventsOf(view, kind).findLast((event) => 'unit' in event && event.unit === unit)
  const failed = last('unit.failed')
  if (failed) return `failed on ${failed.machine} (${failed.result})${failed.says === '' ? '' : `: ${failed.says}`}`
  const task = last('unit.task-failed')
  if (task) return `has not run: ${task.machine} could not ${task.task} it (${task.why})`
  const ended = last('unit.down')
  if (ended) return `ended by itself on ${ended.machine}: ${ended.how}`
  const shown = last('unit.state')
  if (shown?.active === 'active') return `runs on ${shown.machine} and has not answered`
  if (shown && shown.load !== 'not-found') {
    const isRead = shown.load === 'loaded'
    return `has not run on ${shown.machine}: it is ${isRead ? `${shown.active} (${shown.sub})` : shown.load}`
  }
  const homeless = last('unit.unplaceable')
  if (homeless) return `has not run: no machine can take it (${reasons(homeless.why)})`
  return 'has not run: no machine was to run it'
}

const WITNESSES = ['unit.failed', 'unit.task-failed', 'unit.down', 'unit.state', 'unit.unplaceable'] as const

/** `m0, m1: no such metadata; m2: …` */
function reasons(why: EventOf<'unit.unplaceable'>['why']): string {
  const machines = Map.groupBy(Object.entries(why), ([, reason]) => reason)
  if (machines.size === 0) return 'there is none'
  return [...machines].map(([reason, each]) => `${each.map(([id]) => id).join(', ')}: ${reason}`).join('; ')
}

/** A machine has said of the unit that it has a way to answer and does not. */
export const isSilent = (view: View, unit: string): boolean => silentUnits(view).has(unit)

const silentUnits = memoised((view): ReadonlySet<string> => {
  const silent = new Set<string>()
  for (const event of eventsAmong(view, 'store.put')) {
    if (!event.key.startsWith(STATES) || !event.value.includes('"silent"')) continue
    const subject = parseKey(event.key)
    if (subject?.kind === 'state' && saysSilent(event, subject)) silent.add(subject.unit)
  }
  return silent
})

/** Whether a machine says by this write of a unit's state that the unit does not answer. */
export const saysSilent = (
  { key, value }: EventOf<'store.put'>,
  { unit, machine }: { readonly unit: string; readonly machine: string },
): boolean => ifReadable(() => decodeUnitState(key, unit, machine, value).silent) === true
