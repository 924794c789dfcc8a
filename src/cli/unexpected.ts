// What a schedule expected in vain, on the standard error: for whoever does not get to read the headline.

import { notAsExpected } from '../reporting/not-as-expected.ts'
import type { RunResult } from '../reporting/result.ts'
import { notice } from './notice.ts'

export function warnOfUnexpected(result: RunResult): void {
  for (const what of notAsExpected(result)) notice('expected', what)
}
