// A hunt shows one of its runs. That this one held is no answer where the hunt as a whole has left the question open.

import type { Judgement } from '../invariants/verdict.ts'

export const NEVER_JUDGED = 'no schedule of the hunt put it to the test'
export const NEVER_DECIDED = 'no schedule of the hunt decided it'

/** Before what was said of the shortest undecided schedule, which is not the run that is shown. */
export const IN_THE_SHORTEST = `${NEVER_DECIDED}; in the shortest, undecided.json: `

/**
 * The verdict of the hunt rests on its shortest undecided schedule.
 * @param why on one of which this was said
 */
export const restsOnTheShortest = ({ invariants }: Judgement, why = ''): boolean =>
  invariants.some(({ verdict }) => verdict.kind === 'undecided' && verdict.why.startsWith(IN_THE_SHORTEST + why))

/** The same judgement, but undecided by these promises where it held. */
export function leftOpen(
  judgement: Judgement,
  ids: readonly string[],
  why: string | ((id: string) => string),
): Judgement {
  if (judgement.verdict !== 'holds' || ids.length === 0) return judgement
  const verdictOf = (id: string) => ({ kind: 'undecided', why: typeof why === 'string' ? why : why(id) }) as const
  const invariants = judgement.invariants.map((each) =>
    ids.includes(each.id) ? { ...each, verdict: verdictOf(each.id) } : each,
  )
  return { ...judgement, verdict: 'undecided', invariants }
}
