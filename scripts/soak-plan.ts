// What a soak has hunted, and what comes next: each combination of a hunt's options in turn, each with a seed of its own. Data,
// so that a soak goes on where an earlier one stopped.

import { count, thousands } from '../src/reporting/time-words.ts'

const PACES = ['quick', 'realistic', 'mixed'] as const
const WHENS = ['never', 'always', 'sometimes'] as const

export interface Combination {
  readonly pace: (typeof PACES)[number]
  readonly updates: (typeof WHENS)[number]
  readonly fleet: (typeof WHENS)[number]
}

export const COMBINATIONS: readonly Combination[] = WHENS.flatMap((fleet) =>
  WHENS.flatMap((updates) => PACES.map((pace) => ({ pace, updates, fleet }))),
)

export interface Ended {
  /** Of one core. */
  readonly seconds: number
  readonly schedules: number
  readonly virtualMs: number
  /** What was found: a promise, or what went wrong. Absent: all held. */
  readonly found?: string | undefined
  /** The directory of the run that shows it. */
  readonly directory?: string | undefined
}

/** One hunt. Absent end: it was begun, and killed or stopped: it is done again. */
export interface Turn extends Combination {
  readonly seed: number
  /** The last one that changed what is drawn, simulated or judged. */
  readonly commit: string
  readonly ended?: Ended | undefined
}

/** The turn to take now: one that never ended and that nobody is at, else the next combination with the next seed. */
export function nextTurn(turns: readonly Turn[], underWay: ReadonlySet<number>, commit: string, firstSeed = 1): Turn {
  const left = turns.find(({ seed, ended }) => ended === undefined && !underWay.has(seed))
  if (left) return { ...left, commit }
  const seed = (turns.at(-1)?.seed ?? firstSeed - 1) + 1
  const combination = COMBINATIONS[turns.length % COMBINATIONS.length] as Combination
  return { ...combination, seed, commit }
}

/** The turns with this one in the place of its seed. */
export const withTurn = (turns: readonly Turn[], turn: Turn): readonly Turn[] =>
  [...turns.filter(({ seed }) => seed !== turn.seed), turn].toSorted((one, other) => one.seed - other.seed)

export const finds = (turns: readonly Turn[]): readonly Turn[] =>
  turns.filter(({ ended }) => ended?.found !== undefined)

/** A line for each combination that was hunted, and one for each find. */
export function table(turns: readonly Turn[]): string {
  const lines = COMBINATIONS.flatMap(({ pace, updates, fleet }) => {
    const ends = turns.flatMap((turn) =>
      turn.pace === pace && turn.updates === updates && turn.fleet === fleet && turn.ended ? [turn.ended] : [],
    )
    if (ends.length === 0) return []
    const sum = (of: (ended: Ended) => number) => ends.reduce((all, ended) => all + of(ended), 0)
    const broken = ends.filter(({ found }) => found !== undefined).length
    const cells = [
      `--pace ${pace}`.padEnd(17),
      `--updates ${updates}`.padEnd(19),
      `--fleet ${fleet}`.padEnd(17),
      `${thousands(sum(({ schedules }) => schedules))} schedules`.padStart(20),
      `${(sum(({ virtualMs }) => virtualMs) / 86_400_000).toFixed(1)} virtual days`.padStart(21),
      `${(sum(({ seconds }) => seconds) / 60).toFixed(1)} min`.padStart(11),
      broken === 0 ? '  held' : `  ${count(broken, 'find')}`,
    ]
    return [cells.join(' ')]
  })
  const found = finds(turns).map(
    ({ seed, commit, ended }) => `found  ${ended?.found}, seed ${seed}, commit ${commit}: ${ended?.directory}`,
  )
  return [...lines, ...found].join('\n')
}

/** What all soaks of this commit come to: those of other code say nothing of it. */
export function heldFor(turns: readonly Turn[], commit: string): string {
  const own = turns.filter((turn) => turn.commit === commit)
  const sum = (of: 'seconds' | 'schedules') => own.reduce((all, { ended }) => all + (ended?.[of] ?? 0), 0)
  const hunted = `${thousands(sum('schedules'))} schedules in ${(sum('seconds') / 3_600).toFixed(2)} core-hours`
  return `commit ${commit}: ${hunted}, ${count(finds(own).length, 'find')}`
}
