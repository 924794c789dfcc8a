import { NOT_MADE } from '../../fleet/api/refused.ts'
import type { Job } from '../../fleet/snapshot.ts'
import { TARGET_STATES } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import { answersOf, appliedOf } from '../history/applied.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { type Counted, held, type Invariant, violated } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { registryOf, versionsDuring } from './registry-history.ts'
import type { JobWrite } from './versioned-registry.ts'

interface Request {
  readonly asked: EventOf<'unit.asked'>
  readonly acknowledged: EventOf<'unit.acknowledged'> | undefined
}

/**
 * Each change of a unit in the registry must come from exactly one request: one that was acknowledged at that revision, or
 * one whose answer was lost, which explains one change at most, and none after the operator was told how it went.
 * Changes of the lock are judged by semaphore-consistent.
 */
export const acknowledgedKept: Invariant = {
  id: 'acknowledged-kept',
  promise: 'No acknowledged submission, target state or destruction of a unit is lost.',
  nature: 'safety',
  cases: 'request',
  judge(view) {
    const requests = requestsOf(view)
    const unanswered = Map.groupBy(
      requests.filter(({ acknowledged }) => acknowledged === undefined),
      ({ asked }) => asked.unit,
    )
    const used = new Set<Request>()
    const byRevision = new Map(
      requests.flatMap((each) => (each.acknowledged ? [[each.acknowledged.revision, each]] : [])),
    )
    let before: ReadonlyMap<string, Job> = new Map()
    for (const { revision, at, events, jobs, snapshot } of registryOf(view)) {
      for (const name of new Set(jobs.filter(isSubmitted).map((job) => job.name))) {
        const [job, was] = [snapshot.jobs.get(name), before.get(name)]
        const acknowledged = byRevision.get(revision)
        const isIts = (each: Request): boolean =>
          !used.has(each) && each.asked.at <= at + CLOCK_SLACK_MS && made(each.asked, name, was, job)
        const isChange = stateOf(job) !== stateOf(was)
        const closingOf = (each: Request) =>
          refusalOf(view, each) ?? (isChange ? doneBefore(view, each, at) : undefined)
        const possible = unanswered.get(name)?.filter(isIts) ?? []
        const request = acknowledged ?? possible.find((each) => closingOf(each) === undefined)
        if (request && made(request.asked, name, was, job)) {
          used.add(request)
          byRevision.delete(revision)
          continue
        }
        const became = job === undefined ? 'gone' : was === undefined ? 'made' : 'changed'
        const refusal = !acknowledged && possible[0] && closingOf(possible[0])
        const but = refusal
          ? `whoever had asked for that was told at ${clock(refusal.at)} that it was ${refusal.outcome === 'ok' ? 'done' : 'not'}`
          : 'nobody had asked for that'
        return violated({
          says: `${name} was ${became} at ${clock(at)} (revision ${revision}), and ${but}.`,
          at,
          events: [...events, ...(refusal ? [refusal] : [])].map(({ id }) => id),
        })
      }
      before = snapshot.jobs
    }
    return (
      lost(byRevision.values()) ?? neverSo(view) ?? held(requests.filter(({ acknowledged }) => acknowledged).length)
    )
  },
}

const requestsOf = memoised((view): readonly Request[] => {
  const done = new Map(eventsOf(view, 'unit.acknowledged').map((event) => [`${event.source} ${event.request}`, event]))
  return eventsOf(view, 'unit.asked').map((asked) => ({
    asked,
    acknowledged: done.get(`${asked.source} ${asked.request}`),
  }))
})

/** The answer that told an operator that this was not done; undefined: some step that it may be of was told no such thing. */
function refusalOf(view: View, request: Request): Answer {
  const answers = answersTo(view, request)
  return answers.every(isRefusal) ? answers[0] : undefined
}

/** The same for "done", well before the write: an API that tries again after an unknown outcome leaves its first write on the way. */
function doneBefore(view: View, request: Request, writtenAt: number): Answer {
  const answers = answersTo(view, request).filter((answer) => !isRefusal(answer))
  return answers.every((answer) => answer?.outcome === 'ok' && heardBy(view, answer.at) < writtenAt)
    ? answers[0]
    : undefined
}

/** Undefined: there was none. */
type Answer = EventOf<'operator.answered'> | undefined

const isRefusal = (answer: Answer): boolean =>
  answer !== undefined && isFromApi(answer) && (answer.outcome === 'fail' || answer.detail.includes(NOT_MADE))

/** Of the steps that the request may be of. */
function answersTo(view: View, { asked }: Request): readonly Answer[] {
  if (isOfBrokenClient(asked)) return []
  return (stepsByUnit(view).get(asked.unit) ?? [])
    .filter(({ at }) => at <= asked.at + CLOCK_SLACK_MS)
    .map(({ step }) => answersOf(view).get(step))
    // one that had no answer from the API may still reach it
    .filter((answer) => answer === undefined || !isFromApi(answer) || answer.at >= asked.at - CLOCK_SLACK_MS)
}

/** It asks for a target state that is none, and writes past the API: what that has answered was said to others. */
const isOfBrokenClient = ({ change, targetState }: Request['asked']): boolean =>
  change === 'set' && !TARGET_STATES.some((known) => known === targetState)

const isFromApi = ({ detail }: EventOf<'operator.answered'>): boolean => /^\d{3}\b/.test(detail)

const stepsByUnit = memoised((view) =>
  Map.groupBy(eventsOf(view, 'step.applied'), ({ step }) => view.expected.states.get(step)?.unit),
)

/** Is it about what the unit's submitter wants? */
const isSubmitted = ({ part }: JobWrite): boolean => part === 'object' || part === 'target-state'

/**
 * Whether the request turns the unit from `was` into `job`. A create must not replace a unit: the earlier one would be lost.
 */
function made(
  { unit, change, hash, targetState }: Request['asked'],
  name: string,
  was: Job | undefined,
  job: Job | undefined,
): boolean {
  if (unit !== name || (was === undefined) !== (change === 'create')) return false
  if (change === 'destroy') return job === undefined
  const state = TARGET_STATES.find((known) => known === targetState) // an unknown target state is read as none
  return job !== undefined && job.targetState === state && job.unit?.hash === (hash ?? was?.unit?.hash)
}

function lost(requests: Iterable<Request>): Counted | undefined {
  for (const { asked, acknowledged } of requests) {
    if (!acknowledged) continue
    return violated({
      says: `${asked.unit}: ${asked.change} was acknowledged at ${clock(acknowledged.at)} as of revision ${acknowledged.revision}, and the store has no such write.`,
      at: acknowledged.at,
      events: [asked.id, acknowledged.id],
    })
  }
  return undefined
}

/**
 * The requests above are those that the platform tells of. An operator who was told that all is well is owed the change, even if
 * none was made of it: between asking and the answer the unit must have been as asked. The history may tell of it a call later.
 */
function neverSo(view: View): Counted | undefined {
  const applied = appliedOf(view)
  for (const { step, outcome, does, at, id } of eventsOf(view, 'operator.answered')) {
    const [wanted, asked] = [view.expected.states.get(step), applied.get(step)]
    if (outcome !== 'ok' || wanted === undefined || asked === undefined) continue
    const { unit, state } = wanted
    const during = versionsDuring(view, asked.at - CLOCK_SLACK_MS, at + view.tuning.callTimeoutMs)
    if (during.findLast(({ snapshot }) => stateOf(snapshot.jobs.get(unit)) === state)) continue
    const says = `Step ${step} (${does}) was answered as done at ${clock(at)}, and the registry never had ${unit} as ${state} meanwhile.`
    return violated({ says, at, events: [asked.id, id] })
  }
  return undefined
}

const stateOf = (job: Job | undefined) => (job === undefined ? 'destroyed' : job.targetState)
