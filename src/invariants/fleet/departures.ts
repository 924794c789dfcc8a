// When machines went down in order: for a reboot that they chose, or because they were told to shut down.

import type { Event, MachineId } from '../../history/event.ts'
import { answersOf, appliedOf, onlyLooks } from '../history/applied.ts'
import { offsOf } from '../history/boots.ts'
import { isCalm } from '../history/calm.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import { leavesFrom } from '../history/leaving.ts'
import { machineTimelines } from '../history/timelines.ts'
import type { View } from '../history/view.ts'

export interface Departure {
  readonly machine: MachineId
  readonly why: 'reboot' | 'shutdown'
  /** A machine tells nothing of a shutdown until it is off, so that counts from the request. */
  readonly started: Pick<Event, 'id' | 'at'>
}

export function* departuresIn(view: View): Generator<Departure> {
  if (view.tuning.fleet === undefined) return
  for (const { machine, started } of view.reboots) yield { machine, why: 'reboot', started }
  for (const [step, machine] of view.expected.removes) {
    const started = appliedOf(view).get(step)
    // one that is off or going down already does not hear it, or refuses
    if (started === undefined || answersOf(view).get(step)?.outcome === 'fail') continue
    const next = powerOf(view, machine).firstFrom(started.at)
    if (next?.kind === 'machine.off' && next.why === 'shutdown') yield { machine, why: 'shutdown', started }
  }
}

const powerOf = machineTimelines('boot.started', 'machine.off')

const MAY_DISTURB = [
  'step.applied',
  'machine.off',
  'machine.frozen',
  'store.member',
  'store.leader',
  'store.quorum',
] as const

/**
 * Something else happened since shortly before the machine began to go down.
 * @param isHarmless of a step, by its number
 */
export function isDisturbed(
  view: View,
  { machine, why, started }: Departure,
  until: number,
  isHarmless: (step: number) => boolean = () => false,
): boolean {
  const off = why === 'shutdown' ? offsOf(view, machine).firstFrom(started.at) : undefined
  const from = Math.min(started.at, off ? leavesFrom(view, off) : Infinity) - view.tuning.callTimeoutMs
  if (!isCalm(view, from - view.tuning.callTimeoutMs, from - 1)) return true
  const requests = why === 'reboot' ? view.expected.reboots : view.expected.removes
  return eventsAmong(view, ...MAY_DISTURB).some((event) => {
    if (onlyLooks(view, event)) return false
    // the request to go down is nothing else
    if (event.kind === 'step.applied' && (requests.get(event.step) === machine || isHarmless(event.step))) return false
    // a fault takes hold a moment before it is told
    const at = event.kind === 'step.applied' ? event.at - CLOCK_SLACK_MS : event.at
    return event.at >= from && at < until && !('machine' in event && event.machine === machine)
  })
}
