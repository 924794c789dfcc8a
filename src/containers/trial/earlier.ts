// A run that is played again with the workload as it is now: it says that a bug is gone only if it did what had shown the bug.

import { endsWell, type PromiseVerdict } from '../workload/judge.ts'
import { kindOf } from '../workload/template.ts'

export interface EarlierRun {
  /** The commands that it started. */
  readonly ran: readonly string[]
  /** The ids of the promises that it broke. */
  readonly broke: readonly string[]
}

/**
 * Why this run does not show that those promises hold now; undefined: it does.
 * @param commands those of the workload
 */
export function whyNotTriedAgain(
  { ran, broke }: EarlierRun,
  commands: readonly string[],
  promises: readonly PromiseVerdict[],
): string | undefined {
  const failed = ran.filter((name) => broke.includes(endsWell(name).id))
  // nothing tells which command has broken an assertion, or ended a service
  const suspects = failed.length < broke.length ? ran : failed
  const gone = suspects.filter((name) => !commands.includes(name))
  const [was, it] = gone.length === 1 ? ['was', 'it'] : ['were', 'them']
  if (gone.length > 0) return `${gone.join(', ')} of the stored run ${was} not run: the workload has ${it} no more`
  // that any other driver has its turn is a matter of time
  const needed = suspects.filter((name) => failed.includes(name) || /^(?:eventually|finally)$/.test(kindOf(name) ?? ''))
  const judged = promises.filter(({ verdict }) => verdict !== 'not-tried').map(({ id }) => id)
  const open = needed.find((name) => !judged.includes(endsWell(name).id))
  return open && `${open} of the stored run was not run to its end`
}
