// Runs a command of the user's that ends with 0 while all is well.

import { spawn } from 'node:child_process'
import { InvalidArgumentError } from 'commander'
import { TimeLimit } from '../worlds/docker/engine/time-limits.ts'

export interface Checked {
  /** `late`: it was stopped, whatever it would have said. */
  readonly ended: 'late' | { readonly code: number } | { readonly signal: string }
  /** The first lines that it printed on each stream, and the last of both. */
  readonly stdout: string
  readonly stderr: string
  readonly tail: string
}

const KEPT = 2_000
/** What it has started may keep its output open. */
const OUTPUT_WITHIN_MS = 100

export const hasPassed = ({ ended }: Checked): boolean =>
  typeof ended === 'object' && 'code' in ended && ended.code === 0

/**
 * Reads `--check`. One that is lost, as to a variable that is not set, would let everything pass.
 * @throws InvalidArgumentError
 */
export function oneCheck(command: string, before?: string): string {
  if (command.trim() === '') throw new InvalidArgumentError('--check is empty, and nothing would ever fail')
  if (before !== undefined) throw new InvalidArgumentError("there is one already, expected --check 'this && that'")
  return command
}

/** @param command for the system's shell */
export function runCheck(command: string, withinMs: number, signal: AbortSignal): Promise<Checked> {
  return new Promise((resolve) => {
    // a group of its own, so that Ctrl-C is not taken for a failure and nothing of it is left behind
    const detached = process.platform !== 'win32'
    const child = spawn(command, { shell: true, detached, windowsHide: true, stdio: ['ignore', 'pipe', 'pipe'] })
    const printed = { stdout: '', stderr: '', tail: '' }
    let isLate = false
    const kill = (): void => {
      try {
        if (child.pid !== undefined) process.kill(detached ? -child.pid : child.pid, 'SIGKILL')
      } catch {
        // it has ended
      }
    }
    let limit = new TimeLimit(withinMs, () => ((isLate = true), kill()))
    signal.addEventListener('abort', kill)
    const done = (ended: Checked['ended']): void => {
      limit.cancel()
      signal.removeEventListener('abort', kill)
      for (const stream of [child.stdout, child.stderr]) stream.destroy()
      resolve({ ended, ...printed })
    }
    for (const name of ['stdout', 'stderr'] as const) {
      child[name].setEncoding('utf8').on('data', (text: string) => {
        printed[name] = (printed[name] + text).slice(0, KEPT)
        printed.tail = (printed.tail + text).slice(-KEPT)
      })
    }
    child.once('error', ({ message }) => {
      printed.stderr = printed.tail = message
      done({ code: 127 }) // as shells say that nothing was started
    })
    child.once('exit', (code, killedBy) => {
      const ended = isLate ? 'late' : code === null ? { signal: String(killedBy) } : { code }
      limit.cancel()
      limit = new TimeLimit(OUTPUT_WITHIN_MS, () => done(ended))
      child.once('close', () => done(ended))
    })
    if (signal.aborted) kill()
  })
}
