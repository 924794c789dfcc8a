// Units that systemd must not start. The agent gets ready for whatever may be started because of the units that are to run (called.ts,
// may-start.ts). But systemd goes by the files alone: also by those of a unit whose record cannot be read, or that was running before
// this agent knew anything. So the fence stays closed for a unit that another file names, or whose start is
// ordered, until it may run.

import type { FleetParts } from '../daemon.ts'
import type { UnitManager } from '../manager/manager.ts'
import { tiesOf } from '../placement/ties.ts'
import type { UnitName } from '../unit.ts'
import { isAtRest } from './current.ts'
import { unitHere } from './files.ts'
import { obstacleTo } from './may-start.ts'
import type { AgentMemory } from './memory.ts'

/** Only units at rest: what runs is for the agent to stop, in good order. */
export function barredUnits(manager: UnitManager, memory: AgentMemory): ReadonlySet<UnitName> {
  const units = manager.units()
  if (!units.some(isAtRest)) return new Set()
  const named = new Set(units.flatMap((here) => tiesOf(unitHere(memory, here)).starts))
  const isStarting = (name: UnitName): boolean => manager.isStarting?.(name) === true
  const barred = units.filter((here) => {
    // a start that waits for another unit may outlast the claim, and the file that asked for it
    if (!isAtRest(here) || !(named.has(here.name) || isStarting(here.name))) return false
    const unit = unitHere(memory, here)
    if (!unit.requirements.global && memory.claims.get(unit.name)?.hash !== unit.hash) return true
    return obstacleTo(unit, { units, isStarting }, memory) !== undefined
  })
  return new Set(barred.map(({ name }) => name))
}

/**
 * A new agent has no claims yet, though its machine has. Were it to bar their units, a timer that is due just then would lose its
 * start. So it leaves them the deadline that they have, which moves no more, until it knows better.
 */
export function noteInherited(
  { manager, cache, config }: FleetParts,
  memory: AgentMemory,
  barred: ReadonlySet<UnitName>,
): void {
  const { snapshot } = cache
  const context = { units: manager.units(), isStarting: (name: UnitName) => manager.isStarting?.(name) === true }
  for (const name of memory.inherited) {
    const here = barred.has(name) ? context.units.find((unit) => unit.name === name) : undefined
    const mayBeOurs = snapshot === undefined || snapshot.claims.get(name) === config.machine
    const stays =
      here && mayBeOurs && !memory.releasing.has(name) && !obstacleTo(unitHere(memory, here), context, memory)
    if (!stays) memory.inherited.delete(name)
  }
}

/** The manager forgets a deadline with the unit's file: it has to be told again for the next file of that name. */
export function forgetBar(memory: AgentMemory, name: UnitName): void {
  const others = memory.toldBarred.split(' ').filter((each) => each !== name)
  memory.toldBarred = others.join(' ')
  memory.inherited.delete(name)
}
