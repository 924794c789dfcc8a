// `timeout 30 …`: a program that is signalled when its time is over.
//
// Source: timeout(1).

import type { Exit } from '../../../fleet/manager/processes.ts'
import type { Clock } from '../power-timers.ts'
import { exited, type Running, type Watcher } from './running.ts'

export interface TimeLimit {
  readonly ms: number
  readonly signal: string
}

/** @param launch creates the program; undefined: there is no such one */
export function timed(
  { ms, signal }: TimeLimit,
  clock: Clock,
  watcher: Watcher,
  launch: (watcher: Watcher) => Running | undefined,
): Running | undefined {
  let late: Exit | undefined
  const program = launch({ ...watcher, ended: (exit) => watcher.ended(late ?? exit) })
  return (
    program && {
      signal: (name) => program.signal(name),
      begin() {
        clock.after(ms, () => {
          late = exited(signal === 'KILL' ? 137 : 124)
          program.signal(signal)
        })
        program.begin()
      },
    }
  )
}
