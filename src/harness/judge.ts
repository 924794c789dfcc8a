// Judges a history. A pure function: the same judge serves a run that has just ended and a file of last month.

import type { Event } from '../history/event.ts'
import { assumptions, starvation } from '../invariants/assumptions.ts'
import { type Goal, goals } from '../invariants/goals.ts'
import { invariants } from '../invariants/index.ts'
import { held, type Invariant } from '../invariants/invariant.ts'
import { notJudged, notKnown } from '../invariants/not-known.ts'
import { putToTheTest } from '../invariants/put-to-the-test.ts'
import { shutWindows } from '../invariants/locks/shut-windows.ts'
import type { GoalVerdict, InvariantVerdict, Judgement } from '../invariants/verdict.ts'
import { type View, viewOf } from '../invariants/history/view.ts'
import { stillOpen, waitsOf } from '../invariants/waits.ts'
import type { Setting } from '../machine/setting.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { expectedOf } from './expected.ts'
import { askOwnGoal } from './own/goals.ts'

/** Promises and goals of one's own, beside the built-in ones. */
export interface OwnPromises {
  readonly invariants?: readonly Invariant[]
  readonly goals?: readonly Goal[]
  /** The ids of promises that the platform does not make. They are not judged, and reports say so. */
  readonly except?: readonly string[]
}

function promisesOf({ invariants: own = [], except }: OwnPromises): readonly Invariant[] {
  const all = invariants.concat(own)
  return except ? all.filter(({ id }) => !except.includes(id)) : all
}

/** @param tried a setting alone will do; what a schedule expects of its units is taken into account */
export function judge(tried: Setting | Schedule, events: readonly Event[], own: OwnPromises = {}): Judgement {
  const view = viewOf(tried, events, 'steps' in tried ? expectedOf(tried) : undefined)
  const judged = withLatenessExcused(view, judgeInvariants(view, promisesOf(own)))
  const verdict = worst(judged)
  const late = judged.some(isLate)
  const asked = own.goals?.map((goal) => askOwnGoal(goal, view)) ?? []
  const failure = asked.find((each) => each.failure !== undefined)?.failure
  const assumed = assumptions.map(({ id, says, broken }) => {
    const ofGoal = failure !== undefined && id === 'harness-sound' ? { why: failure, events: [] } : undefined
    const why = broken(view, { hold: verdict === 'holds', late }) ?? ofGoal
    return why ? { id, says, broken: why } : { id, says }
  })
  const [waits, shut, unknown] = [waitsOf(view), shutWindows(view), notKnown(view)]
  return {
    verdict: assumed.some((assumption) => 'broken' in assumption) ? 'harness-fault' : verdict,
    assumptions: assumed,
    invariants: judged,
    goals: goals
      .map(({ id, says, met }): GoalVerdict => {
        const event = met(view)
        return event ? { id, says, met: true, event: event.id } : { id, says, met: false }
      })
      .concat(asked.map((each) => each.verdict)),
    ...(waits.length === 0 ? {} : { waits }),
    ...(shut.length === 0 ? {} : { shutWindows: shut }),
    ...(unknown.length === 0 ? {} : { notKnown: unknown }),
    ...(own.except?.length ? { except: own.except } : {}),
  }
}

/** Whether this one promise is broken: far less work than a whole judgement. */
export function isBroken(id: string, schedule: Schedule, events: readonly Event[], own: OwnPromises = {}): boolean {
  const view = viewOf(schedule, events, expectedOf(schedule))
  const isViolated = promisesOf(own).some((each) => each.id === id && each.judge(view).kind === 'violated')
  return isViolated && !notJudged(view).has(id) // last, since it takes longer than most judges
}

function judgeInvariants(view: View, promises: readonly Invariant[]): readonly InvariantVerdict[] {
  const left = notJudged(view)
  return promises.map(({ id, promise, nature, cases, judge: verdictOf }) => ({
    id,
    promise,
    nature,
    cases,
    verdict: left.has(id) ? held(0) : verdictOf(view),
  }))
}

const isLate = ({ nature, verdict }: InvariantVerdict): boolean => nature === 'liveness' && verdict.kind === 'violated'

/** A starved host may be why something came late, which must not hide that something happened that never may. */
function withLatenessExcused(view: View, judged: readonly InvariantVerdict[]): readonly InvariantVerdict[] {
  const starved = starvation(view)
  if (!starved || worst(judged.filter((each) => !isLate(each))) !== 'violated') return judged
  const verdict = { kind: 'undecided', why: `it did not come about in time, but ${starved.why}` } as const
  return judged.map((each) => (isLate(each) ? { ...each, verdict } : each))
}

function worst(verdicts: readonly InvariantVerdict[]): 'holds' | 'violated' | 'undecided' {
  const kinds = verdicts.map(({ verdict }) => verdict.kind)
  return kinds.includes('violated') ? 'violated' : kinds.every((kind) => kind === 'holds') ? 'holds' : 'undecided'
}

/** The promises that are undecided for another reason than machines that still wait to reboot. */
export const openBesideWaits = ({
  invariants: judged,
  waits,
}: Judgement): readonly { readonly invariant: string; readonly why: string }[] =>
  judged.flatMap(({ id, verdict }) =>
    verdict.kind === 'undecided' && verdict.why !== stillOpen(waits) ? [{ invariant: id, why: verdict.why }] : [],
  )

/** Undecided only because machines still wait to reboot, for their lock or their window. */
export const onlyWaits = (judgement: Judgement): boolean =>
  judgement.verdict === 'undecided' && openBesideWaits(judgement).length === 0

/** Undecided only because none of its steps took effect. A hunt draws some schedules like that, and goes on. */
export const onlyUntried = ({ verdict, invariants: judged }: Judgement): boolean =>
  verdict === 'undecided' && judged.every((each) => each.verdict.kind !== 'undecided' || each.id === putToTheTest.id)

/** The ids of the invariants that a judgement finds violated, in their order. */
export const violatedBy = (judgement: Judgement): readonly string[] =>
  judgement.invariants.filter(({ verdict }) => verdict.kind === 'violated').map(({ id }) => id)

/** The goals that a schedule expects, and its run has not met. */
export const goalsMissed = (run: { readonly schedule: Schedule; readonly judgement: Judgement }): readonly string[] =>
  (run.schedule.expect?.goals ?? []).filter((id) => !run.judgement.goals.some((goal) => goal.id === id && goal.met))
