// What the world is told of units' main processes, and of what the simulation has to take for granted to run them.

import type { Answering, Command, Exit, ProcessId } from '../../fleet/manager/processes.ts'
import type { UnitName } from '../../fleet/unit.ts'
import type { ContainerObserver } from './engine/engine.ts'

export interface ProcessObserver extends ContainerObserver {
  up(process: ProcessId, command: Command): void
  /** @param asked its manager had sent it the signal of a stop */
  down(process: ProcessId, command: Command, exit: Exit, asked: boolean): void
  /** Whether it answers has changed, while it runs. */
  answers?(process: ProcessId, command: Command, how: Answering): void
  /** Nothing is known of a program or an image of the unit: it is taken for an app that runs. */
  assumed?(unit: UnitName, program: string): void
  /** The same of a oneshot's command: it is taken to end well at once. */
  takenForJob?(unit: UnitName, program: string): void
  /** A command before or after its start would have failed, by a guess: it is taken to end well. */
  letPass?(unit: UnitName, command: string): void
  /** Nothing shows that this `ExecStop=` reaches the main process: it is taken to. */
  takenToStop?(unit: UnitName, command: string): void
  /** A simulated machine has no users or groups: it is taken to have this one. */
  hasAccount?(unit: UnitName, account: string): void
}
