// What a command that ran something prints at its end: the summary, or with --json the result itself, and where the run's
// files are.

import { formats } from '../reporting/formats/index.ts'
import type { RunResult } from '../reporting/result.ts'
import { formatSchedule } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { exitOf, type ExitCode } from './exit.ts'
import type { Written } from './run-directory.ts'
import { colour, paint, print, warn } from './terminal.ts'

export function render(result: RunResult, format: string, wayToRun = ''): string {
  const found = formats.find(({ id }) => id === format)
  if (!found) throw new Error(`there is no format "${format}"`)
  return found.render(result, { colour: colour && format === 'terminal', wayToRun })
}

/** Prints a run and where its files are; returns the exit code of its verdict. */
export function show(result: RunResult, written: Written, json: boolean): ExitCode {
  if (json) {
    print(render(result, 'json').trimEnd())
    warnOfLost(written)
  } else {
    print(render(result, 'terminal').trimEnd())
    showFiles(result, written)
  }
  return exitOf(result.judgement.verdict)
}

/** Prints where a run's files are. A schedule that could not be written is printed itself: it is all that a replay takes. */
export function showFiles({ origin, schedule }: RunResult, written: Written): void {
  const { lost } = written
  const isFound = origin !== undefined // any other schedule is a file that somebody has
  if (isFound && !lost.has('schedule.json')) print(`${paint.dim('schedule')} ${written.schedule}`)
  if (!lost.has('report.html')) print(`${paint.dim('report')}   ${written.report}`)
  warnOfLost(written)
  if (lost.has('schedule.json')) showSchedule('this', schedule)
  for (const [folder, other] of written.unsaved ?? []) showSchedule(`this, of ${folder},`, other)
}

function showSchedule(which: string, schedule: Schedule): void {
  print(`${paint.dim('schedule')} save ${which} as a file, and replay that:`)
  print(formatSchedule(schedule).trimEnd())
}

function warnOfLost({ lost }: Written): void {
  if (lost.size === 0) return
  const reasons = [...new Set(lost.values())].join('; ')
  warn(`${paint.yellow('not written')} ${[...lost.keys()].join(', ')}: ${reasons}`)
}
