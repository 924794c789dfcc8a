// Judges a history. A pure function: the same judge serves a run that has just ended and a file of last month.

import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { serialiseUnitFile } from '../fleet/unit-file/serialise.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { Event } from '../history/event.ts'
import { assumptions } from '../invariants/assumptions.ts'
import { type Goal, goals } from '../invariants/goals.ts'
import { invariants } from '../invariants/index.ts'
import { held, type Invariant } from '../invariants/invariant.ts'
import { notJudged, notKnown } from '../invariants/not-known.ts'
import { putToTheTest } from '../invariants/put-to-the-test.ts'
import { shutWindows } from '../invariants/locks/shut-windows.ts'
import { readByJudge } from '../invariants/rules/requirements.ts'
import type { InvariantVerdict, Judgement } from '../invariants/verdict.ts'
import { type BroughtFile, type Expected, type View, viewOf, type WantedState } from '../invariants/history/view.ts'
import { stillOpen, waitsOf } from '../invariants/waits.ts'
import type { Setting } from '../machine/setting.ts'
import { FLEETLOCK_HOST, UPDATES_HOST } from '../machine/topology.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { type Behaviour, SOUND, UNTRUSTED } from '../worlds/world.ts'
import { askedOfReleases } from './asked-of-releases.ts'
import { givenConfs } from './given-confs.ts'

/** Promises and goals of one's own, beside those that are always judged. */
export interface OwnPromises {
  readonly invariants?: readonly Invariant[]
  readonly goals?: readonly Goal[]
}

/** @param tried a setting alone will do; what a schedule expects of its units is taken into account */
export function judge(tried: Setting | Schedule, events: readonly Event[], own: OwnPromises = {}): Judgement {
  const view = viewOf(tried, events, 'steps' in tried ? expectedOf(tried) : undefined)
  const judged = judgeInvariants(view, [...invariants, ...(own.invariants ?? [])])
  const verdict = worst(judged)
  const late = judged.some(({ nature, verdict: { kind } }) => nature === 'liveness' && kind === 'violated')
  const assumed = assumptions.map(({ id, says, broken }) => {
    const why = broken(view, { hold: verdict === 'holds', late })
    return why ? { id, says, broken: why } : { id, says }
  })
  const [waits, shut, unknown] = [waitsOf(view), shutWindows(view), notKnown(view)]
  return {
    verdict: assumed.some((assumption) => 'broken' in assumption) ? 'harness-fault' : verdict,
    assumptions: assumed,
    invariants: judged,
    goals: [...goals, ...(own.goals ?? [])].map(({ id, says, met }) => {
      const event = met(view)
      return event ? { id, says, met: true, event: event.id } : { id, says, met: false }
    }),
    ...(waits.length === 0 ? {} : { waits }),
    ...(shut.length === 0 ? {} : { shutWindows: shut }),
    ...(unknown.length === 0 ? {} : { notKnown: unknown }),
  }
}

/** Whether this one promise is broken: far less work than a whole judgement. */
export function isBroken(id: string, schedule: Schedule, events: readonly Event[], own: OwnPromises = {}): boolean {
  const promises = [...invariants, ...(own.invariants ?? [])].filter((each) => each.id === id)
  return worst(judgeInvariants(viewOf(schedule, events, expectedOf(schedule)), promises)) === 'violated'
}

function expectedOf({ steps, expect }: Schedule): Expected {
  const starts = steps.flatMap((step, index) => (step.do === 'start-unit' ? [[index + 1, step.unit] as const] : []))
  const asked = steps.flatMap((step, index) =>
    'unit' in step && 'machine' in step ? [[index + 1, step.machine] as const] : [],
  )
  const states = steps.flatMap((step, index) => {
    const state = WANTED[step.do]
    return state && 'unit' in step ? [[index + 1, { unit: step.unit, state }] as const] : []
  })
  const files = steps.flatMap((step, index) =>
    'unit' in step && 'file' in step && step.file !== undefined
      ? [[index + 1, broughtFile(step.unit, step.file)] as const]
      : [],
  )
  const releases = steps.flatMap((step, index) => {
    const asked = askedOfReleases(step)
    return asked ? [[index + 1, asked] as const] : []
  })
  const hung = steps.flatMap((step, index) =>
    'how' in step && step.how === 'hung'
      ? [[index + 1, step.do === 'impair-fleetlock' ? FLEETLOCK_HOST : UPDATES_HOST] as const]
      : [],
  )
  return {
    starts: new Map(starts),
    notRunning: new Set(expect?.notRunning),
    sound: publishedOnly(SOUND, steps),
    untrusted: publishedOnly(UNTRUSTED, steps),
    asked: new Map(asked),
    states: new Map(states),
    files: new Map(files),
    releases: new Map(releases),
    hungServers: new Map(hung),
    configures: givenConfs(steps),
  }
}

/** What fleetctl's verbs mean. */
const WANTED: Partial<Record<Step['do'], WantedState['state']>> = {
  'submit-unit': 'inactive',
  'load-unit': 'loaded',
  'start-unit': 'launched',
  'stop-unit': 'loaded',
  'unload-unit': 'inactive',
  'destroy-unit': 'destroyed',
}

const broughtFile = (unit: string, file: string): BroughtFile => ({
  unit,
  file,
  read() {
    try {
      return readByJudge(unit, serialiseUnitFile(parseTypedUnitFile(file)))
    } catch (error) {
      if (error instanceof UnitFileInvalid) return undefined
      throw error
    }
  },
})

/** The releases that were only ever published as one of these. */
function publishedOnly(as: readonly Behaviour[], steps: Schedule['steps']): ReadonlySet<string> {
  const only = new Map<string, boolean>()
  for (const step of steps) {
    if (step.do !== 'publish') continue
    const { version, behaviour = 'boots' } = step
    only.set(version, as.includes(behaviour) && only.get(version) !== false)
  }
  return new Set([...only].flatMap(([version, isSo]) => (isSo ? [version] : [])))
}

function judgeInvariants(view: View, promises: readonly Invariant[]): readonly InvariantVerdict[] {
  const left = notJudged(view)
  return promises.map(({ judge: verdictOf, ...about }) => ({
    ...about,
    verdict: left.has(about.id) ? held(0) : verdictOf(view),
  }))
}

function worst(verdicts: readonly InvariantVerdict[]): 'holds' | 'violated' | 'undecided' {
  const kinds = verdicts.map(({ verdict }) => verdict.kind)
  return kinds.includes('violated') ? 'violated' : kinds.includes('undecided') ? 'undecided' : 'holds'
}

/** Undecided only because machines still wait to reboot, for their lock or their window. */
export const onlyWaits = ({ verdict, invariants: judged, waits }: Judgement): boolean =>
  verdict === 'undecided' &&
  judged.every((each) => each.verdict.kind !== 'undecided' || each.verdict.why === stillOpen(waits))

/** Undecided only because none of its steps took effect. A hunt draws some schedules like that, and goes on. */
export const onlyUntried = ({ verdict, invariants: judged }: Judgement): boolean =>
  verdict === 'undecided' && judged.every((each) => each.verdict.kind !== 'undecided' || each.id === putToTheTest.id)

/** The ids of the invariants that a judgement finds violated, in their order. */
export const violatedBy = (judgement: Judgement): readonly string[] =>
  judgement.invariants.filter(({ verdict }) => verdict.kind === 'violated').map(({ id }) => id)
