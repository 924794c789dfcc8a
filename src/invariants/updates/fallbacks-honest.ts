import type { EventOf } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { type MachineEvent, traceOf } from '../history/traces.ts'
import { each, type Invariant } from '../invariant.ts'

/**
 * A machine never installs again what it fell back from, its server may stop the rollout for that, and every other judge believes it.
 * A boot loader that lost its power before it said what it starts may have used up a try.
 */
export const fallbacksHonest: Invariant = {
  id: 'fallbacks-honest',
  promise: 'A machine says that it fell back from a release only if it has tried to boot that, as often as it was to.',
  nature: 'safety',
  cases: 'fallback',
  judge: (view) =>
    each(eventsOf(view, 'update.rolled-back'), (said) => {
      const { machine, version, at, id } = said
      const given = view.tuning.updates?.bootTries ?? 1
      const tried = triedUntil(said, traceOf(view, machine))
      if (tried === undefined || tried.times >= given) return undefined
      const { written, times } = tried
      const booted = times === 0 ? 'never booted' : `given ${times} of its ${given} tries`
      const says = `${machine} said at ${clock(at)} that it had fallen back from ${version}, which it had written at ${clock(written.at)} and ${booted}.`
      return { says, at, events: [written.id, id] }
    }),
}

/** When the release was written, and how many boots since can have been of it. */
export function triedUntil(
  said: EventOf<'update.rolled-back'>,
  trace: readonly MachineEvent[],
): { readonly written: MachineEvent; readonly times: number } | undefined {
  const before = trace.slice(0, trace.indexOf(said))
  const written = before.findLast((event) => event.kind === 'slot.written' && event.version === said.version)
  if (written === undefined) return undefined
  const since = before.slice(before.indexOf(written))
  const boots = since.filter(({ kind }) => kind === 'boot.started')
  const ofOthers = since.filter((event) => event.kind === 'boot.slot' && event.version !== said.version)
  return { written, times: boots.length - ofOthers.length }
}
