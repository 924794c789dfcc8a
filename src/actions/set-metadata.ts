// A machine's metadata is changed through fleet's API. It stays changed when the machine is gone and comes back.

import fc from 'fast-check'
import { z } from 'zod'
import { fleetOf, registeredAs } from '../machine/topology.ts'
import { machineField } from '../steps/fields.ts'
import { noFleetOn } from '../steps/missing.ts'
import type { Action } from './action.ts'
import { METADATA_KEYS } from './ensemble-arbitrary.ts'
import { ask } from './units.ts'
import { ZONES } from './units-arbitrary.ts'

export interface SetMetadata {
  readonly do: 'set-metadata'
  /** Whose it is. */
  readonly machine: string
  /** The machine whose API is asked; absent: its own. */
  readonly through?: string | undefined
  readonly key: string
  /** Null: the key is removed. */
  readonly value: string | null
}

export const setMetadataAction: Action<SetMetadata> = {
  do: 'set-metadata',
  schema: z
    .strictObject({
      do: z.literal('set-metadata'),
      machine: machineField,
      through: z.string().optional().describe('The machine whose API is asked. Absent: the same'),
      key: z
        .string()
        .regex(/^[A-Za-z0-9_.-]{1,128}$/)
        .describe('Which of its metadata'),
      value: z.string().min(1).max(256).nullable().describe('What it is from then on; null removes the key'),
    })
    .describe("Changes a machine's metadata"),
  arbitrary: ({ topology }) => {
    const machines = fleetOf(topology)
    if (machines.length === 0) return undefined
    return fc.record({
      do: fc.constant('set-metadata' as const),
      machine: fc.constantFrom(...machines),
      key: fc.constantFrom(METADATA_KEYS[0], ...METADATA_KEYS),
      value: fc.constantFrom('a', 'b', null, ZONES[2]),
    })
  },
  words: ({ machine, key, value }) =>
    value === null ? `remove ${machine}'s metadata ${key}` : `set ${machine}'s metadata ${key} to ${value}`,
  simpler: ({ through, ...own }) => (through === undefined ? [] : [own]),
  machineFields: ['machine', 'through'],
  notApplicable: ({ machine, through = machine }, topology) => noFleetOn(through, topology),
  *apply({ machine, through = machine, key, value }, { tuning, topology }) {
    const path = `/${registeredAs(topology, machine)}/metadata/${key}`
    const op = value === null ? { op: 'remove', path } : { op: 'replace', path, value: { value } }
    return yield* ask(through, 'PATCH', '/fleet/v1/machines', [op], tuning)
  },
}
