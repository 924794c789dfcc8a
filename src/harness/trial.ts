// One trial: a schedule in a world, from nothing to a judged history.

import type { Event } from '../history/event.ts'
import type { Listener } from '../history/recorder.ts'
import type { Judgement } from '../invariants/verdict.ts'
import type { Platform } from '../machine/platform.ts'
import type { Schedule } from '../schedule/schedule.ts'
import type { InstantWorld, Recording, Trial, World } from '../worlds/world.ts'
import { Attempts } from './attempts.ts'
import { conduct, type Conducting } from './conductor.ts'
import { withHeadStart } from './head-start.ts'
import { judge, type OwnPromises } from './judge.ts'
import { withMeasuredApps } from './measured-apps.ts'
import { type Orders, ORDERS_PORT } from './orders.ts'
import { OwnLiveness } from './own/liveness.ts'

export interface Tried {
  readonly schedule: Schedule
  readonly recording: Recording
  readonly judgement: Judgement
}

/** Whether a program has kept the trial from going on. To play such a one takes seconds. */
export const standsStill = ({ recording }: Tried): boolean => recording.events.at(-1)?.kind === 'program.crashed'

export interface TrialOptions extends OwnPromises {
  /** Gives the trial up; what it started is taken away first. */
  readonly signal?: AbortSignal
  /** Told of each event as it is recorded. */
  readonly onEvent?: (event: Event) => void
  /** Plays what is ordered here in place of the schedule's own steps. */
  readonly orders?: Orders
}

/** What is played of a schedule in that world. Whoever gives orders is not kept waiting for the calendar. */
export const toPlayIn = (world: World['name'], schedule: Schedule, orders?: Orders): Schedule =>
  world === 'docker' && !orders ? withHeadStart(schedule) : schedule

export async function runTrial(
  world: World,
  written: Schedule,
  platform: Platform,
  { signal, onEvent, orders, ...own }: TrialOptions = {},
): Promise<Tried> {
  const schedule = toPlayIn(world.name, written, orders)
  const isReal = world.name === 'docker'
  const trial = (attempt: Attempt): Trial => trialOf(schedule, platform, own, attempt, { orders, tellsLate: isReal })
  // orders are given only once
  const recording = await (orders
    ? world.run(trial(onEvent ? { onEvent } : {}), signal)
    : record(world, trial, onEvent, signal))
  const played = orders ? orders.asPlayed(schedule, recording) : schedule
  return tried(isReal ? withMeasuredApps(played, recording.events) : played, recording, own)
}

export function runTrialNow(world: InstantWorld, schedule: Schedule, platform: Platform, own?: OwnPromises): Tried {
  return tried(schedule, recordNow(world, schedule, platform, undefined, own), own)
}

/** Runs it, and leaves the judging to the caller. Its own promises have a say in when the run ends. */
export function recordNow(
  world: InstantWorld,
  schedule: Schedule,
  platform: Platform,
  onEvent?: Listener,
  own: OwnPromises = {},
): Recording {
  for (const attempts = new Attempts(onEvent); ;) {
    try {
      return world.runNow(trialOf(schedule, platform, own, attempts.next()))
    } catch (error) {
      attempts.failed(error)
    }
  }
}

async function record(
  world: World,
  trial: (attempt: Attempt) => Trial,
  onEvent?: Listener,
  signal?: AbortSignal,
): Promise<Recording> {
  for (const attempts = new Attempts(onEvent); ;) {
    try {
      return await world.run(trial(attempts.next()), signal)
    } catch (error) {
      attempts.failed(error)
    }
  }
}

type Attempt = ReturnType<Attempts['next']>

function trialOf(
  schedule: Schedule,
  platform: Platform,
  own: OwnPromises,
  attempt: Attempt,
  conducting: Conducting = {},
): Trial {
  const liveness = OwnLiveness.of(schedule, own)
  return {
    topology: schedule.topology,
    tuning: schedule.tuning,
    startsAt: schedule.startsAt,
    apps: schedule.apps,
    seed: schedule.seed,
    platform,
    conductor: conduct(schedule, { ...conducting, liveness }),
    ...(conducting.orders && { ports: { [ORDERS_PORT]: conducting.orders.port } }),
    ...attempt,
    ...(liveness && { onEvent: liveness.listener(attempt.onEvent) }),
  }
}

const tried = (schedule: Schedule, recording: Recording, own?: OwnPromises): Tried => ({
  schedule,
  recording,
  judgement: judge(schedule, recording.events, own),
})
