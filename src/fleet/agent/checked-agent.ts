// What the package hands to an agent of one's own: the registry's protocols and the reading of unit files. When to load, start, stop
// and kill is the agent's to decide.

import type { Mailbox } from '../../runtime/mailbox.ts'
import type { Program } from '../../runtime/operation.ts'
import { checked, fields, FUNCTION, is, listOf, MAILBOX, NUMBER, optional, TEXT } from '../../runtime/shapes.ts'
import type { FleetParts } from '../daemon.ts'
import type { ManagedUnit } from '../manager/manager.ts'
import * as ties from '../placement/ties.ts'
import type { Unit, UnitName } from '../unit.ts'
import { serialiseUnitFile } from '../unit-file/serialise.ts'
import { conflictBetween } from '../x-fleet/conflicts.ts'
import { requirementsOf } from '../x-fleet/index.ts'
import * as claims from './claims.ts'
import { isUp } from './current.ts'
import { publishStates as publish } from './publisher.ts'
import { wantedBy as plainWantedBy } from './wanted.ts'

const FILE = fields({ name: TEXT, options: is('a list', Array.isArray) })
const UNIT = fields({ name: TEXT, requirements: fields({ conflicts: listOf(TEXT) }) })
const SNAPSHOT = fields({ revision: NUMBER })
const CLAIMANT = fields({ machine: TEXT, lease: TEXT })

export const wantedBy: typeof plainWantedBy = checked(plainWantedBy, {
  snapshot: optional(SNAPSHOT),
  machine: TEXT,
  lease: optional(TEXT),
})
export const claim: typeof claims.claim = checked(claims.claim, {
  claimant: CLAIMANT,
  wanted: fields({ unit: UNIT }),
  snapshot: SNAPSHOT,
})
export const unclaim: typeof claims.unclaim = checked(claims.unclaim, {
  claimant: CLAIMANT,
  unit: TEXT,
  hash: TEXT,
  held: optional(fields({ revision: NUMBER })),
})
export const hasItsPeers: typeof claims.hasItsPeers = checked(claims.hasItsPeers, {
  unit: UNIT,
  machine: TEXT,
  snapshot: SNAPSHOT,
})
export const startedBy: typeof ties.startedBy = checked(ties.startedBy, { first: FILE, here: FUNCTION })

/** The file, for `manager.load`. */
export const textOf = checked(
  function textOf({ options }: Unit): string {
    return serialiseUnitFile(options)
  },
  { unit: FILE },
)

/** What a file on the machine requires, also where the registry has forgotten it. */
export const unitOf = checked(
  function unitOf({ name, hash, options }: ManagedUnit): Unit {
    return { name, hash, options, requirements: requirementsOf(name, options) }
  },
  { here: FILE },
)

export const areInConflict = checked(
  function areInConflict(one: Unit, other: Unit): boolean {
    return one.name !== other.name && conflictBetween(one, other) !== undefined
  },
  { one: UNIT, other: UNIT },
)

/**
 * Keeps the registry and the history (`unit.state`) told of what the manager shows. It never returns.
 * @param wasStarted whether the agent has started the unit, and not stopped it since
 * @param changed the agent sends to it when that has changed
 */
export const publishStates = checked(
  function publishStates(
    parts: FleetParts,
    wasStarted: (unit: UnitName) => boolean,
    changed: Mailbox<'changed'>,
  ): Program<void> {
    return publish(
      parts,
      { asked: new Map(), publish: changed },
      { stateOf: (unit) => (wasStarted(unit.name) || isUp(unit) ? 'launched' : 'loaded') },
    )
  },
  { parts: fields({ config: fields({ machine: TEXT }) }), wasStarted: FUNCTION, changed: MAILBOX },
)
