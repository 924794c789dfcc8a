// How long a new release is on trial: no shorter than it takes to show itself, and an unhealthy one no longer than its watchdog
// allows. A part of bad-boot-not-kept.ts.

import { type Boot, endOf, everyBootOf, runs } from '../history/boots.ts'
import { isStarved } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import type { Violation } from '../verdict.ts'

export function trialsTakeTheirTime(view: View): Counted {
  for (const boot of everyBootOf(view)) {
    // what a machine is delivered with was built by no step, whatever its version
    if (!boot.fresh || boot.event.payload === null || !view.expected.sound.has(boot.event.version)) continue
    const wrong = tooShort(view, boot) ?? tooLong(view, boot)
    if (wrong) return violated(wrong)
  }
  return held(0)
}

function tooShort({ tuning: { goodAfterMs } }: View, boot: Boot): Violation | undefined {
  const { event, good } = boot
  if (good === undefined || good.at >= event.at + goodAfterMs - CLOCK_SLACK_MS) return undefined
  const says = `${event.machine} marked its first boot of ${runs(boot)} good after ${good.at - event.at} ms, and it is to last ${goodAfterMs} ms.`
  return { says, at: good.at, events: [event.id, good.id] }
}

/** It holds its slot of the lock meanwhile. In containers a release takes a while to start. */
function tooLong(view: View, boot: Boot): Violation | undefined {
  const { event, good } = boot
  const { machine, version } = event
  const { bootMs, goodAfterMs, callTimeoutMs, updates } = view.tuning
  if (good !== undefined || updates === undefined || !view.expected.ill.has(version)) return undefined
  const said = eventsOf(view, 'machine.configured').find((each) => each.source === event.source && each.at >= event.at)
  if (said === undefined) return undefined // one that does not start runs no watchdog
  const dueAt = said.at + bootMs + goodAfterMs + updates.healthWithinMs + 3 * callTimeoutMs
  if ((endOf(view, boot)?.at ?? view.endedAt) <= dueAt) return undefined
  if (stoodStill(view, machine, event.at, dueAt) || isStarved(view, event.at, dueAt)) return undefined
  const says = `${machine} still ran ${runs(boot)} at ${clock(dueAt)}, which has not been healthy since its boot at ${clock(event.at)}.`
  return { says, at: dueAt, events: [event.id] }
}
