// A unit that is to run and runs already counts as started, whoever started it: the daemon before a crash, or systemd for another
// unit, also after the agent had stopped it. Else the agent would take it for never started once it ends, and a migration would run
// twice; and it would let it run on for that other unit when it is told to stop it.

import type { ManagedUnit, UnitManager } from '../manager/manager.ts'
import type { Desired } from '../placement/desired.ts'
import { isUp } from './current.ts'
import { isLoaded } from './files.ts'
import type { AgentMemory } from './memory.ts'

export function adopt(manager: UnitManager, memory: AgentMemory, desired: Desired): void {
  for (const unit of manager.units()) {
    const { name } = unit
    if (memory.asked.get(name) === 'start' || !isUp(unit) || !isEntitled(unit, memory, desired)) continue
    // a stop that waits for other units does not show yet, and has to be followed by a start
    if (manager.isStopping?.(name) !== true) memory.asked.set(name, 'start')
  }
}

/** It is to run here with this file, and the agent holds what it would need to start it. */
function isEntitled(here: ManagedUnit, memory: AgentMemory, { units }: Desired): boolean {
  const wanted = units.get(here.name)
  if (wanted?.targetState !== 'launched' || !isLoaded(memory, here, wanted.unit.hash)) return false
  return wanted.unit.requirements.global || (memory.claims.has(here.name) && !memory.fenced.has(here.name))
}
