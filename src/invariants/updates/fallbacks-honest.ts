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
  promise: 'A machine says that it fell back from a release only if it has tried to boot that.',
  nature: 'safety',
  cases: 'fallback',
  judge: (view) =>
    each(eventsOf(view, 'update.rolled-back'), (said) => {
      const { machine, version, at, id } = said
      const written = untriedUntil(said, traceOf(view, machine))
      if (written === undefined) return undefined
      const says = `${machine} said at ${clock(at)} that it had fallen back from ${version}, which it had written at ${clock(written.at)} and never booted.`
      return { says, at, events: [written.id, id] }
    }),
}

/** When the release was written, if no boot since can have been one of it. */
export function untriedUntil(
  said: EventOf<'update.rolled-back'>,
  trace: readonly MachineEvent[],
): MachineEvent | undefined {
  const before = trace.slice(0, trace.indexOf(said))
  const from = before.findLastIndex((event) => event.kind === 'slot.written' && event.version === said.version)
  if (from === -1) return undefined
  const since = before.slice(from)
  const boots = since.filter(({ kind }) => kind === 'boot.started')
  const ofOthers = since.filter((event) => event.kind === 'boot.slot' && event.version !== said.version)
  return boots.length === ofOthers.length ? since[0] : undefined
}
