// How a step of a schedule is run: it waits for its instant and acts. A fault is then looked for, mended, and looked for again.
// What cannot be done is skipped, and the history says why.

import type { Answered } from '../actions/action.ts'
import { actionOf, type ActionStep } from '../actions/index.ts'
import type { Observation } from '../faults/fault.ts'
import { faultOf, type FaultStep, targetsOf } from '../faults/index.ts'
import type { ConductorFact } from '../history/event.ts'
import { type Call, firstOf, join, type Program, record, sleep } from '../runtime/operation.ts'
import type { Task } from '../runtime/task.ts'
import { isFault } from '../schedule/kinds.ts'
import { isOwnKind } from '../schedule/own-kinds.ts'
import type { Step } from '../schedule/schedule.ts'
import { describeOperation } from '../schedule/words.ts'
import { awaitEvent } from '../worlds/world.ts'
import { applyOwnAction, applyOwnFault } from './own/steps.ts'
import type { Storm } from './storm.ts'

/** What else there is to know of a step. */
interface Circumstances {
  /** It does not begin before this one has ended. */
  readonly after?: Task<void> | undefined
  /** Asked in place of the step's own action. */
  readonly instead?: Call<Answered> | undefined
}

/** @param number the step's place in the schedule, from 1 */
export function* runStep(
  storm: Storm,
  step: Step,
  number: number,
  { after, instead }: Circumstances = {},
): Program<void> {
  const runner = new StepRunner(storm, step, number)
  const instant = yield* firstOf({ due: due(storm, step, after), over: stormOver(storm) })
  if (instant.winner === 'over') {
    // also where the trigger came too late: stored histories have these words, and reports tell the two apart
    yield* runner.skip('at' in step.when ? 'the storm was over' : 'its trigger did not come')
    return
  }
  if (isFault(step)) yield* runner.fault(step)
  else yield* runner.action(step, instead)
}

function* due(storm: Storm, { when }: Step, after: Task<void> | undefined): Program<void> {
  if ('at' in when) yield* sleep(when.at)
  else {
    let left = when.nth ?? 1
    yield* awaitEvent(() => --left === 0, when.on, when.machine)
    storm.activated()
    yield* sleep(when.plusMs)
  }
  if (after) yield* join(after)
}

function* stormOver(storm: Storm): Program<void> {
  if (!storm.healing) yield* awaitEvent((event) => event.kind === 'phase' && event.phase === 'heal', 'phase')
}

class StepRunner {
  readonly #storm: Storm
  readonly #number: number
  readonly #does: string

  constructor(storm: Storm, step: Step, number: number) {
    this.#storm = storm
    this.#number = number
    this.#does = describeOperation(step)
  }

  *skip(why: string): Program<void> {
    yield* record<ConductorFact>({ kind: 'step.skipped', ...this.#step, why })
  }

  *action(step: ActionStep, instead: Call<Answered> | undefined): Program<void> {
    yield* record<ConductorFact>({ kind: 'step.applied', ...this.#step })
    const [action, { setting }] = [actionOf(step), this.#storm.quiescence]
    const answered = yield* (
      instead ??
      (isOwnKind(action) ? applyOwnAction(this.#storm.ownCalls, action, step, setting) : action.apply(step, setting))
    )
    this.#storm.done()
    yield* record<ConductorFact>({ kind: 'operator.answered', ...this.#step, ...answered })
  }

  *fault(step: FaultStep): Program<void> {
    const { schedule, targets, quiescence, ownCalls } = this.#storm
    const own = targetsOf(step)
    const taken = own.find((each) => targets.has(each))
    if (taken !== undefined) {
      this.#storm.done()
      yield* this.skip(`step ${targets.get(taken)} has hold of ${taken}`)
      return
    }
    for (const each of own) targets.set(each, this.#number)
    const fault = faultOf(step)
    const applied = yield* isOwnKind(fault)
      ? applyOwnFault(ownCalls, fault, step, schedule)
      : fault.apply(step, schedule)
    if (typeof applied === 'string') {
      for (const each of own) targets.delete(each)
      this.#storm.done()
      yield* this.skip(applied)
      return
    }
    if (step.forMs === undefined) for (const each of own) quiescence.lose(each)
    yield* record<ConductorFact>({ kind: 'step.applied', ...this.#step })
    const begun = yield* applied.begun()
    if (step.forMs === undefined) {
      this.#storm.done()
      yield* this.#observed('begin', begun)
      return
    }
    yield* this.#observed('begin', begun)
    yield* firstOf({ lasted: lasting(step.forMs), over: stormOver(this.#storm) })
    yield* applied.mend()
    yield* record<ConductorFact>({ kind: 'step.mended', ...this.#step })
    const ended = yield* applied.ended()
    for (const each of own) targets.delete(each)
    this.#storm.done()
    yield* this.#observed('end', ended)
  }

  *#observed(what: 'begin' | 'end', observation: Observation): Program<void> {
    yield* record<ConductorFact>({ kind: 'step.witnessed', ...this.#step, what, ...asRecorded(observation) })
  }

  get #step(): { readonly step: number; readonly does: string } {
    return { step: this.#number, does: this.#does }
  }
}

function* lasting(ms: number): Program<void> {
  yield* sleep(ms)
}

/**
 * Histories have called an inconclusive observation `moot` since the first release. A fault of one's own may say anything, where
 * nobody checks its types.
 */
function asRecorded({ verdict, evidence }: Observation): { verdict: 'seen' | 'moot' | 'unseen'; evidence: string } {
  if (verdict === 'seen' || verdict === 'unseen') return { verdict, evidence }
  if (['inconclusive', 'moot'].includes(verdict)) return { verdict: 'moot', evidence }
  return {
    verdict: 'unseen',
    evidence: `its verdict is ${JSON.stringify(verdict)}, expected seen, unseen or inconclusive`,
  }
}
