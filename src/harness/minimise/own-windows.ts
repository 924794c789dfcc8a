// What minimising does about windows that are somebody's own and have to stay: it looks for a day on which the promise breaks with
// nothing going wrong. That says more of a policy than an operator's reboot or a wrong clock, which break it on any day.

import { reboots } from '../../actions/ask-reboot.ts'
import { startsAtOpenings } from '../../schedule/own-calendar.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'

/** Every machine is asked to reboot just as a window opens: once for each set of windows that are ever open together. */
export function askedAtOpenings(find: Schedule): readonly Schedule[] {
  const steps = reboots(find.topology).map((machine): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine }))
  return startsAtOpenings(find).map((startsAt) => ({ ...find, seed: 0, startsAt, steps }))
}
