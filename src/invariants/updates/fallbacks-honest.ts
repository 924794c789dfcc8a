import type { EventOf } from '../../history/event.ts'
import { endOf, everyBootOf } from '../history/boots.ts'
import { isStarved } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import { type MachineEvent, traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { both, type Counted, each, held, type Invariant } from '../invariant.ts'

/**
 * A machine never installs again what it fell back from, its server may stop the rollout for that, and every other judge believes it.
 * A boot loader that lost its power before it said what it starts may have used up a try.
 */
export const fallbacksHonest: Invariant = {
  id: 'fallbacks-honest',
  promise: 'A machine says that it fell back from a release only if it has tried to boot that, as often as it was to.',
  nature: 'safety',
  cases: 'fallback',
  judge: (view) => both(triedFirst(view), () => resetOnlyIfIll(view)),
}

const triedFirst = (view: View) =>
  each(eventsOf(view, 'update.rolled-back'), (said) => {
    const { machine, version, at, id } = said
    const given = view.tuning.updates?.bootTries ?? 1
    const tried = triedUntil(said, traceOf(view, machine))
    if (tried === undefined || tried.times >= given) return undefined
    const { written, times } = tried
    const booted = times === 0 ? 'never booted' : `given ${times} of its ${given} tries`
    const says = `${machine} said at ${clock(at)} that it had fallen back from ${version}, which it had written at ${clock(written.at)} and ${booted}.`
    return { says, at, events: [written.id, id] }
  })

/**
 * A watchdog that asks for more than the release's own health, such as the store, throws a good release away for a fault of something else.
 * It may have had too little time: where the machine stood still, or had no processor.
 */
function resetOnlyIfIll(view: View): Counted {
  const { goodAfterMs, callTimeoutMs, updates } = view.tuning
  if (updates === undefined || updates.healthWithinMs < goodAfterMs + callTimeoutMs) return held(0)
  const resets = everyBootOf(view).flatMap((boot) => {
    const end = endOf(view, boot)
    return end?.why === 'reset' ? { slot: boot.event, end } : []
  })
  return each(resets, ({ slot, end: { machine, at, id } }) => {
    if (slot.payload === null || !view.expected.healthy.has(slot.version)) return undefined
    if (stoodStill(view, machine, slot.at, at) || isStarved(view, slot.at, at)) return undefined
    const says = `${machine} reset itself at ${clock(at)} while it ran ${slot.version}, and nothing is wrong with that release.`
    return { says, at, events: [slot.id, id] }
  })
}

/** When the release was written, and how many boots since can have been of it. */
export function triedUntil(
  said: EventOf<'update.rolled-back'>,
  trace: readonly MachineEvent[],
): { readonly written: MachineEvent; readonly times: number } | undefined {
  const before = trace.slice(0, trace.indexOf(said))
  const index = before.findLastIndex((event) => event.kind === 'slot.written' && event.version === said.version)
  const [written, since] = [before[index], before.slice(index)]
  if (written === undefined) return undefined
  const boots = since.filter(({ kind }) => kind === 'boot.started')
  const ofOthers = since.filter((event) => event.kind === 'boot.slot' && event.version !== said.version)
  return { written, times: boots.length - ofOthers.length }
}
