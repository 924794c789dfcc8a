// A result whose end is missing, as a download that broke off leaves it, is told as that and not by its syntax.

import { dirname, join } from 'node:path'
import type { RunResult } from '../reporting/result.ts'
import { UsageError } from './exit.ts'
import { readHistory, readResult } from './files.ts'
import { readText, statOf } from './read-text.ts'
import { typed } from './results.ts'
import { earlyFindsIn, inRun, isOnlyClaimed, startsAs } from './run-files.ts'

/** As `readResult`. @throws UsageError */
export async function readWholeResult(path: string): Promise<RunResult> {
  refuseUnfinished(path)
  try {
    return await readResult(path)
  } catch (cause) {
    const file = inRun(path, 'result.json')
    const line = cause instanceof UsageError ? cutAtLine(file) : undefined
    if (line === undefined) throw cause
    const serves = (await isWhole(join(dirname(file), 'history.jsonl')))
      ? `; the history beside it is whole: npx seatrial judge ${typed(dirname(file))}`
      : ''
    throw new UsageError(`${file}: is cut short at line ${line}${serves}`, { cause })
  }
}

/** @throws UsageError where it is the directory of a run or a hunt that has written no result or history */
export function refuseUnfinished(path: string): void {
  if (isOnlyClaimed(path)) throw new UsageError(`${path}: ${unfinished(path)}`)
}

function unfinished(folder: string): string {
  const finds = earlyFindsIn(folder)
  if (finds.length === 0) return 'a hunt or run has begun there and written nothing: it goes on, or it was killed'
  return `a hunt goes on there, or was killed. It has found ${finds.join(', ')}; to shrink that: npx seatrial hunt --around ${typed(folder)}`
}

/** The last line of a result that is JSON as far as it goes; undefined: something else is wrong with it. */
function cutAtLine(file: string): number | undefined {
  const stats = statOf(file)
  if (stats?.isFile() !== true || (stats.size > 0 && !startsAs(file, 'result'))) return undefined
  const text = readText(file).trimEnd()
  try {
    JSON.parse(text)
    return undefined
  } catch (error) {
    const [, position] = / at position (\d+)/.exec(String(error)) ?? []
    const isAtEnd = position === undefined ? /end of JSON input/.test(String(error)) : Number(position) >= text.length
    return isAtEnd ? text.split('\n').length : undefined
  }
}

const isWhole = (history: string): Promise<boolean> =>
  readHistory(history).then(
    () => true,
    () => false,
  )
