// The relations between a machine's units, and their inverses: `After=b` in a is `Before=a` for b.
//
// Source: systemd.unit(5), "Mapping of unit properties to their inverses"; src/core/unit-dependency-atom.c.

import type { UnitName } from '../../unit.ts'
import type { Relation, Relations } from '../read/relations.ts'

/** From one unit ("it") to others ("they"). */
type Link =
  /** They are started with it; it fails where the first kind does, or the second is not up already. */
  | ('requires' | 'requisite' | 'wants')
  /** They are stopped when it starts, by its own file or by theirs. */
  | ('conflicts' | 'conflictedBy')
  /** They come first, or later. */
  | ('after' | 'before')
  /** They are stopped with it, and started again with it. */
  | 'stopsWith'
  /** They are stopped when it ends by itself, too. */
  | 'endsWith'
  /** They are not started when it was not. */
  | 'failsWith'
  /** They are started when it has failed, or has ended well. */
  | ('onFailure' | 'onSuccess')

/** What each relation of a unit means for it, and for the other one. */
const MEANING: { readonly [Kind in Relation]: { readonly own?: Link; readonly others: readonly Link[] } } = {
  requires: { own: 'requires', others: ['stopsWith', 'failsWith'] },
  requisite: { own: 'requisite', others: ['stopsWith', 'failsWith'] },
  bindsTo: { own: 'requires', others: ['stopsWith', 'failsWith', 'endsWith'] },
  wants: { own: 'wants', others: [] },
  partOf: { others: ['stopsWith'] },
  conflicts: { own: 'conflicts', others: ['conflictedBy'] },
  after: { own: 'after', others: ['before'] },
  before: { own: 'before', others: ['after'] },
  onFailure: { own: 'onFailure', others: [] },
  onSuccess: { own: 'onSuccess', others: [] },
}

const NONE: readonly UnitName[] = []

export class Links {
  readonly #links = new Map<string, UnitName[]>()
  /** All units that have a link to another one. */
  readonly units = new Set<UnitName>()

  add(unit: UnitName, relations: Relations): void {
    for (const [kind, others] of Object.entries(relations)) {
      const meaning = MEANING[kind as Relation] // Object.entries forgets the keys' type
      for (const other of others) {
        if (meaning.own) this.#link(meaning.own, unit, other)
        for (const link of meaning.others) this.#link(link, other, unit)
      }
    }
  }

  of(link: Link, unit: UnitName): readonly UnitName[] {
    return this.#links.get(`${link} ${unit}`) ?? NONE
  }

  #link(link: Link, from: UnitName, to: UnitName): void {
    this.units.add(from)
    const key = `${link} ${from}`
    const known = this.#links.get(key)
    if (!known) this.#links.set(key, [to])
    else if (!known.includes(to)) known.push(to)
  }
}
