import { jobKey } from '../../fleet/registry/keys.ts'
import { appliedOf } from '../history/applied.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { each, type Invariant } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { writesOf } from '../history/writes-of-key.ts'
import { versionsDuring } from './registry-history.ts'

/**
 * fleet did not find a unit that had just been created, if asked through a machine whose etcd member lagged (coreos/fleet
 * #1316, #1321). Judged when a request is refused because there is no such unit: that must have been true at some moment
 * since the request.
 */
export const knownEverywhere: Invariant = {
  id: 'known-everywhere',
  promise:
    'What was made through one machine is there for whoever asks another: nobody is told that a unit is missing that is not.',
  nature: 'safety',
  cases: 'refusal',
  judge(view) {
    return each(denialsIn(view), ({ by, unit, askedAt, at, id }) => {
      const from = askedAt - CLOCK_SLACK_MS
      const known = versionsDuring(view, from, heardBy(view, at))
      const first = known.at(0)
      if (first === undefined || first.at > from || known.some(({ snapshot }) => !snapshot.jobs.has(unit)))
        return undefined
      const made = writesOf(view, jobKey(unit, 'object')).findLast((write) => write.at <= from)
      const says = `${by} said at ${clock(at)} that there is no ${unit}, which was there when it read the request at ${clock(askedAt)}.`
      return { says, at, events: [...(made ? [made.id] : []), id] }
    })
  },
}

interface Denial {
  readonly by: string
  readonly unit: string
  readonly askedAt: number
  readonly at: number
  readonly id: string
}

/** Those that a machine tells of, and those that an operator was answered with. */
function* denialsIn(view: View): Generator<Denial> {
  for (const denied of eventsOf(view, 'unit.denied')) yield { ...denied, by: toldBy(denied) }
  const { asked, states } = view.expected
  for (const { step, detail, at, id } of states.size === 0 ? [] : eventsOf(view, 'operator.answered')) {
    if (!detail.startsWith('404')) continue
    const [by, unit, askedAt] = [asked.get(step), states.get(step)?.unit, appliedOf(view).get(step)?.at]
    if (by !== undefined && unit !== undefined && askedAt !== undefined) yield { by, unit, askedAt, at, id }
  }
}
