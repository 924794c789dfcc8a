import { everyBootOf, runs } from '../history/boots.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { both, type Counted, each, type Invariant } from '../invariant.ts'
import { trialsTakeTheirTime } from './trial-boots.ts'

/**
 * What two slots are for: a good boot takes the way back away, and lets the next machine have the same release. The other promises
 * take `boot.good` on the machine's word; this one goes by how the release was built.
 */
export const badBootNotKept: Invariant = {
  id: 'bad-boot-not-kept',
  promise: 'The boot of a release that is not healthy is never marked good.',
  nature: 'safety',
  cases: 'boot',
  judge: (view) => both(illNotGood(view), () => trialsTakeTheirTime(view)),
}

function illNotGood(view: View): Counted {
  // what a machine is delivered with was built by no step, whatever its version
  const ill = everyBootOf(view).filter(({ event }) => event.payload !== null && view.expected.ill.has(event.version))
  return each(ill, (boot) => {
    const { event, good } = boot
    if (good === undefined) return undefined
    return {
      says: `${event.machine} ran ${runs(boot)}, which is never healthy, and marked that boot good at ${clock(good.at)}.`,
      at: good.at,
      events: [event.id, good.id],
    }
  })
}
