// Leaving on purpose, before a reboot or a shutdown: every unit is stopped, and others may run it as soon as it has
// stopped, not only when this machine's lease has run out. The agent must not run any more.

import { notes } from '../../runtime/notes.ts'
import { firstOf, now, type Program, receive, sleep } from '../../runtime/operation.ts'
import type { FleetParts } from '../daemon.ts'
import type { ManagedUnit, UnitManager } from '../manager/manager.ts'
import { claimsOf } from '../placement/claims-of.ts'
import { tiesOf } from '../placement/ties.ts'
import type { UnitName } from '../unit.ts'
import { SESSION_ENDED, unclaim, unclaimAfterLeaving } from './claims.ts'
import { calledAtLast, isAtRest, mayRun } from './current.ts'
import { keepFence } from './fence.ts'
import { noteFiles } from './files.ts'
import { type AgentMemory, freshMemory } from './memory.ts'

/**
 * Stops all units; those that have not stopped after `drainMs` are killed. Then it ends the session, which also deletes the
 * machine's unit states. If a process is still alive, the session stays: no other machine may run its unit before this one
 * is off.
 */
export function* drain(parts: FleetParts): Program<void> {
  const { manager, session, config, cache } = parts
  const memory = freshMemory()
  noteFiles(memory, manager.units(), cache.snapshot)
  // the fence still applies: the session may be lost while units stop
  yield* firstOf({ stopped: stopAll(parts, memory), fence: keepFence(parts, memory) })
  if (manager.units().some(mayRun)) {
    yield* manager.allow(new Set(manager.units().map(({ name }) => name)), () => -Infinity)
    yield* untilAllStopped(parts, config.tuning.fenceMs, () => giveBackStopped(parts, memory))
  }
  if (manager.units().some(mayRun)) return
  yield* session.leave()
  // left are the claims of a session that had run out, and one that was on its way when the agent ended; no other can follow
  const claims = cache.snapshot ? claimsOf(cache.snapshot, config.machine) : []
  const late = claims.filter((name) => !memory.busy.has(name))
  if (late.length > 0) yield* unclaimAfterLeaving(config.machine, late)
}

function* stopAll(parts: FleetParts, memory: AgentMemory): Program<void> {
  const { manager, config } = parts
  for (const unit of manager.units()) if (!isDone(manager, unit)) yield* manager.stop(unit.name)
  yield* untilAllStopped(parts, config.tuning.drainMs, () => giveBackStopped(parts, memory))
}

/** A unit whose start waits for others looks at rest, and would run later. */
const isDone = (manager: UnitManager, unit: ManagedUnit): boolean =>
  isAtRest(unit) && manager.isStarting?.(unit.name) !== true

/** @param each runs at the beginning, and whenever a unit has changed */
function* untilAllStopped({ manager }: FleetParts, withinMs: number, each?: () => Program<void>): Program<void> {
  const changes = manager.subscribe()
  const deadline = (yield* now()) + withinMs
  for (;;) {
    const isLast = manager.units().every((unit) => isDone(manager, unit)) // before `each`, which takes its time: more may stop meanwhile
    if (each) yield* each()
    const left = deadline - (yield* now())
    if (left <= 0 || isLast) return
    yield* receive(changes, left)
  }
}

/** Deletes the claims of stopped units, trying once. A claim that is left waits for this machine's return, or the engine. */
function* giveBackStopped({ manager, cache, session, config }: FleetParts, { busy }: AgentMemory): Program<void> {
  const { lease } = session
  if (lease === undefined) return
  const { machine } = config
  for (const name of cache.snapshot ? claimsOf(cache.snapshot, machine) : []) {
    if (busy.has(name) || !(yield* hasStoppedForGood(manager, name))) continue
    const here = lookAt(manager.units()).units.get(name)
    busy.add(name) // once
    const hash = here?.hash ?? cache.snapshot?.jobs.get(name)?.unit?.hash ?? ''
    const given = yield* unclaim({ machine, lease }, name, hash, undefined)
    if (given.kind === 'fail' && given.reason === SESSION_ENDED) {
      busy.delete(name) // it goes with the others, once the machine has left
      return
    }
  }
}

/** What a failure starts shows a moment after the failure itself. So a unit that another one names is looked at twice. */
function* hasStoppedForGood(manager: UnitManager, name: UnitName): Program<boolean> {
  const isOver = (): boolean => {
    const { units, awaited } = lookAt(manager.units())
    const here = units.get(name)
    return here === undefined || (isDone(manager, here) && !awaited.has(name))
  }
  if (!isOver()) return false
  if (!lookAt(manager.units()).named.has(name)) return true
  yield* sleep(1)
  return isOver()
}

interface Look {
  readonly units: ReadonlyMap<UnitName, ManagedUnit>
  /** Those that may yet be started because of others, and those that any other names so. */
  readonly awaited: ReadonlySet<UnitName>
  readonly named: ReadonlySet<UnitName>
}

/** The manager shows the same list until something changes, and it is asked about each claim. */
const looks = notes<readonly ManagedUnit[], Look>()

function lookAt(shown: readonly ManagedUnit[]): Look {
  const known = looks.get(shown)
  if (known !== undefined) return known
  const units = new Map(shown.map((unit) => [unit.name, unit]))
  const look = {
    units,
    awaited: calledAtLast(units, () => true),
    named: new Set(shown.flatMap((unit) => tiesOf(unit).starts)),
  }
  looks.set(shown, look)
  return look
}
