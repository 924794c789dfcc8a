// Services that did not come up, as a trial that says nothing: so there is a result, and what they printed is kept.

import { ServiceFailed } from '../service-failed.ts'
import type { Trial } from './conductor.ts'
import type { FaultSchedule } from './schedule.ts'

/** Catches that failure of a trial, and throws all else. */
export const unstarted =
  (schedule: FaultSchedule, tell?: (error: ServiceFailed) => void) =>
  (error: unknown): Trial => {
    if (!(error instanceof ServiceFailed) || error.logs === undefined) throw error
    tell?.(error)
    const judgement = { promises: [], goals: [], unready: error.firstLine }
    return { schedule, services: Object.keys(error.logs), events: [], judgement, logs: error.logs }
  }
