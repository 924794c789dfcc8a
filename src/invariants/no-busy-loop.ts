import type { EventOf } from '../history/event.ts'
import type { Tuning } from '../machine/tuning.ts'
import { clock } from './history/clock.ts'
import { eventsAmong, eventsOf } from './history/kinds.ts'
import { memoised } from './history/memo.ts'
import { Timeline } from './history/timeline.ts'
import type { View } from './history/view.ts'
import { held, type Invariant, violated } from './invariant.ts'

/** Whatever happens in a cluster may be a reason for so many calls. */
const CALLS_FOR_NEWS = 3

/**
 * `backs-off` is about the lock, and goes by what a daemon tells. This goes by the calls themselves, whoever makes them. Source:
 * coreos/bugs #836 (a daemon that burnt its machine's processor while etcd was away).
 */
export const noBusyLoop: Invariant = {
  id: 'no-busy-loop',
  promise: 'No machine asks the store or a server the same again and again without a pause.',
  nature: 'safety',
  cases: 'boot',
  judge(view) {
    const loop = eventsOf(view, 'call.repeated').find((repeated) => isLoop(view, repeated))
    if (loop === undefined) return held(eventsOf(view, 'boot.started').length)
    const { machine, call, times, withinMs, at, id } = loop
    const says = `${machine} made the same call ${times} times within ${withinMs} ms until ${clock(at)}: ${call}.`
    return violated({ says, at, events: [id] })
  },
}

function isLoop(view: View, { times, withinMs, at }: EventOf<'call.repeated'>): boolean {
  const news = [...newsIn(view).between(at - withinMs - view.tuning.callTimeoutMs, at)].length
  const unexplained = times - CALLS_FOR_NEWS * news
  return unexplained > times / 2 && withinMs < unexplained * shortestPauseMs(view.tuning)
}

/** A write of what stood there already is none: else a loop of such writes would be its own reason. */
const newsIn = memoised((view) => {
  const values = new Map<string, string>()
  const news = eventsAmong(view, 'step.applied', 'store.put', 'store.deleted', 'unit.state').filter((event) => {
    if (event.kind === 'store.deleted') values.delete(event.key)
    if (event.kind !== 'store.put') return true
    const isNew = values.get(event.key) !== event.value
    values.set(event.key, event.value)
    return isNew
  })
  return new Timeline(news, ({ at }) => at)
})

/** Who was told to ask that often may: a boot looks ten times whether it is good, and jitter halves a wait. */
const shortestPauseMs = ({ goodAfterMs, lockBackoffMs, reconcileMs, fleet }: Tuning): number =>
  Math.min(
    goodAfterMs / 10,
    lockBackoffMs / 2,
    reconcileMs,
    fleet?.agentIntervalMs ?? Infinity,
    fleet?.engineIntervalMs ?? Infinity,
  )
