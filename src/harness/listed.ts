// The answer to a `list`, read for the judge: as rows in the words of invariants/fleet/list-rows.ts.

import type { z } from 'zod'
import { machinePageSchema, unitPageSchema, unitStatePageSchema } from '../fleet/api/schema.ts'
import { ofFile, ofMachine, ofState, unitOn } from '../invariants/fleet/list-rows.ts'
import type { Listed, ListOf } from '../invariants/history/expected.ts'

type Row = readonly [subject: string, words: string]

/** @param detail of an answer: its status, and its body. Undefined: that is no such list. */
export function listedIn(what: ListOf, detail: string): Listed | undefined {
  const of = <Page extends { readonly nextPageToken?: string }>(
    schema: z.ZodType<Page>,
    rowsOf: (page: Page) => readonly Row[],
  ): Listed | undefined => {
    const page = bodyOf(detail) as Page // as it came, once it is checked: zod would drop a key `__proto__`
    if (!schema.safeParse(page).success) return undefined
    return { what, rows: new Map(rowsOf(page)), isWhole: page.nextPageToken === undefined }
  }
  switch (what) {
    case 'machines':
      return of(machinePageSchema, ({ machines = [] }) =>
        machines.map(({ id, metadata = {} }) => [id, ofMachine(Object.entries(metadata))]),
      )
    case 'unit-files':
      return of(unitPageSchema, ({ units = [] }) =>
        units.map((unit) => [unit.name, ofFile(unit.currentState, unit.desiredState, unit.machineID)]),
      )
    case 'units':
      return of(unitStatePageSchema, ({ states = [] }) =>
        states.map(({ name, machineID, hash, systemdLoadState, systemdActiveState, systemdSubState }) => [
          unitOn(name, machineID),
          ofState({ hash, load: systemdLoadState, active: systemdActiveState, sub: systemdSubState }),
        ]),
      )
  }
}

function bodyOf(detail: string): unknown {
  try {
    return JSON.parse(detail.replace(/^\d{3}: /, ''))
  } catch {
    return undefined
  }
}
