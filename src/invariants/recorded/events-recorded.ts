import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { OF_FLEET } from './of-fleet.ts'
import { OF_UPDATES } from './of-updates.ts'
import type { Duty, Omission } from './omission.ts'

/** Without its events a sound piece looks broken to some judges, and a broken one sound to others. */
export const eventsRecorded: Invariant = {
  id: 'events-recorded',
  promise: 'Each piece records the events by which it is judged.',
  nature: 'safety',
  cases: 'start',
  judge(view) {
    const omissions = omissionsIn(view).filter(({ misleads }) => misleads.length > 0)
    if (omissions.length === 0) return held(eventsAmong(view, 'boot.slot', 'fleet.started').length)
    const sentences = omissions.map(
      ({ piece, what, happened, witness }) =>
        `The ${piece} recorded no ${what}, though at ${clock(witness.at)} ${happened}.`,
    )
    const witnesses = [...new Set(omissions.map(({ witness }) => witness))].toSorted((a, b) => a.at - b.at)
    return violated({ says: sentences.join(' '), at: witnesses.at(-1)?.at ?? 0, events: witnesses.map(({ id }) => id) })
  },
}

export const omissionsIn = memoised((view): readonly (Duty & Omission)[] =>
  [...OF_UPDATES, ...OF_FLEET].flatMap((duty) => {
    const omission = duty.omitted(view)
    return omission ? [{ ...duty, ...omission }] : []
  }),
)
