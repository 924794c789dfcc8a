import type { EventOf } from '../../history/event.ts'
import { appliedOf } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { Listed } from '../history/expected.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { type Possible, possibleDuring } from './list-rows.ts'

interface Listing {
  readonly asked: EventOf<'step.applied'>
  readonly answered: EventOf<'operator.answered'>
  readonly listed: Listed
}

/**
 * People and their scripts act on these lists. Each row is judged by itself, since one list may take several reads. Source:
 * coreos/bugs #195 (with a store that was slow to answer, the lists of machines and of units had only some of them, or none).
 */
export const listsHonest: Invariant = {
  id: 'lists-honest',
  promise: 'A list of units or machines shows what the registry had while it was asked for, and leaves nothing out.',
  nature: 'safety',
  cases: 'list',
  judge: (view) =>
    each(listingsIn(view), ({ asked, answered, listed }) => {
      const { does, at, id } = answered
      const wrong = wrongIn(listed, possibleDuring(view, listed.what, asked.at - CLOCK_SLACK_MS, heardBy(view, at)))
      if (wrong === undefined) return undefined
      return { says: `Whoever was to ${does} was told at ${clock(at)} ${wrong}.`, at, events: [asked.id, id] }
    }),
}

function* listingsIn(view: View): Generator<Listing> {
  if (view.expected.lists.size === 0) return
  for (const answered of eventsOf(view, 'operator.answered')) {
    const [read, asked] = [view.expected.lists.get(answered.step), appliedOf(view).get(answered.step)]
    const listed = answered.outcome === 'ok' ? read?.(answered.detail) : undefined
    if (asked && listed) yield { asked, answered, listed }
  }
}

function wrongIn({ rows, isWhole }: Listed, possible: Possible): string | undefined {
  const was = (subject: string): string => [...(possible.get(subject) ?? [])].filter(Boolean).join(', or ')
  for (const [subject, row] of rows) {
    if (possible.get(subject)?.has(row)) continue
    return `that ${subject} is ${row}, though ${was(subject) ? `it was ${was(subject)}` : 'the registry had no such thing'}`
  }
  const [missing] = [...possible].find(([subject, could]) => !rows.has(subject) && !could.has(undefined)) ?? []
  return isWhole && missing !== undefined ? `nothing of ${missing}, which was ${was(missing)}` : undefined
}
