// The relations between a machine's units, and their inverses: `After=b` in a is `Before=a` for b.
//
// Source: systemd.unit(5), "Mapping of unit properties to their inverses"; src/core/unit-dependency-atom.c.

import type { UnitName } from '../../unit.ts'
import { comesAfter, type Related } from '../read/order.ts'
import type { Relation, Relations } from '../read/relations.ts'

/** From one unit ("it") to others ("they"). */
export type Link =
  /** They are started with it; it fails where the first kind does, or the second is not up already. */
  | ('requires' | 'requisite' | 'wants')
  /** They are stopped when it starts, by its own file or by theirs. */
  | ('conflicts' | 'conflictedBy')
  /** They come first, or later. */
  | ('after' | 'before')
  /** They are stopped with it, or restarted. */
  | ('stopsWith' | 'restartsWith')
  /** They are stopped when it ends by itself, too. */
  | 'endsWith'
  /** They are not started when it was not. */
  | 'failsWith'
  /** It is not to run while one of them is at rest. */
  | 'boundTo'
  /** It is not to be at rest while one of them is active. */
  | 'upheldBy'
  /** They have a use for it. */
  | 'neededBy'
  /** They are not started when its start is over and it is not active. */
  | 'requisiteOf'
  /** Their files name it. */
  | 'namedBy'
  /** They are started when it has failed, or has ended well. */
  | ('onFailure' | 'onSuccess')

const PART: readonly Link[] = ['stopsWith', 'restartsWith']
const NEED: readonly Link[] = [...PART, 'failsWith', 'neededBy']

/** What each relation of a unit means for it, and for the other one. */
const MEANING: { readonly [Kind in Relation]: Readonly<Record<'own' | 'others', readonly Link[]>> } = {
  requires: { own: ['requires'], others: NEED },
  requisite: { own: ['requisite'], others: [...NEED, 'requisiteOf'] },
  bindsTo: { own: ['requires', 'boundTo'], others: [...NEED, 'endsWith'] },
  wants: { own: ['wants'], others: ['neededBy'] },
  upholds: { own: ['wants'], others: ['neededBy', 'upheldBy'] },
  partOf: { own: [], others: PART },
  propagatesStopTo: { own: ['stopsWith', 'endsWith'], others: [] },
  stopPropagatedFrom: { own: [], others: ['stopsWith', 'endsWith'] },
  conflicts: { own: ['conflicts'], others: ['conflictedBy'] },
  after: { own: ['after'], others: ['before'] },
  before: { own: ['before'], others: ['after'] },
  afterByDefault: { own: [], others: [] }, // it takes the other file too to tell
  onFailure: { own: ['onFailure'], others: [] },
  onSuccess: { own: ['onSuccess'], others: [] },
}

const NONE: readonly UnitName[] = []

export class Links {
  readonly #links = new Map<string, UnitName[]>()
  /** All units that have a link to another one. */
  readonly units = new Set<UnitName>()

  constructor(units: readonly Related[] = []) {
    for (const unit of units) {
      if (unit.relations) this.#add(unit.name, unit.relations)
      if (!unit.relations?.afterByDefault) continue
      this.#add(unit.name, { after: units.flatMap((other) => (comesAfter(unit, other) ? other.name : [])) })
    }
  }

  of(link: Link, unit: UnitName): readonly UnitName[] {
    return this.#links.get(`${link} ${unit}`) ?? NONE
  }

  #add(unit: UnitName, relations: Relations): void {
    for (const [kind, others] of Object.entries(relations)) {
      const meaning = MEANING[kind as Relation] // Object.entries forgets the keys' type
      for (const other of others) {
        for (const link of meaning.own) this.#link(link, unit, other)
        for (const link of meaning.others) this.#link(link, other, unit)
        this.#link('namedBy', other, unit)
      }
    }
  }

  #link(link: Link, from: UnitName, to: UnitName): void {
    this.units.add(from)
    const key = `${link} ${from}`
    const known = this.#links.get(key)
    if (!known) this.#links.set(key, [to])
    else if (!known.includes(to)) known.push(to)
  }
}
