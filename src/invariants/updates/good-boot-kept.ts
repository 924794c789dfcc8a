import { everyBootOf, runs } from '../history/boots.ts'
import { type Invariant, each } from '../invariant.ts'
import { clock } from '../history/clock.ts'

/** Source: coreos/bugs #262, #1189, #1601; flatcar #611 (a boot whose slot was not marked good goes back in silence). */
export const goodBootKept: Invariant = {
  id: 'good-boot-kept',
  promise: 'A boot that was good is what the machine boots next, unless an update was installed since.',
  nature: 'safety',
  cases: 'boot',
  judge(view) {
    // what an earlier boot wrote a later one may put on top, and lose its power before it says so
    const next = everyBootOf(view).filter(
      ({ previous, updated, fresh, written }) => previous?.good && !updated && !(fresh && written),
    )
    return each(next, (boot) => {
      const { event, previous } = boot
      if (!previous?.good || previous.event.slot === event.slot) return undefined
      return {
        says: `${event.machine} ran ${runs(previous)}, which was good at ${clock(previous.good.at)}, and then booted ${runs(boot)} at ${clock(event.at)}, though no update was installed.`,
        at: event.at,
        events: [previous.event.id, previous.good.id, event.id],
      }
    })
  },
}
