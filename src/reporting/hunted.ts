// What a hunt leaves, and how several hunts become one: the shards of one hunt, ranges of a queue, or any others. Pure, so
// whoever gathers them may be a command, a worker or a test.

import { shortestOf } from '../schedule/shortest.ts'
import { IN_THE_SHORTEST, leftOpen, NEVER_DECIDED, NEVER_JUDGED, restsOnTheShortest } from './left-open.ts'
import { LOST, stillLackedBy, unknownIn } from './missing.ts'
import type { Find, HuntShare, HuntSummary, RunResult } from './result.ts'
import { joinShares, missingOf } from './shares.ts'
import { foremost } from './violations.ts'

export interface Hunted {
  readonly hunt: HuntSummary
  /**
   * One run for each find, the one that matters most first, as in `hunt.finds`. Where nothing was found one that is worth
   * showing, or none.
   */
  readonly runs: readonly RunResult[]
}

/** The assumption that no part of a hunt is missing. */
const WHOLE = 'hunt-whole'

/**
 * Joins hunts: tallies are summed, finds of the same bug become one, and what was looked at twice counts once. The order in
 * which they are given does not matter.
 * @param lost hunts of which nothing can be read, a few words each
 * @param salvaged what those had found before they were lost
 * @throws HuntsOverlap
 */
export function joinHunts(
  hunts: readonly Hunted[],
  lost: readonly string[] = [],
  salvaged: readonly RunResult[] = [],
): Hunted {
  const { counted, shares } = joinShares(hunts)
  const all = counted.flatMap(({ runs: each }) => each)
  // a hunt that does not count may have gone further than the one that stands for it
  const known = new Set(all.map(({ origin }) => origin?.fingerprint))
  const others = [...hunts.flatMap(({ runs: each }) => each), ...salvaged].filter(
    ({ origin }) => !known.has(origin?.fingerprint),
  )
  const bugs = eachBug([...all, ...others])
  const runs = bugs.length > 0 ? bugs : standingFor(counted, shares)
  const sum = (of: (hunt: HuntSummary) => number): number => counted.reduce((total, { hunt }) => total + of(hunt), 0)
  // also of those that do not count: whichever stands for them has not read it either
  const unknown = hunts.flatMap(({ hunt }) => unknownIn(hunt)).toSorted()
  const lostBefore = [...unknown, ...counted.flatMap(({ hunt }) => stillLackedBy(hunt, shares))]
  const broken = counts(counted.map(({ hunt }) => hunt.broken ?? {}))
  const open = counts(counted.map(({ hunt }) => hunt.open ?? {}))
  const inVain = counts(counted.map(({ hunt }) => hunt.inVain ?? {}))
  const undecided = counted.map(({ hunt }) => hunt.shortestUndecided)
  // that of which the verdict speaks is kept, though a hunt with other options has a shorter one
  const told = undecided.filter((one) => one && runs.some(({ judgement }) => restsOnTheShortest(judgement, one.why)))
  const shortestUndecided = shortestOf(told) ?? shortestOf(undecided)
  const missing = [...new Set([...lost, ...lostBefore, ...counted.flatMap(failuresIn), ...missingOf(shares)])]
  const caveats = [...new Set(counted.flatMap(({ hunt }) => hunt.caveats ?? []))].toSorted()
  return {
    runs,
    hunt: {
      seed: counted[0]?.hunt.seed ?? 0,
      runs: sum((hunt) => hunt.runs),
      ms: sum((hunt) => hunt.ms),
      virtualMs: sum((hunt) => hunt.virtualMs),
      goals: counts(counted.map(({ hunt }) => hunt.goals)),
      steps: counts(counted.map(({ hunt }) => hunt.steps)),
      ...(Object.keys(inVain).length > 0 && { inVain }),
      violated: [...new Set(runs.flatMap(brokenIn))],
      undecided: sum((hunt) => hunt.undecided),
      waiting: sum((hunt) => hunt.waiting ?? 0),
      ...(shortestUndecided && { shortestUndecided }),
      ...(Object.keys(open).length > 0 && { open }),
      judged: counts(counted.map(({ hunt }) => hunt.judged ?? {})),
      ...(Object.keys(broken).length > 0 && { broken }),
      finds: findsOf(runs),
      shares,
      ...(missing.length === 0 ? {} : { missing }),
      ...(caveats.length > 0 && { caveats }),
    },
  }
}

/** Why the harness failed, which would be lost with a run that is not shown. */
const failuresIn = ({ hunt, runs }: Hunted): readonly string[] =>
  runs.flatMap(({ judgement, origin }) => {
    const why = judgement.assumptions.find(({ broken }) => broken)?.broken?.why
    return why === undefined ? [] : [LOST.run(origin?.seed ?? hunt.seed, why)]
  })

/** Each find in brief. Runs that found nothing are left out. */
export const findsOf = (runs: readonly RunResult[]): readonly Find[] =>
  runs.flatMap((run, index) => {
    const { origin, schedule } = run
    const one = foremost(run)
    if (origin?.fingerprint === undefined || one === undefined) return []
    const { fingerprint, seed, run: number, times = 1 } = origin
    const { says } = one
    const folder = index === 0 ? {} : { folder: `finds/${index + 1}-${one.id}` }
    return [{ fingerprint, invariant: one.id, says, seed, run: number, times, steps: schedule.steps.length, ...folder }]
  })

/**
 * Of the runs that show the same bug the smallest. The one that matters most comes first: promises are listed by the harm that
 * it does when they break. Runs that found nothing are left out.
 */
export function eachBug(runs: readonly RunResult[]): readonly RunResult[] {
  const found = new Map<string, RunResult[]>()
  for (const run of runs) {
    const fingerprint = run.origin?.fingerprint
    if (fingerprint !== undefined) found.set(fingerprint, [...(found.get(fingerprint) ?? []), run])
  }
  return [...found.values()].map(asOne).toSorted((one, other) => harm(one) - harm(other) || byPlace(one, other))
}

/**
 * The run that a hunt shows first, with what the whole hunt saw. Where a part of the hunt is missing, nothing is said to
 * have held.
 */
export function resultOfHunt({ hunt, runs: [shown] }: Hunted): RunResult | undefined {
  if (!shown) return undefined
  if (hunt.missing === undefined) return { ...shown, hunt, judgement: ifNeverJudged(shown.judgement, hunt) }
  const { judgement } = shown
  const whole = {
    id: WHOLE,
    says: 'Every part of the hunt was looked at.',
    broken: { why: `not looked at: ${hunt.missing.join('; ')}`, events: [] },
  }
  return {
    ...shown,
    hunt,
    judgement: {
      ...judgement,
      verdict: judgement.verdict === 'violated' ? 'violated' : 'harness-fault',
      assumptions: [...judgement.assumptions, whole],
    },
  }
}

/**
 * A hunt for one promise says nothing where no schedule put that to the test, and no hunt of one that had cases and decided none. Beside
 * a shard the others may have.
 */
function ifNeverJudged(
  judgement: RunResult['judgement'],
  {
    shares = [],
    judged = {},
    open = {},
    shortestUndecided: one,
  }: Pick<HuntSummary, 'shares' | 'judged' | 'open' | 'shortestUndecided'>,
): RunResult['judgement'] {
  const sought = shares.flatMap(({ options, of, done }) =>
    done.length === of ? (/--invariant (\S+)/.exec(options)?.[1] ?? []) : [],
  )
  const never = sought.filter((id) => (judged[id] ?? 0) === 0)
  const isWhole = shares.length > 0 && shares.every(({ of, done }) => done.length === of)
  // what an older version stored tells only of the promise that the shortest left open
  const undecided = [...Object.keys(open), ...(one ? [one.invariant] : [])].filter((id) => judged[id] === 0)
  if (!isWhole || undecided.length === 0) return leftOpen(judgement, never, NEVER_JUDGED)
  return leftOpen(judgement, undecided, (id) =>
    id === one?.invariant ? IN_THE_SHORTEST + one.why : `${NEVER_DECIDED}, and ${open[id]} left it open`,
  )
}

/** The run alone, as it was before `resultOfHunt`. */
export function runOf({ hunt, ...run }: RunResult): RunResult {
  if (hunt?.missing === undefined) return run
  const { judgement } = run
  const assumptions = judgement.assumptions.filter(({ id }) => id !== WHOLE)
  const kinds = judgement.invariants.map(({ verdict }) => verdict.kind)
  const verdict = kinds.find((kind) => kind === 'violated') ?? kinds.find((kind) => kind === 'undecided') ?? 'holds'
  const isSound = assumptions.every(({ broken }) => broken === undefined)
  return { ...run, judgement: { ...judgement, assumptions, verdict: isSound ? verdict : 'harness-fault' } }
}

/** Runs that show the same bug: the smallest stands for all. */
function asOne(runs: readonly RunResult[]): RunResult {
  const [smallest, ...others] = runs.toSorted(
    (one, other) => one.schedule.steps.length - other.schedule.steps.length || byPlace(one, other),
  )
  if (!smallest?.origin) throw new RangeError('no run, expected one or more')
  const times = [smallest, ...others].reduce((sum, { origin }) => sum + (origin?.times ?? 1), 0)
  return { ...smallest, origin: { ...smallest.origin, times } }
}

const byPlace = ({ origin: one }: RunResult, { origin: other }: RunResult): number =>
  (one?.seed ?? 0) - (other?.seed ?? 0) || (one?.run ?? 0) - (other?.run ?? 0)

const harm = ({ judgement }: RunResult): number =>
  judgement.invariants.findIndex(({ verdict }) => verdict.kind === 'violated')

const WORST_FIRST = ['harness-fault', 'violated', 'undecided', 'holds']

/**
 * The run that is shown where nothing was found. Hunts with the same options ask the same, and one run that held answers for all
 * of them. It says nothing of a hunt on another platform, or with other units.
 */
function standingFor(hunts: readonly Hunted[], joined: readonly HuntShare[]): readonly RunResult[] {
  const asked = ({ hunt: { shares = [] } }: Hunted): string =>
    JSON.stringify([...new Set(shares.map(({ options }) => options))].toSorted())
  const best = [...Map.groupBy(hunts, asked).values()].flatMap((same) => {
    const [run] = same.flatMap(({ runs }) => runs).toSorted(byWorth)
    const options = new Set(same.flatMap(({ hunt }) => hunt.shares ?? []).map((share) => share.options))
    const shares = joined.filter((share) => options.has(share.options))
    const judged = counts(same.map(({ hunt }) => hunt.judged ?? {}))
    const open = counts(same.map(({ hunt }) => hunt.open ?? {}))
    const shortestUndecided = shortestOf(same.map(({ hunt }) => hunt.shortestUndecided))
    const seen = { shares, judged, open, ...(shortestUndecided && { shortestUndecided }) }
    return run ? [{ ...run, judgement: ifNeverJudged(run.judgement, seen) }] : []
  })
  const place = ({ judgement }: RunResult): number => WORST_FIRST.indexOf(judgement.verdict)
  return best.toSorted((one, other) => place(one) - place(other) || byWorth(one, other)).slice(0, 1)
}

/** A harness that failed comes before what held, and of that the run that met the most goals. */
function byWorth(one: RunResult, other: RunResult): number {
  const worth = ({ judgement }: RunResult): number => {
    if (judgement.verdict === 'harness-fault') return Infinity
    return judgement.verdict === 'holds' ? 1 + judgement.goals.filter(({ met }) => met).length : 0
  }
  const [a, b] = [worth(one), worth(other)]
  return a === b ? byPlace(one, other) || (one.id < other.id ? -1 : 1) : b - a
}

const brokenIn = ({ judgement }: RunResult): readonly string[] =>
  judgement.invariants.filter(({ verdict }) => verdict.kind === 'violated').map(({ id }) => id)

function counts(all: readonly Readonly<Record<string, number>>[]): Readonly<Record<string, number>> {
  const sum: Record<string, number> = {}
  for (const each of all) for (const [id, times] of Object.entries(each)) sum[id] = (sum[id] ?? 0) + times
  return sum
}
