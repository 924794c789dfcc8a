// What a schedule expected in vain, on the standard error: for whoever does not get to read the headline.

import { notAsExpected } from '../reporting/not-as-expected.ts'
import { printableLine } from '../reporting/printable.ts'
import type { RunResult } from '../reporting/result.ts'
import { paint, warn } from './terminal.ts'

export function warnOfUnexpected(result: RunResult): void {
  for (const what of notAsExpected(result)) warn(`${paint.yellow('expected')} ${printableLine(what)}`)
}
