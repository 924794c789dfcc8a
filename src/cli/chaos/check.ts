// The check of `seatrial chaos`: it holds when its command ends with 0.

import type { Check } from '../../containers/chaos/watch.ts'
import { printableLine } from '../../reporting/printable.ts'
import { type Checked, hasPassed, runCheck } from '../run-check.ts'

/** One that takes longer has failed. */
const WITHIN_MS = 30_000

export const checkOf =
  (command: string): Check =>
  async (signal) => {
    const checked = await runCheck(command, WITHIN_MS, signal)
    if (hasPassed(checked)) return undefined
    const last = checked.tail.trimEnd().split('\n').at(-1) ?? ''
    return last === '' ? howOf(checked) : `${howOf(checked)}, ${printableLine(last)}`
  }

function howOf({ ended }: Checked): string {
  if (ended === 'late') return `no end within ${WITHIN_MS / 1_000} s`
  return 'code' in ended ? `exit status ${ended.code}` : `ended by ${ended.signal}`
}
