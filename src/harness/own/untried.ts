// Promises and kinds of step of one's own of which runs say nothing. Tests and hunts tell of them in the same words.

import type { OwnKinds } from '../../schedule/own-kinds.ts'
import type { HuntTally } from '../hunt-tally.ts'

export const schedules = (count: number): string => `${count} schedule${count === 1 ? '' : 's'}`

export const hadNoCase = (id: string, runs: number): string =>
  `${id} had no case in ${schedules(runs)}: nothing says that it holds`

/** @param isWanted whether steps of this kind were to be played */
export function untriedKinds(
  { runs, steps, inVain = {} }: Pick<HuntTally, 'runs' | 'steps' | 'inVain'>,
  { faults, actions }: OwnKinds,
  isWanted: (kind: string) => boolean,
): readonly string[] {
  const untried = (kind: string, effect: string): readonly string[] => {
    const [applied = 0, among] = [steps[kind], schedules(runs)]
    if (!isWanted(kind) || applied > (inVain[kind] ?? 0)) return []
    if (applied === 0) return [`no step "${kind}" was applied in ${among}: none was there, or each was skipped`]
    return [`no step "${kind}" was seen to take effect in ${among}: of ${applied} applied, none was ${effect}`]
  }
  return [
    ...(faults ?? []).flatMap((fault) => untried(fault.do, 'seen to begin')),
    ...(actions ?? []).flatMap((action) => untried(action.do, 'answered ok')),
  ]
}
