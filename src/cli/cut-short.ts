// What may be said of a history without its end. The judge sees events alone, and takes the last one for the end of the run.

import type { Judgement } from '../invariants/verdict.ts'

const WHOLE = 'history-whole'
const CUT = 'the history is cut short'

/** Promises that broke stay broken; whatever is open is so because the rest is missing. @param line the last one of the file */
export function cutShort(judgement: Judgement, line: number): Judgement {
  const { assumptions, invariants } = judgement
  const broken = { why: `${CUT} at line ${line}`, events: [] }
  return {
    ...judgement,
    verdict: 'harness-fault',
    // first, for the headline: others may be broken only by what is missing
    assumptions: [
      ...assumptions.filter(({ id }) => id === WHOLE).map((whole) => ({ ...whole, broken })),
      ...assumptions.filter(({ id }) => id !== WHOLE),
    ],
    invariants: invariants.map((each) =>
      each.verdict.kind === 'undecided' ? { ...each, verdict: { kind: 'undecided', why: CUT } } : each,
    ),
  }
}
