// The conductor takes a trial through its phases: boot → storm → heal → settle → judge. It is a program, so the same text
// conducts the simulation and the containers.

import type { ConductorFact, Phase } from '../history/event.ts'
import { membersOf } from '../machine/topology.ts'
import { forTheSlowest, type Tuning } from '../machine/tuning.ts'
import { firstOf, join, now, type Program, record, sleep, spawn } from '../runtime/operation.ts'
import type { Task } from '../runtime/task.ts'
import { isFault } from '../schedule/kinds.ts'
import { isOwnKind } from '../schedule/own-kinds.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { range } from '../store/contract.ts'
import { awaitEvent } from '../worlds/world.ts'
import type { Orders } from './orders.ts'
import type { OwnLiveness } from './own/liveness.ts'
import { overdue } from './own/steps.ts'
import { Quiescence } from './quiescence.ts'
import { runStep } from './step-runner.ts'
import { Storm } from './storm.ts'

export interface Conducting {
  /** Absent: the schedule's own steps are played; else what is ordered, until no more is. */
  readonly orders?: Orders | undefined
  /** Whether word of what happens takes time to arrive, as it does from containers. */
  readonly tellsLate?: boolean
  /** Promises for which settling goes on though the cluster is at rest. */
  readonly liveness?: OwnLiveness | undefined
}

/**
 * Conducts one trial of the schedule, from before the first machine has power until it may be judged.
 */
export function* conduct(written: Schedule, { orders, tellsLate = false, liveness }: Conducting = {}): Program<void> {
  const schedule = forTheSlowest(orders ? { ...written, steps: orders.steps } : written)
  const { tuning } = schedule
  const quiescence = new Quiescence(schedule)
  yield* spawn('quiescence', follow(quiescence))

  yield* phase('boot')
  const limitMs = bootLimitMs(tuning)
  const boot = yield* firstOf({ up: comeUp(schedule, quiescence), late: pause(limitMs) })
  if (boot.winner === 'late') {
    // If every machine has begun to boot, the platform did not come up, not the world: the promise `comes-up` judges that.
    if (quiescence.begun && !quiescence.well) return yield* phase('judge')
    const evidence = `not every machine had booted well ${limitMs} ms after power on`
    return yield* record<ConductorFact>({ kind: 'harness.fault', what: 'the world did not come up', evidence })
  }

  yield* sleepUntil(schedule.stormAt ?? 0)

  yield* phase('storm')
  const storm = new Storm(schedule, quiescence)
  const steps = orders ? yield* playOrders(storm, orders) : yield* playSchedule(storm, tellsLate)

  storm.healing = true
  yield* phase('heal')
  if ((orders ?? schedule).steps.some(isOwnKind)) {
    const healed = yield* firstOf({ ended: all(steps), late: overdue(storm.ownCalls, tuning.settleMs) })
    if (healed.winner === 'late') return yield* phase('judge')
  } else yield* all(steps)
  // a fault has not done its harm before the last call is made that it held up
  yield* sleepUntil(quiescence.healedAt)

  yield* phase('settle')
  const isAtRest = yield* liveness ? settleUntilKept(liveness, quiescence, tuning) : settle(quiescence, tuning)
  if (isAtRest) yield* record<ConductorFact>({ kind: 'quiet' })
  yield* phase('judge')
}

/** Ends when all is played, when nothing more will happen, or when the storm has lasted as long as it may. */
function* playSchedule(storm: Storm, tellsLate: boolean): Program<readonly Task<void>[]> {
  const { schedule, quiescence } = storm
  const steps: Task<void>[] = []
  let before: Task<void> | undefined
  for (const [index, step] of schedule.steps.entries()) {
    const inTurn = schedule.inTurn === true && !isFault(step)
    const task = yield* spawn(`step ${index + 1}`, runStep(storm, step, index + 1, inTurn ? { after: before } : {}))
    steps.push(task)
    if (inTurn) before = task
  }
  const isOver = (): boolean => storm.idle && quiescence.quiet
  yield* firstOf({
    played: all(steps),
    // an operator's answer can be here before word of what it began, for which a step may be waiting
    quiet: tellsLate ? stays(isOver, schedule.tuning.callTimeoutMs) : until(isOver),
    late: pause(schedule.tuning.stormMs),
  })
  return steps
}

/** Ends when nothing more is ordered. */
function* playOrders(storm: Storm, orders: Orders): Program<readonly Task<void>[]> {
  const began = yield* now()
  const steps: Task<void>[] = []
  for (;;) {
    const ordered = yield* orders.next()
    if (ordered === undefined) return steps
    const { step, forwarded } = ordered
    orders.begun(step, (yield* now()) - began)
    storm.quiescence.ordered(step)
    storm.activated()
    const number = steps.length + 1
    const instead = forwarded && orders.run(forwarded)
    steps.push(yield* spawn(`step ${number}`, runStep(storm, step, number, { instead })))
  }
}

const phase = (name: Phase) => record<ConductorFact>({ kind: 'phase', phase: name })

/** Feeds every event to `quiescence` first, so that it is up to date for whoever waits for the same event. */
function* follow(quiescence: Quiescence): Program<void> {
  yield* awaitEvent((event) => {
    quiescence.see(event)
    return false
  })
}

function* comeUp({ topology, tuning }: Schedule, quiescence: Quiescence): Program<void> {
  yield* until(() => quiescence.well)
  if (membersOf(topology).length === 0) return
  while ((yield* range({ key: 'health' })).kind !== 'ok') yield* sleep(tuning.heartbeatMs)
}

/** @returns whether the cluster has come to rest in its time */
function* settle(quiescence: Quiescence, tuning: Tuning): Program<boolean> {
  const rest = yield* firstOf({ quiet: comeToRest(quiescence, tuning), late: pause(tuning.settleMs) })
  return rest.winner === 'quiet'
}

/** The same, and then on until the promises hold. Each look reads the whole history, so the waits between them double. */
function* settleUntilKept(liveness: OwnLiveness, quiescence: Quiescence, tuning: Tuning): Program<boolean> {
  const endsAt = (yield* now()) + tuning.settleMs
  if (!(yield* settle(quiescence, tuning))) return false
  for (let waitMs = tuning.callTimeoutMs; !liveness.holdsAt(yield* now()); waitMs *= 2) {
    const leftMs = Math.max(0, endsAt - (yield* now()))
    const rest = yield* firstOf({ quiet: stays(() => quiescence.quiet, waitMs), late: pause(leftMs) })
    if (rest.winner === 'late') return quiescence.quiet
  }
  return true
}

/** How many starts of a unit are waited for: one in a crash loop has always just been started again. */
const MOST_TRIES = 3

function* comeToRest(quiescence: Quiescence, { callTimeoutMs, settleMs }: Tuning): Program<void> {
  // the other half is for what the cluster does about a program that has ended
  const endsBy = (yield* now()) + settleMs / 2
  // what was held up by a fault (a write in the buffers of a member that hung) arrives only once that fault is mended
  const rest = (): Program<void> => stays(() => quiescence.quiet, callTimeoutMs)
  do yield* rest()
  while ((yield* now()) < quiescence.judgeableAt)
  const awaitedUntil = quiescence.endsAwaited(endsBy)
  if ((yield* now()) < awaitedUntil()) {
    while ((yield* now()) < Math.min(awaitedUntil(), endsBy)) yield* sleep(callTimeoutMs)
    yield* rest()
  }
  for (let tries = 0; tries < MOST_TRIES; tries++) {
    const by = Math.min(quiescence.provenAt, endsBy)
    if ((yield* now()) >= by) return
    while ((yield* now()) < Math.min(quiescence.provenAt, by)) yield* sleep(callTimeoutMs)
    yield* rest()
  }
}

/** Waits until the condition is true, and true still after so long. */
function* stays(condition: () => boolean, ms: number): Program<void> {
  do {
    yield* until(condition)
    yield* sleep(ms)
  } while (!condition())
}

/** Generous: a container's start on a busy host is slow, and in the simulation waiting costs nothing. */
const bootLimitMs = (tuning: Tuning): number => 2 * (tuning.bootMs + tuning.goodAfterMs + tuning.electionMs) + 60_000

/** Waits until the condition is true; it can become true only with an event. */
function* until(condition: () => boolean): Program<void> {
  if (!condition()) yield* awaitEvent(condition)
}

function* all(tasks: readonly Task<void>[]): Program<void> {
  for (const task of tasks) {
    const ending = yield* join(task)
    if (ending.kind === 'threw') throw ending.error
  }
}

function* sleepUntil(at: number): Program<void> {
  const leftMs = at - (yield* now())
  if (leftMs > 0) yield* sleep(leftMs)
}

function* pause(ms: number): Program<void> {
  yield* sleep(ms)
}
