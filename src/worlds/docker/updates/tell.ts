// Runs the command that tells somebody else's update server what to offer.

import { spawn } from 'node:child_process'
import type { Duplex } from 'node:stream'
import type { Json } from '../../../runtime/wire.ts'
import { OutputTail } from '../containers/output-tail.ts'
import { TimeLimit } from '../engine/time-limits.ts'
import type { TheirUpdates } from './theirs.ts'

export interface Tell extends Pick<TheirUpdates, 'tell' | 'folder'> {
  /** The server, past every fault. */
  readonly url: string
  /** Aborts when the trial is over. */
  readonly over: AbortSignal
  readonly withinMs?: number
}

const WITHIN_MS = 30_000

/** What it has left in the background may print for so long after it has ended. */
const LINGERS_MS = 500

/**
 * Runs `$0` beside a guard, which kills their whole group when descriptor 3 is closed before a line came. The system closes that
 * too, however this process ends.
 */
const GUARDED = '(read -r _ <&3 || kill -s KILL 0) >/dev/null 2>&1 & exec /bin/sh -c "$0" 3<&-'

/** @returns why it failed, as it said itself; undefined: it did not */
export function tellServer(
  { tell, folder, url, over, withinMs = WITHIN_MS }: Tell,
  change: Json,
): Promise<string | undefined> {
  if (over.aborted) return Promise.resolve('the trial is over')
  const output = new OutputTail()
  const child = spawn('/bin/sh', ['-c', GUARDED, tell], {
    ...{ cwd: folder, env: { ...process.env, SERVER: url } },
    ...{ detached: true, stdio: ['pipe', 'pipe', 'pipe', 'pipe'] },
  })
  const guard = child.stdio[3] as Duplex // a pipe beyond the third goes both ways
  const kill = (): void => void guard.destroy()
  let isLate = false
  let limit = new TimeLimit(withinMs, () => {
    isLate = true
    kill()
  })
  over.addEventListener('abort', kill)
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (piece: Buffer) => output.add(piece))
  for (const stream of [child.stdin, guard]) stream.on('error', () => {}) // it may not want to know
  child.stdin.end(`${JSON.stringify(change)}\n`)
  child.once('exit', () => {
    guard.end('\n')
    limit.cancel()
    limit = new TimeLimit(LINGERS_MS, () => child.stdio.forEach((stream) => stream?.destroy()))
  })
  return new Promise<string | undefined>((resolve) => {
    child.once('error', (error) => resolve(`${tell}: ${error.message}`))
    child.once('close', (code, signal) => {
      if (code === 0) return resolve(undefined)
      const ended = code === null ? `was ended by ${signal}` : `ended with ${code}`
      const how = isLate ? `was killed after ${withinMs / 1_000} s, which is as long as a tell may take` : ended
      resolve([`'${tell}' ${how}`, output.text.trim()].filter((text) => text !== '').join(': '))
    })
  }).finally(() => {
    limit.cancel()
    over.removeEventListener('abort', kill)
  })
}
