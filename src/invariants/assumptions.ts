// What a sound trial needs. If an assumption is broken, the trial itself failed: that is neither a bug of the platform nor a
// pass.

import type { Event, EventOf } from '../history/event.ts'
import { ROOT } from '../locksmith/semaphore.ts'
import { CLOCK_SLACK_MS } from './history/clock-slack.ts'
import { eventsAmong, eventsOf } from './history/kinds.ts'
import { memoised } from './history/memo.ts'
import type { AssumptionVerdict } from './verdict.ts'
import type { View } from './history/view.ts'

type Broken = NonNullable<AssumptionVerdict['broken']>

/** What became of the promises. */
export interface Promises {
  readonly hold: boolean
  /** Something that was to happen in time did not. */
  readonly late: boolean
}

export interface Assumption {
  readonly id: string
  readonly says: string
  readonly broken: (view: View, promises: Promises) => Broken | undefined
}

export const assumptions: readonly Assumption[] = [
  {
    id: 'harness-sound',
    says: 'Nothing of the harness failed, and no container died on its own.',
    broken: (view, { hold }) => {
      const fault = eventsOf(view, 'harness.fault').find(({ slow }) => slow !== true || !hold)
      return fault ? { why: `${fault.what} (${fault.evidence.split('\n', 1)[0]})`, events: [fault.id] } : undefined
    },
  },
  {
    id: 'world-came-up',
    says: 'Every machine that does not stand by began to boot, and the store served, before the storm began.',
    broken: (view) => {
      // The storm does not begin if machines did not boot well: the promise `comes-up` judges that.
      const end = view.phases.get('storm') ?? (view.phases.has('heal') ? undefined : view.phases.get('judge'))
      if (!end) return isCut(view) ? undefined : { why: 'the storm never began', events: [] }
      const begun = new Set(eventsOf(view, 'boot.started').flatMap((boot) => (boot.at <= end.at ? [boot.machine] : [])))
      for (const { id, spare } of view.topology.machines) {
        if (spare !== true && !begun.has(id)) return { why: `${id} had not begun to boot`, events: [end.id] }
      }
      return undefined
    },
  },
  {
    id: 'host-kept-up',
    says: 'Where something did not happen in time, the host had not left the machines waiting for its processors.',
    broken: (view, { late }) => (late ? starvation(view) : starvedTrial(view)),
  },
  {
    id: 'faults-witnessed',
    says: 'Every applied fault was seen to take effect, and every mended one to end.',
    broken: withoutEvidence,
  },
  {
    id: 'history-whole',
    says: 'No event is missing: the sequence numbers of every source have no gap.',
    broken: (view) => {
      const { gap } = sourcesOf(view)
      if (gap === undefined) return undefined
      const { before, event } = gap
      const why = `${event.source} goes from ${before?.seq ?? 0} to ${event.seq}`
      return { why, events: before ? [before.id, event.id] : [event.id] }
    },
  },
  {
    id: 'clocks-agree',
    says: 'The clocks of all sources agree: no source runs backwards, and no write is seen before it was asked for.',
    broken: (view) => {
      const { backwards } = sourcesOf(view)
      if (backwards) {
        const { before, event } = backwards
        return { why: `${event.source} runs backwards`, events: [before.id, event.id] }
      }
      const revisions = new Set(view.attempts.map(({ ended }) => ended?.revision))
      const writes = new Map<number, EventOf<'store.put'>>()
      // other keys may be in another store, which counts for itself
      for (const event of eventsOf(view, 'store.put'))
        if (revisions.has(event.revision) && event.key.startsWith(ROOT)) writes.set(event.revision, event)
      for (const { begun, ended } of view.attempts) {
        const write = ended?.revision === undefined ? undefined : writes.get(ended.revision)
        if (write && write.at < begun.at - CLOCK_SLACK_MS) {
          return {
            why: `revision ${write.revision} was seen before ${begun.by} asked for it`,
            events: [write.id, begun.id],
          }
        }
      }
      return undefined
    },
  },
]

/** The longest that a machine waited for a processor while the cluster was to come to rest. */
export const starvation = (view: View): Broken | undefined => starvedSince(view, view.phases.get('settle')?.at ?? 0)

/** The same since the trial itself began to wait in vain: for its world to come up, or for a fault to end. */
function starvedTrial(view: View): Broken | undefined {
  if (!view.phases.has('storm') && eventsOf(view, 'harness.fault').some(({ slow }) => slow !== true))
    return starvedSince(view, 0)
  const unseen = eventsOf(view, 'step.witnessed').find(({ verdict, what }) => verdict === 'unseen' && what === 'end')
  const mended = unseen && eventsOf(view, 'step.mended').find(({ step }) => step === unseen.step)
  return mended && starvedSince(view, mended.at)
}

function starvedSince(view: View, since: number): Broken | undefined {
  const starved = eventsOf(view, 'machine.starved').filter(({ at }) => at >= since)
  const worst = starved.toSorted((a, b) => b.waitedMs - a.waitedMs)[0]
  if (worst === undefined) return undefined
  const { machine, waitedMs, ofMs, id } = worst
  return { why: `${machine} waited for a processor for ${waitedMs} of ${ofMs} ms`, events: [id] }
}

/** Whether a crash of the platform ended the run: then the harness is not to blame for what is missing after it. */
const isCut = (view: View): boolean => eventsOf(view, 'program.crashed').some(({ final }) => final === true)

interface Sources {
  /** The first event that does not follow the one before it from the same source. */
  readonly gap: { readonly before: Event | undefined; readonly event: Event } | undefined
  /** The first that is older than the one before it. */
  readonly backwards: { readonly before: Event; readonly event: Event } | undefined
}

const sourcesOf = memoised(({ events }): Sources => {
  const last = new Map<string, Event>()
  let gap: Sources['gap']
  let backwards: Sources['backwards']
  for (const event of events) {
    const before = last.get(event.source)
    if (event.seq !== (before?.seq ?? 0) + 1) gap ??= { before, event }
    if (before && event.at < before.at) backwards ??= { before, event }
    last.set(event.source, event)
  }
  return { gap, backwards }
})

function withoutEvidence(view: View): Broken | undefined {
  const open = new Map<string, Event>()
  for (const event of eventsAmong(view, 'step.witnessed', 'step.mended')) {
    if (event.kind === 'step.witnessed') {
      if (event.verdict === 'unseen') {
        return { why: `step ${event.step} (${event.does}), its ${event.what}: ${event.evidence}`, events: [event.id] }
      }
      open.delete(`${event.step} ${event.what}`)
    }
    if (event.kind === 'step.mended') open.set(`${event.step} end`, event)
  }
  const [unseen] = open.values()
  return unseen && !isCut(view) ? { why: 'the end of a fault was never looked for', events: [unseen.id] } : undefined
}
