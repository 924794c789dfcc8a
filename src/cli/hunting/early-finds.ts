// A hunt shrinks and writes its finds at its end, which may be a night away. So a long one tells each at once, and keeps it as it
// was drawn: somebody can begin with it, and a hunt that is killed has not lost it.

import { join } from 'node:path'
import type { RunResult } from '../../reporting/result.ts'
import { clearFind } from '../claim.ts'
import { writeFind } from '../hunt-directory.ts'
import { notice } from '../notice.ts'
import { replayIn } from '../results.ts'
import { EARLY, FINDS } from '../run-files.ts'
import { MOST_SHRUNK } from './catch.ts'
import type { Found, HuntJob } from './thread.ts'

const SHORT_MS = 60_000

/** Whether it may go on for long after a find. */
export const isLong = ({ maxMs, quiet }: HuntJob): boolean => quiet !== undefined && maxMs > SHORT_MS

export class EarlyFinds {
  readonly #folder: string
  /** By fingerprint. */
  readonly #paths = new Map<string, string>()
  #writing = Promise.resolve()

  /** @param directory of the hunt */
  constructor(directory: string) {
    this.#folder = join(directory, FINDS)
  }

  /** Keeps the first of each bug. */
  add({ run, invariant, fingerprint }: Found, result: () => RunResult): void {
    if (this.#paths.has(fingerprint) || this.#paths.size >= MOST_SHRUNK) return
    const path = join(this.#folder, `${EARLY}${run}`)
    this.#paths.set(fingerprint, path)
    this.#writing = this.#writing.then(() => this.#write(path, result(), `${invariant} broke in run ${run}`))
    this.#writing.catch(() => {}) // whoever waits for it is told
  }

  /** Resolves when all that were added are written and told. */
  get written(): Promise<void> {
    return this.#writing
  }

  /** For when the small ones are written. */
  clear(): void {
    for (const path of this.#paths.values()) clearFind(path)
  }

  async #write(path: string, result: RunResult, what: string): Promise<void> {
    const [why] = (await writeFind(path, result)).values()
    const where =
      why === undefined ? `until the hunt ends: ${replayIn(path, result)}` : `it cannot be kept yet (${why})`
    notice('so far', `${what}; ${where}`)
  }
}
