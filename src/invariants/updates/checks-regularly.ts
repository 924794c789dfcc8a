import type { EventOf } from '../../history/event.ts'
import { calmBefore, isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { both, each, held, type Invariant, violated } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { checksWhenAsked } from './asked-checks.ts'
import { isAtRest, isUnanswered, TOLD, type Told } from './engine-at-rest.ts'

/**
 * Source: flatcar/Flatcar #388 (an engine that was started anew while an update waited for its reboot did not reach its server any
 * more); machines that ask at every moment take their server down.
 */
export const checksRegularly: Invariant = {
  id: 'checks-regularly',
  promise:
    'A machine asks for updates about once in each period, and when it is told to: undisturbed no less, and never much more often.',
  nature: 'safety',
  cases: 'check',
  judge(view) {
    if (view.tuning.updates === undefined) return held(0)
    const tooOften = crowded(view, view.tuning.updates.periodicMs)
    if (tooOften) return violated(tooOften)
    const regular = each(restsOf(view, view.tuning.updates), ({ since, dueBy, isKept }) => {
      if (isKept) return undefined
      const { machine, at, id } = since
      return {
        says: `${machine} had not asked for updates again at ${clock(dueBy)}, though it was at rest since ${clock(at)} and nothing disturbed the cluster.`,
        at: dueBy,
        events: [id],
      }
    })
    return both(regular, () => checksWhenAsked(view))
  },
}

/** Ten regular checks fit into ten periods. People may ask for more, and each engine that is started anew begins with one. */
const PERIODS = 10
const AT_MOST = 40

function crowded(view: View, periodicMs: number): Violation | undefined {
  const recent = new Map<string, readonly EventOf<'update.checked'>[]>()
  for (const event of eventsOf(view, 'update.checked')) {
    const { machine, source, at, id } = event // each boot is a source of its own
    const within = [...(recent.get(source) ?? []).filter((each) => each.at > at - PERIODS * periodicMs), event]
    recent.set(source, within)
    const [first] = within
    if (first === undefined || within.length <= AT_MOST) continue
    const says = `${machine} asked for updates ${within.length} times from ${clock(first.at)} to ${clock(at)}, and is to ask every ${periodicMs} ms.`
    return { says, at, events: [first.id, id] }
  }
  return undefined
}

type Times = NonNullable<View['tuning']['updates']>

/** Before it asks, a machine tells what it has still to report. */
const withinMs = ({ tuning }: View, { initialMs, periodicMs, fuzzMs }: Times): number =>
  Math.max(initialMs, periodicMs) + fuzzMs + 3 * tuning.callTimeoutMs

interface Rest {
  readonly since: Pick<Told, 'machine' | 'at' | 'id'>
  readonly dueBy: number
  /** The machine asked again by then. */
  readonly isKept: boolean
}

/** The times in one boot in which a machine had nothing to do but to wait for its next check: from its good boot on. */
function* restsOf(view: View, times: Times): Generator<Rest> {
  const patienceMs = withinMs(view, times)
  for (const events of Map.groupBy(eventsAmong(view, ...TOLD, 'boot.good'), ({ source }) => source).values()) {
    let hasServer: boolean | undefined
    for (const [index, since] of events.entries()) {
      if (since.kind === 'machine.configured') hasServer = since.channel !== null
      const next = events[index + 1]
      if (since.kind !== 'boot.good' && isUnanswered(since) && next) yield* afterNoAnswer(view, times, since, next.at)
      if (since.kind === 'boot.good' ? hasServer !== true : hasServer === false || !isAtRest(since)) continue
      const dueBy = since.at + patienceMs
      if (next && next.at <= dueBy) {
        if (next.kind === 'update.checked' && since.kind !== 'boot.good') yield { since, dueBy, isKept: true }
      } else if (dueBy <= view.endedAt && isCalm(view, since.at + 1, dueBy)) yield { since, dueBy, isKept: false }
    }
  }
}

/** The wait is spread by half of itself. */
function* afterNoAnswer(view: View, times: Times, unanswered: Told, nextAt: number): Generator<Rest> {
  const longestMs = Math.max(1.5 * times.maxBackoffMs + 3 * view.tuning.callTimeoutMs, withinMs(view, times))
  const calm = calmBefore(view, nextAt, longestMs, unanswered.at)
  if (calm) yield { since: { ...unanswered, at: calm.from }, dueBy: calm.until, isKept: false }
}
