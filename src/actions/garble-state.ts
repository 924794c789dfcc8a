// A broken client sets the target state of a unit to a word that is none, past the API, which would not have it. Nobody can
// say then what the unit is to become: it is to be left as it is.

import fc from 'fast-check'
import { z } from 'zod'
import { setTargetState } from '../fleet/registry/units.ts'
import { TARGET_STATES, type TargetState } from '../fleet/unit.ts'
import { hasFleet } from '../machine/topology.ts'
import { noFleet } from '../steps/missing.ts'
import type { Action } from './action.ts'
import { SAMPLE_UNITS } from './unit-pool.ts'

export interface GarbleState {
  readonly do: 'garble-state'
  readonly unit: string
  /** What stands there then. */
  readonly state: string
}

const isNone = (text: string): boolean => !TARGET_STATES.some((state) => state === text)

export const garbleStateAction: Action<GarbleState> = {
  do: 'garble-state',
  schema: z
    .strictObject({
      do: z.literal('garble-state'),
      unit: z.string().min(1).max(256).describe('The unit that it is about'),
      state: z
        .string()
        .max(256)
        .refine(isNone, 'a text that is no target state')
        .describe('What is written in place of a target state'),
    })
    .describe('A broken client writes a target state that nobody can read'),
  arbitrary: ({ topology }, units = SAMPLE_UNITS.in(topology)) =>
    hasFleet(topology)
      ? fc.record({
          do: fc.constant('garble-state' as const),
          unit: units.unit.map(({ name }) => name),
          state: fc.constantFrom('bogus', '', 'Launched'),
        })
      : undefined,
  words: ({ unit, state }) => `a broken client sets the target state of ${unit} to ${JSON.stringify(state)}`,
  notApplicable: (_, topology) => noFleet(topology),
  simpler: (step) => [{ ...step, state: '' }],
  *apply({ unit, state }) {
    const set = yield* setTargetState(unit, state as TargetState) // which it is not: that is the point
    if (set.kind !== 'ok') return { outcome: set.kind, detail: set.reason }
    const { kind, revision } = set.value
    return kind === 'set'
      ? { outcome: 'ok', detail: `as of revision ${revision}` }
      : { outcome: 'fail', detail: `there is no ${unit}` }
  },
}
