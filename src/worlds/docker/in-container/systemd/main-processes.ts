// Records the start and the end of units' main processes, with the times that systemd reports.

import { constants } from 'node:os'
import type { MachineId, ServiceFact, UnitFact } from '../../../../history/event.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import type { Properties } from './client.ts'

/** @param at Unix time in milliseconds */
export type Say = (fact: UnitFact | ServiceFact, at: number) => void

export interface MainProcess {
  /** What the history calls it. */
  readonly id: string
  /** As systemd gives it, in microseconds since 1970: no two processes of a unit have the same. */
  readonly startedAt: number
  readonly ended: boolean
  /** systemd began to stop its unit while it ran. */
  readonly asked?: true
}

/** How a process has ended, as waitid(2) tells. */
const EXITED = 1

/** systemd runs ExecStop=, or has sent the signal. It goes through both after an end that nobody asked for, too. */
const STOPS: ReadonlySet<unknown> = new Set(['stop', 'stop-sigterm'])

export class MainProcesses {
  readonly #machine: MachineId
  readonly #boot: number
  readonly #say: Say
  readonly #last = new Map<UnitName, MainProcess>()
  #seen = 0

  constructor(machine: MachineId, boot: number, say: Say) {
    this.#machine = machine
    this.#boot = boot
    this.#say = say
  }

  /** The main process of a unit, while it is alive. */
  running(unit: UnitName): MainProcess | undefined {
    const last = this.#last.get(unit)
    return last?.ended === false ? last : undefined
  }

  /** @param hash of the file from which the unit runs */
  hear(unit: UnitName, hash: string, properties: Properties): void {
    this.#hearOfProcess(unit, hash, properties)
    // Only the order tells a stop from an end: the state is noted when it is heard, which may be after the time of the end.
    const running = this.running(unit)
    if (running && STOPS.has(properties['SubState'])) this.#last.set(unit, { ...running, asked: true })
  }

  #hearOfProcess(unit: UnitName, hash: string, properties: Properties): void {
    const { ExecMainStartTimestamp: start, ExecMainExitTimestamp: exit } = properties
    if (typeof start !== 'number' || typeof exit !== 'number' || start === 0) return
    const machine = this.#machine
    let process = this.#last.get(unit)
    if (process?.startedAt !== start) {
      // from one ExecStart= of a oneshot to the next systemd tells only the start, and goes on only where it takes the end for a good one
      if (process?.ended === false)
        this.#say({ kind: 'unit.down', machine, unit, process: process.id, how: 'exited with 0' }, start / 1_000)
      process = { id: `${this.#boot}.${++this.#seen}`, startedAt: start, ended: false }
      this.#last.set(unit, process)
      this.#say({ kind: 'unit.up', machine, unit, process: process.id, hash }, start / 1_000)
    }
    if (exit < start || process.ended) return
    this.#last.set(unit, { ...process, ended: true })
    const how = howEnded(Number(properties['ExecMainCode']), Number(properties['ExecMainStatus']))
    const { id, asked } = process
    this.#say({ kind: 'unit.down', machine, unit, process: id, how, ...(asked && { asked }) }, exit / 1_000)
  }
}

function howEnded(code: number, status: number): string {
  if (code === EXITED) return `exited with ${status}`
  const name = Object.entries(constants.signals).find(([, number]) => number === status)?.[0]
  return `killed by ${name ?? `signal ${status}`}`
}
