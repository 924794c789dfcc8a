// An operator looks at the cluster through fleet's API. It changes nothing, and is there for what it is told.

import fc from 'fast-check'
import { z } from 'zod'
import { fleetOf } from '../machine/topology.ts'
import { noFleetOn } from '../steps/missing.ts'
import type { Action } from './action.ts'
import { ask } from './units.ts'

/** As in fleetctl's verbs, which begin with `list-`. */
export const LISTS = ['units', 'unit-files', 'machines'] as const

export interface List {
  readonly do: 'list'
  /** The machine whose API is asked. */
  readonly machine: string
  readonly what: (typeof LISTS)[number]
}

const PATHS: Readonly<Record<List['what'], string>> = {
  units: '/fleet/v1/state',
  'unit-files': '/fleet/v1/units',
  machines: '/fleet/v1/machines',
}

export const listAction: Action<List> = {
  do: 'list',
  schema: z
    .strictObject({
      do: z.literal('list'),
      machine: z.string().describe('The machine whose API is asked'),
      what: z.enum(LISTS).describe('What machines report of units, where units are to be, or the machines'),
    })
    .describe('Asks for the first page of `fleetctl list-units`, `list-unit-files` or `list-machines`'),
  arbitrary: ({ topology }) => {
    const machines = fleetOf(topology)
    if (machines.length === 0) return undefined
    return fc.record({
      do: fc.constant('list' as const),
      machine: fc.constantFrom(...machines),
      what: fc.constantFrom(...LISTS),
    })
  },
  rare: true,
  simpler: (step) => LISTS.flatMap((what) => (what === step.what ? [] : { ...step, what })),
  words: ({ machine, what }) => `list the ${what.replace('-', ' ')} through ${machine}`,
  notApplicable: ({ machine }, topology) => noFleetOn(machine, topology),
  apply: ({ machine, what }, { tuning }) => ask(machine, 'GET', PATHS[what], undefined, tuning, withoutFiles),
}

/** The history has each file already, and one may be a megabyte long. */
const withoutFiles = (key: string, value: unknown): unknown =>
  key === 'options' && Array.isArray(value) ? undefined : value
