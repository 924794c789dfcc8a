// Which unit files lie on the machine, as far as an agent can tell.

import type { ManagedUnit } from '../manager/manager.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Unit } from '../unit.ts'
import { requirementsOf } from '../x-fleet/index.ts'
import type { AgentMemory } from './memory.ts'

/** Updates the memory: forgets files that are gone, and recognises by hash those that this agent did not load itself. */
export function noteFiles(memory: AgentMemory, units: readonly ManagedUnit[], snapshot: Snapshot | undefined): void {
  const here = new Map(units.map((unit) => [unit.name, unit.hash]))
  for (const name of [...memory.files.keys(), ...memory.unloading]) {
    if (here.has(name)) continue
    memory.files.delete(name)
    memory.unloading.delete(name)
    memory.asked.delete(name)
    memory.filesChanged = true
  }
  for (const [name, hash] of here) {
    const unit = snapshot?.jobs.get(name)?.unit
    if (unit?.hash === hash) memory.files.set(name, unit)
  }
}

/**
 * The hash of the unit that a file was written for. It is not always the file's own: one whose last value ends in a
 * backslash reads differently once it has been written, and would be replaced for ever.
 */
export const hashHere = ({ files }: AgentMemory, { name, hash }: ManagedUnit): string => files.get(name)?.hash ?? hash

/** The unit that a file is for. If an earlier agent loaded it, and its job is gone or not read yet, only the file itself tells. */
export const unitHere = ({ files }: AgentMemory, { name, hash, options }: ManagedUnit): Unit =>
  files.get(name) ?? { name, hash, options, requirements: requirementsOf(name, options) }

/** The unit's file lies on the machine, with this content, and stays there. */
export const isLoaded = (memory: AgentMemory, here: ManagedUnit | undefined, hash: string): boolean =>
  here !== undefined && hashHere(memory, here) === hash && !memory.unloading.has(here.name)
