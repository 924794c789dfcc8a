// Notices a machine that asks the same of the store or of a server over and over. Reads and calls that fail leave no trace in a
// history, so a loop without a pause would be seen by nobody but the store's operator. Both worlds put this before a machine's ports.

import type { MachineFact, MachineId } from '../history/event.ts'
import type { Host, Port } from '../runtime/host.ts'
import { WIRE_PORT, type WireRequest } from '../runtime/wire.ts'
import { STORE_PORT, type StoreEnvelope } from '../store/contract.ts'
import { UPDATES_PORT } from '../updates/engine/ports.ts'
import { ASKED } from './asked.ts'
import { FLEETLOCK_PORT } from './fleetlock.ts'

/** Calls are looked at so many at a time: nearly always it is enough to see that they took long. */
const BATCH = 128

/** A loop of up to three calls shows. */
const LEAST_TIMES = Math.floor(BATCH / 3)

/** Thirty times a second. */
const OFTEN_MS = 33

interface Witness {
  readonly now: () => number
  readonly record: (fact: MachineFact) => void
}

/** The ports of a machine, which tell when they are asked the same very often. */
export function countingPorts(machine: MachineId, ports: Host['ports'], witness: Witness): Host['ports'] {
  const calls = new RecentCalls(machine, witness)
  const counting = { ...ports }
  for (const name of [STORE_PORT, FLEETLOCK_PORT, UPDATES_PORT, WIRE_PORT]) {
    const port = ports[name]
    if (port) counting[name] = calls.before(name, port)
  }
  return counting
}

class RecentCalls {
  readonly #machine: MachineId
  readonly #witness: Witness
  readonly #ports: string[] = []
  readonly #requests: unknown[] = []
  #since = 0

  constructor(machine: MachineId, witness: Witness) {
    this.#machine = machine
    this.#witness = witness
  }

  before(name: string, port: Port): Port {
    return (raw, reply) => {
      // who answers somebody works for that one, however often it is asked
      if (name === WIRE_PORT && (raw as WireRequest).kind === 'respond') this.#forget()
      else this.#note(name, raw)
      port(raw, reply)
    }
  }

  #note(port: string, request: unknown): void {
    if (this.#ports.length === 0) this.#since = this.#witness.now()
    this.#ports.push(port)
    this.#requests.push(request)
    if (this.#ports.length < BATCH) return
    const withinMs = Math.round(this.#witness.now() - this.#since)
    if (withinMs < BATCH * OFTEN_MS) this.#tell(withinMs)
    this.#forget()
  }

  #tell(withinMs: number): void {
    const words = this.#ports.flatMap((port, index) => wordsOf(port, this.#requests[index]) ?? [])
    const [commonest] = [...Map.groupBy(words, (call) => call)].toSorted(([, a], [, b]) => b.length - a.length)
    if (commonest === undefined) return
    const [call, { length: times }] = commonest
    if (times < LEAST_TIMES || withinMs >= times * OFTEN_MS) return
    this.#witness.record({ kind: 'call.repeated', machine: this.#machine, call, times, withinMs })
  }

  #forget(): void {
    this.#ports.length = 0
    this.#requests.length = 0
  }
}

function wordsOf(port: string, raw: unknown): string | undefined {
  const request = port === STORE_PORT ? (raw as StoreEnvelope).request : undefined
  return request?.kind === 'watch' ? `watch of ${request.key}` : ASKED[port]?.(raw)?.words
}
