// What servers of one's own printed, for a run that does not hold: their containers are gone when anybody wants to look.

import type { Judgement } from '../invariants/verdict.ts'
import { printableLine, shortened } from '../reporting/printable.ts'

/** The last lines, by what each server is called. */
type ServerLogs = ReadonlyMap<string, readonly string[]>

const LONGEST = 200

export function serverLogLines(logs: ServerLogs, verdict: Judgement['verdict']): readonly string[] {
  if (verdict === 'holds') return []
  return [...logs]
    .filter(([, lines]) => lines.length > 0)
    .flatMap(([program, lines]) => [`${program} printed last:`, ...lines.map((line) => `  | ${line}`), ''])
    .map((line) => shortened(printableLine(line), LONGEST))
}
