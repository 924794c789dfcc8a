// What a hunt leaves: results of its finds, the one that matters most first, and what it saw as a whole.

import { createHash } from 'node:crypto'
import { asFind } from '../../harness/as-find.ts'
import type { Caught, HuntOutcome } from '../../harness/hunt.ts'
import type { Timed } from '../../harness/hunter.ts'
import { violatedBy } from '../../harness/judge.ts'
import { invariants } from '../../invariants/index.ts'
import { putToTheTest } from '../../invariants/put-to-the-test.ts'
import { eachBug, findsOf, type Hunted } from '../../reporting/hunted.ts'
import { leftOpen } from '../../reporting/left-open.ts'
import type { HuntEnd, Origin, RunResult } from '../../reporting/result.ts'
import { type About, resultOf } from '../results.ts'
import type { HuntJob } from './thread.ts'
import { cutShortOf, unanswered } from './unanswered.ts'

interface AboutHunt extends Omit<About, 'wallMs' | 'origin' | 'hunt'> {
  /** As `HuntThreads` has it. */
  readonly code: string
}

export function huntedOf(outcome: HuntOutcome, ended: HuntEnd, job: HuntJob, about: AboutHunt): Hunted {
  const { tally } = outcome
  const why = unanswered(job, tally)
  const runs = runsOf(outcome, job.seed, about).map((run) =>
    why === undefined ? run : { ...run, judgement: leftOpen(run.judgement, [putToTheTest.id], why) },
  )
  const { index, of } = job.shard ?? { index: 1, of: 1 }
  const asked = cutShortOf(job, ended, tally)
  const isLate = job.shard !== undefined && asked !== undefined
  const isCut = isLate || ended === 'interrupted' || ended === 'harness-fault'
  const share = {
    seed: job.seed,
    options: optionsOf(job, about),
    of,
    ...(job.shard && { runs: job.maxRuns ?? 0 }),
    done: isCut ? [] : [index],
    ...(isCut && { cut: [index] }),
  }
  const violated = runs.flatMap(({ judgement }) => violatedBy(judgement))
  const caveats = [...(job.caveats ?? []), ...('doubt' in outcome ? [outcome.doubt] : [])]
  const { pairs: _, ...sums } = tally
  return {
    runs,
    hunt: {
      ...sums,
      ms: Math.round(tally.ms),
      seed: job.seed,
      violated: outcome.kind === 'found' ? [...new Set(violated)] : [],
      finds: findsOf(runs),
      ended,
      ...(asked !== undefined && { asked }),
      shares: [share],
      ...(caveats.length > 0 && { caveats }),
    },
  }
}

function runsOf(outcome: HuntOutcome, seed: number, about: AboutHunt): readonly RunResult[] {
  switch (outcome.kind) {
    case 'held':
      return [runOf(outcome.eventful, about)]
    case 'harness-fault':
      return [runOf(outcome.tried, about, { seed, run: outcome.run })]
    case 'found':
      return eachBug([outcome, ...(outcome.others ?? [])].map((caught) => runOfFind(caught, seed, about)))
  }
}

const runOf = (tried: Timed, about: AboutHunt, origin?: Origin): RunResult =>
  resultOf(tried, { ...about, wallMs: tried.wallMs, ...(origin && { origin }) })

export function runOfFind(caught: Caught, seed: number, about: AboutHunt): RunResult {
  const { minimal, run, original, shrink, invariant, times = 1, fingerprint, flaky } = caught
  const shrunk = { fromSteps: original.steps.length, runs: shrink.runs, ms: Math.round(shrink.ms) }
  const origin = { seed, run, shrunk, drawn: original, invariant, times, ...(flaky && { flaky }) }
  return runOf(brokeOwnPromise(minimal) ? asFind(minimal) : minimal, about, {
    ...origin,
    ...(fingerprint !== undefined && { fingerprint }),
  })
}

/** Other finds are judged alike anywhere, and once their bug is mended nothing is expected of them in vain. */
const brokeOwnPromise = ({ judgement }: Timed): boolean =>
  violatedBy(judgement).some((broken) => !invariants.some(({ id }) => id === broken))

/** All that decides which schedules are drawn, and on what they run, but for the seed. Of files a digest will do. */
function optionsOf(job: HuntJob, { platform: name, code }: AboutHunt): string {
  const { pace, updates, fleet, invariant, without, every, ...files } = job
  const platform = code === '' ? undefined : `${name} ${code}`
  const { topology, tuning, startsAt, apps, limits, unitFiles, around } = files
  const own = { topology: topology && { topology, tuning, startsAt, apps, limits }, units: unitFiles, around }
  const options = [
    ...Object.entries({ platform, pace, updates, fleet, invariant, without: without?.join(','), every }),
    ...Object.entries(own).map(([flag, value]) => [flag, value && digest(JSON.stringify(value))] as const),
  ]
  return options.flatMap(([flag, value]) => (value === undefined ? [] : [`--${flag} ${value}`])).join(' ')
}

const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 12)
