// What a failed test says: what broke, by which steps, and where the report is.

import { setTimeout as pause } from 'node:timers/promises'
import { type About, resultOf } from '../cli/results.ts'
import type { Timed } from '../harness/hunter.ts'
import type { Tried } from '../harness/trial.ts'
import type { Platform } from '../machine/platform.ts'
import { headline, VERDICT_SIGNS, VERDICT_WORDS } from '../reporting/headline.ts'
import { leftOpen, NEVER_JUDGED } from '../reporting/left-open.ts'
import type { Origin, RunResult } from '../reporting/result.ts'
import { count } from '../reporting/time-words.ts'
import { describeStep } from '../schedule/words.ts'

export interface Broken {
  readonly tried: Tried | Timed
  readonly origin?: Origin
  /** Why the test fails, where this one run does not show it. */
  readonly because?: string
  /** Where the report goes; absent: in a place of its own. */
  readonly out: string | undefined
}

/** The run that a hunt shows, where none of its schedules has put the promise to the test. */
export const neverJudged = (tried: Timed, invariant: string): Timed => ({
  ...tried,
  judgement: leftOpen(tried.judgement, [invariant], NEVER_JUDGED),
})

/** A longer one is due at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1

/**
 * Writes the run's report too.
 * @param withinMs as long as that may take: on a busy machine the test must fail with the find, and not with its time-out. With
 * no time left nobody else has a turn before it says what broke
 */
export async function reportOf(platform: Platform, broken: Broken, withinMs: number): Promise<string> {
  const { tried, origin, because, out } = broken
  const wallMs = 'wallMs' in tried ? tried.wallMs : 0
  const about: About = {
    world: 'sim',
    platform: platform.name,
    called: `test-${platform.name}`,
    startedAt: new Date(),
    directory: out,
    wallMs,
    ...(origin && { origin }),
  }
  const result = resultOf(tried, about)
  const written =
    withinMs > 0
      ? await Promise.race([
          filesOf(result, about).catch(notWritten),
          pause(Math.min(withinMs, LONGEST_TIMER_MS), undefined, { ref: false }),
        ])
      : undefined
  const { verdict } = tried.judgement
  const { steps, topology } = tried.schedule
  return [
    `${VERDICT_SIGNS[verdict]} ${VERDICT_WORDS[verdict].toUpperCase()}  ${headline(result)}`,
    ...(because === undefined ? [] : [because]),
    `on ${count(topology.machines.length, 'machine')}:`,
    ...steps.map((step, index) => `  ${index + 1}. ${describeStep(step)}`),
    ...(written ?? ['The time of the test was up before its report was written.']),
  ].join('\n')
}

const notWritten = (error: unknown): readonly string[] => [
  `not written: ${error instanceof Error ? error.message : String(error)}`,
]

/** Loaded here, since a test that passes needs none of it. */
async function filesOf(result: RunResult, about: About): Promise<readonly string[]> {
  const { openDirectory } = await import('../cli/run-directory.ts')
  using directory = openDirectory(about.directory, about)
  const { report, schedule, lost } = await directory.write(result)
  return [
    ...(lost.has('report.html') ? [] : [`report   ${report}`]),
    ...(lost.has('schedule.json') ? [] : [`schedule ${schedule}`]),
  ]
}
