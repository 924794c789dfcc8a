import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { show } from './explain.ts'
import { operatorsLetIn } from './orders-taken.ts'
import { repeatedBy } from './refusals.ts'
import { semaphoresDuring } from './semaphores.ts'

/**
 * With more than one slot, one that nobody can get goes unnoticed: machines still reboot, only fewer at a time. Who is refused
 * may have read the lock a call ago, or before it stood still. Source: phdeniel/nfs-ganesha #65 (a semaphore let in one less than
 * it had room for).
 */
export const refusedWhenFull: Invariant = {
  id: 'refused-when-full',
  promise: 'Nobody is told that the lock is taken while there is a free slot.',
  nature: 'safety',
  cases: 'refusal',
  judge: (view) => both(daemonsLetIn(view), () => operatorsLetIn(view)),
}

const daemonsLetIn = (view: View) =>
  each(eventsOf(view, 'lock.busy'), (busy) => {
    const { by, group, at, id } = busy
    const from = at - 2 * view.tuning.callTimeoutMs
    const readFrom = Math.max(from, (repeatedBy(view, busy)?.at ?? -Infinity) - CLOCK_SLACK_MS)
    const known = semaphoresDuring(view, group, readFrom, at + CLOCK_SLACK_MS)
    if (!known.every((semaphore) => semaphore !== undefined && semaphore.free > 0)) return undefined
    if (stoodStill(view, toldBy(busy), from, at)) return undefined
    const stood = semaphoresDuring(view, group, at, at).at(-1)
    const says = `${by} was told at ${clock(at)} that the lock is taken, and there was a free slot all the time: the semaphore was "${show(stood)}".`
    return { says, at, events: [id] }
  })
