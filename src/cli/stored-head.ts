// What a stored result says before its events: a long history is not read for it.

import { join } from 'node:path'
import type { OwnPromises } from '../harness/judge.ts'
import { headInLine, type ResultHead } from '../reporting/result-codec.ts'
import { count } from '../reporting/time-words.ts'
import { UsageError } from './exit.ts'
import { noSuchPromise } from '../harness/own/promises.ts'
import { replayOf } from './results.ts'
import { headLines } from './stored-fields.ts'

/** @param result the file. Where it is no result, there is nothing in its head */
function headOf(result: string): ResultHead {
  const head = {}
  for (const line of headLines(result)) Object.assign(head, headInLine(line))
  return head
}

/** That the run's verdict rests on a promise of one's own that is not known here: it would look mended. Undefined: it does not. */
export function promiseLacking(result: string, own: OwnPromises): string | undefined {
  const { judgement } = headOf(result)
  const kind = judgement?.verdict === 'undecided' ? 'undecided' : 'violated'
  const lacking = judgement?.invariants.find(
    ({ id, verdict }) => verdict.kind === kind && noSuchPromise(id, own) !== undefined,
  )
  const what = kind === 'undecided' ? 'did not decide' : 'did not keep'
  return (
    lacking &&
    `${result}: ${what} the promise "${lacking.id}", which is not known here: name it in a seatrial.config.ts in this folder`
  )
}

/** @throws UsageError */
export function refuseWithoutItsPromises(result: string, own: OwnPromises): void {
  const lacking = promiseLacking(result, own)
  if (lacking !== undefined) throw new UsageError(lacking)
}

/** A hunt's directory is that of one run. What the hunt saw beside it, of which a verdict on that run says nothing. */
export function restOfHunt(directory: string): readonly string[] {
  const { hunt, judgement, platformPath } = headOf(join(directory, 'result.json'))
  if (hunt === undefined) return []
  const others = (hunt.finds ?? []).flatMap(({ folder }) => folder ?? [])
  const open = judgement?.invariants.flatMap(({ verdict }) => (verdict.kind === 'undecided' ? verdict.why : []))
  const [why] =
    hunt.missing?.map((what) => `not looked at: ${what}`) ?? (judgement?.verdict === 'undecided' ? open : []) ?? []
  return [
    ...(why === undefined
      ? []
      : [`this is one of the ${count(hunt.runs, 'schedule')} of a hunt without an answer (${why})`]),
    ...others.map((folder) => `another find: ${replayOf(join(directory, folder), platformPath)}`),
  ]
}
