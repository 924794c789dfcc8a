// A broken client leaves a record in fleet's registry that nobody can read, of a unit or a machine that there is not. One bad record
// must not hide the others: it once took the whole list of machines with it.

import fc from 'fast-check'
import { z } from 'zod'
import { createUnreadable } from '../fleet/registry/units.ts'
import { createUnreadableMachine } from '../fleet/registry/unreadable-machine.ts'
import { hasFleet } from '../machine/topology.ts'
import { noFleet } from '../steps/missing.ts'
import type { Action } from './action.ts'

export interface LeaveGarbage {
  readonly do: 'leave-garbage'
  readonly record: 'unit' | 'machine'
  /** Whose record it would be. One that there is stays as it is. */
  readonly name: string
  /** What stands there then. */
  readonly garbage: (typeof GARBAGE)[number]
}

export const GARBAGE = ['', '{', 'null', '[]', '{"ID":7,"Name":7}', '\uFFFD'] as const
export const STRAY_NAMES = ['stray', 'stray.service', 'stray@1.service']

export const leaveGarbageAction: Action<LeaveGarbage> = {
  do: 'leave-garbage',
  schema: z
    .strictObject({
      do: z.literal('leave-garbage'),
      record: z.enum(['unit', 'machine']).describe('What the record is of'),
      name: z
        .string()
        .regex(/^[^/\s]{1,200}$/, 'a name without a slash or a space')
        .describe('A unit or a machine that there is not'),
      garbage: z.enum(GARBAGE).describe('What is in the record'),
    })
    .describe('A broken client leaves a record of a unit or a machine that there is not, and that nobody can read'),
  arbitrary: ({ topology }) =>
    hasFleet(topology)
      ? fc.record({
          do: fc.constant('leave-garbage' as const),
          record: fc.constantFrom('unit' as const, 'machine' as const),
          name: fc.constantFrom(...STRAY_NAMES),
          garbage: fc.constantFrom(...GARBAGE),
        })
      : undefined,
  words: ({ record, name, garbage }) =>
    `a broken client leaves ${JSON.stringify(garbage)} as the record of a ${record} ${name}`,
  notApplicable: (_, topology) => noFleet(topology),
  rare: true,
  *apply({ record, name, garbage }) {
    const made = yield* record === 'unit' ? createUnreadable(name, garbage) : createUnreadableMachine(name, garbage)
    if (made.kind !== 'ok') return { outcome: made.kind, detail: made.reason }
    return made.value.kind === 'created'
      ? { outcome: 'ok', detail: `as of revision ${made.value.revision}` }
      : { outcome: 'fail', detail: `there is such a ${record}` }
  },
}
