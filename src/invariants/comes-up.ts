import { type Invariant, held, undecided, violated } from './invariant.ts'
import { eventsOf } from './history/kinds.ts'
import { clock } from './history/clock.ts'
import { toldBy } from './history/told-by.ts'

/**
 * Judged before the storm, so without any fault. That each machine gets power and begins to boot is up to the world (the
 * assumption `world-came-up`); that its boot becomes good is up to the platform.
 */
export const comesUp: Invariant = {
  id: 'comes-up',
  promise: 'Undisturbed, the cluster comes up: every machine boots well.',
  nature: 'liveness',
  cases: 'machine',
  judge(view) {
    const end = view.phases.get('storm') ?? view.phases.get('judge')
    if (!end) return undecided('the run ended before the cluster had come up')
    const good = new Set(eventsOf(view, 'boot.good').flatMap(({ machine, at }) => (at <= end.at ? [machine] : [])))
    const expected = view.topology.machines.filter(({ spare }) => spare !== true)
    const late = expected.filter(({ id }) => !good.has(id))
    if (late.length === 0) return held(expected.length)
    const begun = eventsOf(view, 'boot.started').filter(({ machine }) => late.some(({ id }) => id === machine))
    const twin = eventsOf(view, 'fleet.duplicate').find((event) => late.some(({ id }) => id === toldBy(event)))
    const why = twin ? ` ${toldBy(twin)} cannot join fleet: ${twin.other} has its id, ${twin.machine}.` : ''
    const says = `${late.map(({ id }) => id).join(', ')} had not booted well by ${clock(end.at)}, though nothing disturbed the cluster.${why}`
    return violated({ says, at: end.at, events: (begun.length > 0 ? begun : [end]).map(({ id }) => id) })
  },
}
