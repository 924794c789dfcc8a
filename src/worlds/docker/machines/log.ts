// The output of a machine: events, as one JSON line each, and anything else that it prints. Events go into the history. The last
// lines of all are kept, to be shown when the machine fails.

import { StringDecoder } from 'node:string_decoder'
import type { Event, MachineId } from '../../../history/event.ts'
import { parseSighting, type Sighting } from '../in-container/sightings.ts'

const KEPT_LINES = 50
const KEPT_CHARACTERS = 400

export class MachineLog {
  readonly #machine: MachineId
  readonly #onEvent: (event: Event) => void
  readonly #onSighting: ((sighting: Sighting) => void) | undefined
  readonly #lines: string[] = []
  /** The last sequence number of each source, by which `firstMissing` finds events that were lost. */
  readonly #lastSeq = new Map<string, number>()

  constructor(machine: MachineId, onEvent: (event: Event) => void, onSighting?: (sighting: Sighting) => void) {
    this.#machine = machine
    this.#onEvent = onEvent
    this.#onSighting = onSighting
  }

  /** Returns listeners for the output of a new run of the machine's program. */
  open(): { readonly stdout: LineSplitter; readonly stderr: LineSplitter } {
    return {
      stdout: new LineSplitter((line) => this.#receive(line)),
      stderr: new LineSplitter((line) => this.#keep(line)),
    }
  }

  /** The last lines, the newest last. */
  tail(lines: number): readonly string[] {
    return this.#lines.slice(-lines)
  }

  /** The first event on these lines, up to an instant of the run, that has not arrived. */
  firstMissing(lines: readonly string[], until: number): Event | undefined {
    for (const line of lines) {
      const event = parseEvent(line, this.#machine)
      if (event && event.at <= until && event.seq > (this.#lastSeq.get(event.source) ?? 0)) return event
    }
    return undefined
  }

  #receive(line: string): void {
    const sighting = parseSighting(line)
    if (sighting) return this.#onSighting?.(sighting)
    this.#keep(line)
    const event = parseEvent(line, this.#machine)
    if (!event) return
    this.#lastSeq.set(event.source, event.seq)
    this.#onEvent(event)
  }

  #keep(line: string): void {
    this.#lines.push(line.slice(0, KEPT_CHARACTERS))
    if (this.#lines.length > KEPT_LINES) this.#lines.shift()
  }
}

/** Splits a stream of bytes into lines. A character may be split over two chunks. */
export class LineSplitter {
  readonly #onLine: (line: string) => void
  readonly #decoder = new StringDecoder('utf8')
  #rest = ''

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine
  }

  push(chunk: Buffer): void {
    const lines = (this.#rest + this.#decoder.write(chunk)).split('\n')
    this.#rest = lines.pop() as string // split gives one element at least
    for (const line of lines) this.#onLine(line)
  }

  /** The stream has ended: what is left is the last line. */
  end(): void {
    const rest = this.#rest + this.#decoder.end()
    this.#rest = ''
    if (rest !== '') this.#onLine(rest)
  }
}

/** The event on a line, when there is one that this machine may record. */
export function parseEvent(line: string, machine: MachineId): Event | undefined {
  if (!line.startsWith('{')) return undefined
  try {
    const parsed = JSON.parse(line) as Partial<Event>
    const { id, at, source, seq, kind } = parsed
    const stamped =
      typeof at === 'number' && typeof seq === 'number' && typeof kind === 'string' && id === `${source}/${seq}`
    return stamped && source?.startsWith(`${machine}.`) ? (parsed as Event) : undefined
  } catch {
    return undefined
  }
}
