// What is written down of a trial of containers, in the order in which it was seen. `at` counts, in ms, from when the services were
// up; the steps of a schedule count from the beginning of its storm.

import type { Down } from '../contract.ts'
import type { WorkloadEvent } from '../workload/events.ts'

/** The workload makes the services ready; faults come and go; all is mended, and the workload looks at what is left. */
export type Phase = 'prepare' | 'storm' | 'calm'

export type TrialEvent =
  | WorkloadEvent
  | { readonly at: number; readonly kind: 'phase'; readonly phase: Phase }
  /** Seen at the end of the run. */
  | ({ readonly at: number; readonly kind: 'service.down' } & Down)
  /** `step` counts from 1, in the schedule's order. */
  | { readonly at: number; readonly kind: 'fault.started'; readonly step: number; readonly seen: string }
  | {
      readonly at: number
      readonly kind: 'fault.ended'
      readonly step: number
      readonly seen: string
      /** Something else had ended it before: `seen` says what. */
      readonly cutShort?: true
    }
  | {
      readonly at: number
      readonly kind: 'fault.refused'
      readonly step: number
      readonly why: string
      /** This host would refuse it for any service. */
      readonly anywhere?: true
    }

/** By their steps, the faults that something else has ended, and what that was. */
export const cutShortIn = (events: readonly TrialEvent[]): ReadonlyMap<number, string> =>
  new Map(events.flatMap((event) => (event.kind === 'fault.ended' && event.cutShort ? [[event.step, event.seen]] : [])))

/** When a phase began; 0 where it did not come to it. */
export const beginOf = (phase: Phase, events: readonly TrialEvent[]): number =>
  events.find((event) => event.kind === 'phase' && event.phase === phase)?.at ?? 0
