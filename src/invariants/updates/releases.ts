// What the update server offered over time: each version of its catalogue, in the order of revisions. Of somebody else's
// server it is what it was told to offer.

import compare from 'semver/functions/compare.js'
import parse from 'semver/functions/parse.js'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import { CatalogueCorrupt, decodeCatalogue } from '../../updates/rollout/catalogue-codec.ts'
import { CATALOGUE_KEY } from '../../updates/server/keys.ts'
import type { EventOf } from '../../history/event.ts'
import { remembered } from '../../runtime/remembered.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { View, Write } from '../history/view.ts'
import { FRESH } from '../rules/catalogue.ts'

export interface CatalogueVersion {
  readonly revision: number
  /** Absent: nothing had been written yet. */
  readonly event?: Write | EventOf<'updates.told'>
  /** Undefined: what was written is no catalogue, and nobody can be offered anything by it. */
  readonly catalogue: Catalogue | undefined
}

const NOTHING_YET: CatalogueVersion = { revision: 0, catalogue: FRESH }

/** Oldest first; the first is what a server goes by before anything was written. */
export const cataloguesOf = memoised((view: View): readonly CatalogueVersion[] => {
  const writes = view.writes.filter(({ key }) => key === CATALOGUE_KEY)
  const versions = writes.map((event) => ({
    revision: event.revision,
    event,
    catalogue: event.kind === 'store.put' ? catalogueIn(event.value) : FRESH,
  }))
  const told = eventsOf(view, 'updates.told').map((event) => ({
    revision: event.revision,
    event,
    catalogue: catalogueIn(event.catalogue),
  }))
  return [NOTHING_YET, ...versions, ...told]
})

/** One with a dozen releases is shorter. */
const USUAL_CATALOGUE = 8_192

/** Undefined: the document is none. Most trials of a hunt publish the same few. */
export const catalogueIn = remembered((document): Catalogue | undefined => {
  try {
    return decodeCatalogue(document)
  } catch (error) {
    if (error instanceof CatalogueCorrupt) return undefined
    throw error
  }
}, USUAL_CATALOGUE)

/** The catalogue as of a revision. */
export const catalogueAt = (view: View, revision: number): Catalogue | undefined =>
  (cataloguesOf(view).findLast((version) => version.revision <= revision) ?? NOTHING_YET).catalogue

/** Whether `a` is newer; false where one of them is no semantic version, as then nobody can say. */
export function newer(a: string, b: string): boolean {
  const [one, other] = [parse(a), parse(b)]
  return one !== null && other !== null && compare(one, other) > 0
}
