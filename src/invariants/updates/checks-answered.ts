import type { EventOf, MachineId } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

type Checked = EventOf<'update.checked'>

/**
 * Whoever is not answered asks again later, so that nothing shows but the time that is lost. Source: flatcar/nebraska #466 (a sound
 * request was answered with an internal error).
 */
export const checksAnswered: Invariant = {
  id: 'checks-answered',
  promise: 'Undisturbed, a machine that asks for updates is answered.',
  nature: 'safety',
  cases: 'check',
  judge: (view) =>
    each(undisturbed(view), (checked) => {
      if (isAnswered(checked)) return undefined
      const { machine, result, why = result, at, id } = checked
      const calm = `at ${clock(at)}, though nothing disturbed the cluster: ${why}.`
      const says =
        result === 'no-answer' && eventsOf(view, 'updates.on-trial').length > 0
          ? `${machine} could not check for updates ${calm} ${EITHER}`
          : `${machine} asked for updates and had no answer ${calm}`
      return { says, at, events: [id] }
    }),
}

/** The history does not tell which, and somebody else's server may well treat the two differently. */
const EITHER =
  'That happened to the check, or to the report of events before it: a machine does not ask until that is heard.'

const isAnswered = ({ result, why }: Checked): boolean => result !== 'no-answer' && why !== APP_STATUS.internal

/**
 * The checks of the cluster's own server that began and ended in calm: before it asks, a machine reports. The start of the cluster is
 * over for a machine with its first answer, if nothing has happened since.
 */
function* undisturbed(view: View): Generator<Checked> {
  const started = view.phases.get('storm')?.at ?? Infinity
  const answered = new Set<MachineId>()
  for (const checked of eventsOf(view, 'update.checked')) {
    const { machine, track, at } = checked
    const spec = machineOf(view.topology, machine)
    if (spec === undefined || inForce(view, spec, at).channel !== track) continue
    const from = at - 3 * view.tuning.callTimeoutMs
    if (isCalm(view, answered.has(machine) ? Math.max(from, started + 1) : from, at)) yield checked
    if (at > started && isAnswered(checked)) answered.add(machine)
  }
}
