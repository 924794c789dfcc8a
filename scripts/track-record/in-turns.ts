// Runs commands in short turns, each while the others stand still. A shared machine's speed drifts by more within a minute than most
// changes are worth; in turns all get the same share of its good and its bad moments.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout } from 'node:timers/promises'

/** Long against the filling of a cache, short against the drift. */
const TURN_MS = 250

/**
 * Until all have ended. Who has ended keeps its turn, so that each has the same share of any time on the clock.
 * @throws where one ends with another code than 0
 */
export async function runInTurns(commands: readonly (readonly string[])[]): Promise<void> {
  const children = commands.map(([file = '', ...args]) => spawn(file, args, { stdio: ['ignore', 'ignore', 'inherit'] }))
  const ends = Promise.all(children.map((child) => once(child, 'exit')))
  let isOver = false
  const end = (): boolean => (isOver = true)
  ends.then(end, end)
  try {
    for (let turn = 0; ; turn = (turn + 1) % children.length) {
      for (const child of children) if (child !== children[turn]) child.kill('SIGSTOP')
      children[turn]?.kill('SIGCONT')
      await setTimeout(TURN_MS)
      if (isOver) break
    }
    await ends
  } finally {
    for (const child of children) child.kill('SIGKILL') // the one signal that reaches a process which stands still
  }
  const failed = children.find(({ exitCode }) => exitCode !== 0)
  if (failed) throw new Error(`${failed.spawnargs.join(' ')} ended with ${failed.exitCode ?? failed.signalCode}`)
}
