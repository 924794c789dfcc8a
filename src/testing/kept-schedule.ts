// A schedule that a test keeps, written by hand or found: with a slip in it the test would pass without having tried what was meant.

import { strangersExpected } from '../cli/slips.ts'
import type { OwnPromises } from '../harness/judge.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { slipsIn, slipsOfSteps } from '../schedule/slips.ts'
import { namesAFile } from '../steps/fields.ts'

/** Only the commands put a file's text in place of its name: a schedule that is a value is in no folder. */
export const filesNamed = ({ steps }: Schedule): readonly string[] =>
  steps.flatMap((step, index) => {
    const [field, text] = 'text' in step ? ['text', step.text] : ['file', 'file' in step ? step.file : undefined]
    if (!namesAFile(text)) return []
    return [`steps[${index}].${field}: "${text}" names a file, which only the commands read: put its text there`]
  })

/**
 * A find must stay playable, and may have lost the step that made a name lead somewhere: often the release on a channel that machines
 * follow, seldom anything else. So those channels are only doubted, and so is any name in a schedule that says what it broke.
 * @returns what is doubted
 */
export function refuseSlipsIn(schedule: Schedule, own: OwnPromises): readonly string[] {
  const isFind = (schedule.expect?.violated.length ?? 0) > 0
  const [first] = [
    ...filesNamed(schedule),
    ...strangersExpected(schedule, own),
    ...(isFind ? [] : slipsOfSteps(schedule, () => true)),
  ]
  if (first !== undefined) throw new RangeError(`toHoldOn: schedule.${first}`)
  return slipsIn(schedule)
}
