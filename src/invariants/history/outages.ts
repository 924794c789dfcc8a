// When one machine, or one member of the store, was out for so long that the others had to have got over it.

import type { EventOf } from '../../history/event.ts'
import { membersOf } from '../../machine/topology.ts'
import { gotOverMs } from '../../machine/tuning.ts'
import { isCalmButFor } from './calm.ts'
import type { TakenOut } from './expected.ts'
import { eventsOf } from './kinds.ts'
import type { View } from './view.ts'

export interface Outage extends TakenOut {
  readonly began: EventOf<'step.applied'>
  /** Whether it was all that was out of order between two instants, and had been so for long enough before. */
  readonly isAlone: (from: number, until: number) => boolean
}

/** Those that were seen to take effect, and outlasted the time that it takes to get over one. */
export function* longOutages(view: View): Generator<Outage> {
  for (const began of eventsOf(view, 'step.applied')) {
    const out = view.expected.outages.get(began.step)
    if (out === undefined) continue
    const overMs = gotOverMs(view.tuning, out.what === 'machine' && !membersOf(view.topology).includes(out.machine))
    const end = endOf(view, began, out)
    if (end - began.at <= overMs || !wasSeen(view, began.step)) continue
    const isAlone = (from: number, until: number): boolean =>
      began.at <= from - overMs && until <= end && isCalmButFor(view, began.step, out, from - overMs, until)
    yield { ...out, began, isAlone }
  }
}

const wasSeen = (view: View, step: number): boolean =>
  eventsOf(view, 'step.witnessed').some(
    (each) => each.step === step && each.what === 'begin' && each.verdict === 'seen',
  )

/** Its repair, which takes hold before it is told; or a boot, by which its machine has got out of it. */
function endOf(view: View, { step, at }: EventOf<'step.applied'>, { machine }: TakenOut): number {
  const mended = eventsOf(view, 'step.mended').find((each) => each.step === step)
  const booted = eventsOf(view, 'boot.started').find((each) => each.machine === machine && each.at >= at)
  return Math.min(mended?.at ?? view.endedAt, booted?.at ?? Infinity)
}
