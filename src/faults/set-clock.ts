// The wall clock of a machine is wrong for a while: it jumps when that begins, and jumps back when it ends.

import fc from 'fast-check'
import { z } from 'zod'
import { askDate } from '../machine/control.ts'
import type { MachineSpec } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { hasHours } from '../machine/window.ts'
import { now, type Program, sleep } from '../runtime/operation.ts'
import { forMsField, machineField } from '../steps/fields.ts'
import { setClock } from '../worlds/world.ts'
import { duration } from './duration.ts'
import type { Fault, Observation } from './fault.ts'
import { despiteTheHost } from './observation.ts'

export interface SetClock {
  readonly do: 'set-clock'
  readonly machine: string
  /** How far it is ahead of the run's clock, in milliseconds; negative: behind. */
  readonly skewMs: number
  /** Milliseconds until it is right again. */
  readonly forMs: number
}

export const LEAST_SKEW_MS = 5_000
/** As far as a daylight-saving mistake goes, and far enough for a reboot window. */
const HOURS_MS = 7_200_000
const WEEK_MS = 7 * 24 * 3_600_000
/** A clock without a battery begins in 1970, or when its firmware was made. */
const YEARS_MS = 56 * 365 * 24 * 3_600_000

/** Tried in place of a drawn one, the least first. */
const PLAIN_MS = [LEAST_SKEW_MS, 60_000, 3_600_000, 24 * 3_600_000]

/** Who has neither hours nor updates does not. */
export const readsCalendar = (spec: MachineSpec): boolean => hasHours(spec) || spec.channel !== undefined

export const setClockFault: Fault<SetClock> = {
  do: 'set-clock',
  schema: z
    .strictObject({
      do: z.literal('set-clock'),
      machine: machineField,
      skewMs: z
        .int()
        .refine((skewMs) => Math.abs(skewMs) >= LEAST_SKEW_MS, `at least ${LEAST_SKEW_MS} ms, ahead or behind`)
        .describe('How far ahead; below 0: behind'),
      forMs: forMsField,
    })
    .describe('The wall clock of the machine is wrong'),
  arbitrary: ({ topology, tuning }) => {
    const machines = topology.machines.filter(readsCalendar)
    if (machines.length === 0) return undefined
    return fc.record({
      do: fc.constant('set-clock' as const),
      machine: fc.constantFrom(...machines.map(({ id }) => id)),
      skewMs: fc
        .tuple(
          fc.oneof(
            { weight: 3, arbitrary: fc.integer({ min: LEAST_SKEW_MS, max: 60_000 }) },
            { weight: 2, arbitrary: fc.integer({ min: LEAST_SKEW_MS, max: HOURS_MS }) },
            { weight: 2, arbitrary: fc.integer({ min: HOURS_MS, max: WEEK_MS }) },
            { weight: 1, arbitrary: fc.integer({ min: WEEK_MS, max: YEARS_MS }) },
          ),
          fc.boolean(),
        )
        .map(([ms, behind]) => (behind ? -ms : ms)),
      forMs: duration(tuning),
    })
  },
  words: ({ machine, skewMs }) =>
    `set the clock of ${machine} ${Math.abs(skewMs) / 1000} s ${skewMs > 0 ? 'ahead' : 'back'}`,
  simpler: (step) => PLAIN_MS.flatMap((ms) => [ms, -ms]).map((skewMs) => ({ ...step, skewMs })),
  targets: ({ machine }) => [`the clock of ${machine}`],
  *apply({ machine, skewMs }, { tuning }) {
    yield* setClock(machine, skewMs)
    return {
      *begun() {
        return yield* despiteTheHost(machine, () => reported(machine, skewMs, tuning))
      },
      *mend() {
        yield* setClock(machine, 0)
      },
      *ended() {
        return yield* despiteTheHost(machine, () => reported(machine, 0, tuning))
      },
    }
  },
}

/** The machine's own word is the evidence; one that is off or hangs gives none. To be told may take it a moment. */
function* reported(machine: string, skewMs: number, tuning: Tuning): Program<Observation> {
  const until = (yield* now()) + tuning.callTimeoutMs
  for (;;) {
    const asked = yield* now()
    const answer = yield* askDate(machine, tuning.callTimeoutMs)
    const answered = yield* now()
    if (answer.kind !== 'ok') return { verdict: 'inconclusive', evidence: `${machine} was not there to ask` }
    const shown = Number(answer.value)
    const right = shown >= asked + skewMs - SLACK_MS && shown <= answered + skewMs + SLACK_MS
    const aheadS = Math.round((shown - answered) / 1_000)
    if (right) return { verdict: 'seen', evidence: `the clock of ${machine} is ${aheadS} s ahead` }
    if (answered > until) return { verdict: 'unseen', evidence: `the clock of ${machine} is ${aheadS} s ahead` }
    yield* sleep(Math.ceil(tuning.callTimeoutMs / 10))
  }
}

/** A machine's clock is asked over the wire, and in containers to the millisecond only. */
const SLACK_MS = 1_000
