// Writes events as JSON lines to the standard output. The writes are synchronous, so that an event is not lost when the process is
// killed right after it.

import { writeSync } from 'node:fs'
import type { Event, Fact } from '../../../history/event.ts'

const STDOUT = 1

export interface StdoutSource {
  /** @param at when it happened, in milliseconds since the run began; moved if it is before the previous event */
  readonly record: (fact: Fact, at?: number) => void
  /** How many events of the source were written. */
  readonly written: () => number
}

/** Numbers the facts of one source and writes them. `events`: how many the boot loader has written already. */
export function stdoutSource(name: string, epochMs: number, events = 0): StdoutSource {
  let seq = events
  let last = 0
  return {
    record(fact, at = Infinity) {
      seq++
      last = Math.max(last, Math.min(Math.round(at), Date.now() - epochMs))
      const event: Event = { id: `${name}/${seq}`, at: last, source: name, seq, ...fact }
      writeLine(JSON.stringify(event))
    },
    written: () => seq,
  }
}

export function writeLine(line: string): void {
  const bytes = Buffer.from(`${line}\n`)
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(STDOUT, bytes, written)
    } catch (error) {
      // The pipe is full, and someone made it non-blocking (a platform that uses the console does): try again.
      if (!(error instanceof Error && 'code' in error && error.code === 'EAGAIN')) throw error
    }
  }
}
