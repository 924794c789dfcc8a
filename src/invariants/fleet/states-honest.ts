import { eventSince, fleetAtEnd, judgeAtEnd } from './fleet-at-end.ts'
import { FleetState } from './fleet-state.ts'
import { type Counted, held, type Invariant, undecided, violated } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { toleratedMs } from '../history/settling.ts'
import { quietMomentsOf } from './quiet-moments.ts'
import type { Mismatch } from './unit-records.ts'
import type { View } from '../history/view.ts'

/**
 * fleet does not schedule by the states of units, but people read them, and they decide whether a boot is good. Judged at
 * quiet moments and at the end. A state may arrive late by one call, and outlives a machine that is gone until the lease expires: so at
 * the end it counts only if it has been wrong for half of the time that settling may take. Source: coreos/fleet #722, #783, #108.
 */
export const statesHonest: Invariant = {
  id: 'states-honest',
  promise:
    'What the registry says of a unit on a machine is what that machine shows; of a machine that is gone, nothing.',
  nature: 'liveness',
  cases: 'state',
  judge: (view) =>
    wrongWhileQuiet(view) ??
    judgeAtEnd(view, ({ settle, judged }) => {
      const shown = new Set(eventsOf(view, 'unit.state').map(({ unit, machine }) => `${unit} ${machine}`))
      if (fleetAtEnd(view).mismatches().next().done) return held(shown.size)
      const [oldest] = mismatchesAtEnd(view, settle.at).toSorted((a, b) => a.since - b.since)
      if (oldest === undefined) return held(shown.size)
      const { subject, says, since } = oldest
      const so = (at: number): string => `${says}, and that has been so since ${clock(at)}`
      const dueAt = Math.max(since + toleratedMs(view), expiresBy(view, since))
      if (judged.at < dueAt)
        return undecided(`${so(since)}, but it had until ${clock(dueAt)} to be put right, and the run ended before`)
      const begun =
        eventSince(view, (state) => [...state.mismatches()].some((mismatch) => subjectOf(mismatch) === subject)) ??
        judged
      return violated({ says: `${so(begun.at)}.`, at: judged.at, events: [begun.id] })
    }),
}

/** The lease of a machine that is gone since then, and its states with it. A new leader of the store gives it a whole lifetime again. */
function expiresBy(view: View, since: number): number {
  const { fleet, callTimeoutMs } = view.tuning
  const renewedAt = Math.max(since, eventsOf(view, 'store.leader').at(-1)?.at ?? 0)
  return renewedAt + 1000 * (fleet?.ttlSeconds ?? 0) + 2 * callTimeoutMs
}

/** The next change of the unit would write its state anew, and nobody would know at the end. */
function wrongWhileQuiet(view: View): Counted | undefined {
  for (const { mismatch, since, event } of quietMomentsOf(view)) {
    if (mismatch === undefined) continue
    const says = `${mismatch.says}, and that has been so since ${clock(since)} at least, though nothing disturbed the cluster.`
    return violated({ says, at: event.at, events: [event.id] })
  }
  return undefined
}

const subjectOf = ({ unit, machine }: Mismatch): string => `${unit} ${machine}`

interface OldMismatch {
  readonly subject: string
  readonly says: string
  /** Since when something or other that is not so has been said of the unit, at the earliest from where it was looked at. */
  readonly since: number
}

function mismatchesAtEnd(view: View, from: number): readonly OldMismatch[] {
  const state = new FleetState(view.topology)
  const mismatchesAt = (at: number, before: ReadonlyMap<string, OldMismatch>): Map<string, OldMismatch> =>
    new Map(
      [...state.mismatches()].map((mismatch) => {
        const [subject, { says }] = [subjectOf(mismatch), mismatch]
        return [subject, { subject, says, since: before.get(subject)?.since ?? at }]
      }),
    )
  let mismatches: ReadonlyMap<string, OldMismatch> | undefined
  for (const event of view.events) {
    if (event.at >= from) mismatches ??= mismatchesAt(from, new Map())
    if (state.see(event) && mismatches) mismatches = mismatchesAt(event.at, mismatches)
  }
  return [...(mismatches ?? new Map<string, OldMismatch>()).values()]
}
