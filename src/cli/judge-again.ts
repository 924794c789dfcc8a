// Judges a stored history with this version's judge.

import { judge, type OwnPromises } from '../harness/judge.ts'
import type { ReadHistory } from '../history/codec.ts'
import { terminalFormat } from '../reporting/formats/terminal.ts'
import { escapedInJson } from '../reporting/printable.ts'
import type { RunResult } from '../reporting/result.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { cutShort } from './cut-short.ts'
import { exitOf, type ExitCode, UsageError } from './exit.ts'
import { readHistory } from './files.ts'
import { notice } from './notice.ts'
import { inRun, runAt, startsAs } from './run-files.ts'
import { ownPromises } from './own-promises.ts'
import { resultOf } from './results.ts'
import { findIn } from './stored-fields.ts'
import { refuseWithoutItsPromises, restOfHunt } from './stored-head.ts'
import { colour, print } from './terminal.ts'
import { warnOfUnexpected } from './unexpected.ts'

/** @param path a history, or a run's directory */
export async function judgeAgain(path: string, options: { readonly json?: boolean }): Promise<ExitCode> {
  if (startsAs(inRun(path, 'result.json'), 'container-result')) {
    throw new UsageError(
      `${path}: is a run on services of a compose file, which has no history to judge: report shows it, replay runs it again`,
    )
  }
  const own = await ownPromises()
  refuseWithoutItsPromises(inRun(path, 'result.json'), own)
  const history = await readHistory(inRun(path, 'history.jsonl'))
  const result = { ...judged(path, history, own), ...findIn(inRun(path, 'result.json')) }
  if (options.json === true) {
    print(escapedInJson(JSON.stringify(result.judgement, null, 2)))
    warnOfUnexpected(result)
  } else print(terminalFormat.render(result, { colour }).trimEnd())
  for (const line of restOfHunt(runAt(path))) notice('hunt', line)
  return exitOf(result.judgement.verdict)
}

/** The result of a history that was read from a file, judged anew. @param path what the file was called by */
export function judged(
  path: string,
  { events, header, schedule, cutAtLine }: ReadHistory & { readonly schedule: Schedule },
  own: OwnPromises,
): RunResult {
  const recording = { events, endedAt: events.at(-1)?.at ?? 0, details: {} }
  const judgement = judge(schedule, events, own)
  return resultOf(
    { schedule, recording, judgement: cutAtLine === undefined ? judgement : cutShort(judgement, cutAtLine) },
    { ...header, called: path, directory: path, startedAt: new Date(), wallMs: 0 },
  )
}
