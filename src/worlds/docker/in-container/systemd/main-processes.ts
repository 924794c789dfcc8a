// Records the start and the end of units' main processes, with the times that systemd reports.

import { constants } from 'node:os'
import type { MachineId, ServiceFact, UnitFact } from '../../../../history/event.ts'
import { ENDED_WELL } from '../../../../history/unit-ends.ts'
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
  /** systemd knows of no main process, and so tells of no end. */
  readonly standsIn?: true
}

/** How a process has ended, as waitid(2) tells. */
const EXITED = 1

/** systemd runs ExecStop=, or has sent the signal. It goes through both after an end that nobody asked for, too. */
const STOPS: ReadonlySet<unknown> = new Set(['stop', 'stop-sigterm'])

/** What a forking service goes through while its command is at work. */
const FORKS: ReadonlySet<unknown> = new Set(['start', 'start-post'])

/** While it is in one of these, something may be alive of what that command has left. */
const LASTS: ReadonlySet<unknown> = new Set([
  'running',
  'reload',
  'stop',
  'stop-watchdog',
  'stop-sigterm',
  'stop-sigkill',
])

export class MainProcesses {
  readonly #machine: MachineId
  readonly #boot: number
  readonly #say: Say
  readonly #last = new Map<UnitName, MainProcess>()
  /** When the start of a forking service began that has no main process yet, and has not failed; in microseconds. */
  readonly #forking = new Map<UnitName, number>()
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

  /**
   * @param hash of the file from which the unit runs
   * @param type its `Type=`
   */
  hear(unit: UnitName, hash: string, properties: Properties, type?: string): void {
    this.#hearOfProcess(unit, hash, properties)
    if (type === 'forking') this.#hearOfFork(unit, hash, properties)
    // Only the order tells a stop from an end: the state is noted when it is heard, which may be after the time of the end.
    const running = this.running(unit)
    if (running && STOPS.has(properties['SubState'])) this.#last.set(unit, { ...running, asked: true })
  }

  #hearOfProcess(unit: UnitName, hash: string, properties: Properties): void {
    const { ExecMainStartTimestamp: start, ExecMainExitTimestamp: exit } = properties
    if (typeof start !== 'number' || typeof exit !== 'number' || start === 0) return
    if (this.#last.get(unit)?.startedAt !== start) {
      // from one ExecStart= of a oneshot to the next systemd tells only the start, and goes on only where it takes the end for a good one
      this.#ended(unit, ENDED_WELL, start)
      this.#began(unit, hash, { startedAt: start })
    }
    if (exit < start) return
    this.#ended(unit, howEnded(Number(properties['ExecMainCode']), Number(properties['ExecMainStatus'])), exit)
  }

  /**
   * A command that forks may leave systemd no process to take for the main one: none at all, as `docker run -d`, or several. It stands
   * in for that then, or the unit would look as if it had never been started.
   */
  #hearOfFork(
    unit: UnitName,
    hash: string,
    { Result: result = 'success', SubState: sub, StateChangeTimestamp }: Properties,
  ): void {
    const [at, startedAt] = [Number(StateChangeTimestamp), this.#forking.get(unit)]
    if (result !== 'success' || sub === 'stop-sigterm') this.#forking.delete(unit)
    else if (sub === 'start' && startedAt === undefined) this.#forking.set(unit, at)
    if (sub === undefined || FORKS.has(sub)) return
    const hasForked = startedAt !== undefined && this.#forking.has(unit)
    if (hasForked) this.#began(unit, hash, { startedAt, standsIn: true })
    const lasts = hasForked ? sub === 'running' : LASTS.has(sub)
    if (this.running(unit)?.standsIn && !lasts) this.#ended(unit, ENDED_WELL, at)
  }

  #began(unit: UnitName, hash: string, process: Pick<MainProcess, 'startedAt' | 'standsIn'>): void {
    const id = `${this.#boot}.${++this.#seen}`
    this.#forking.delete(unit)
    this.#last.set(unit, { ...process, id, ended: false })
    this.#say({ kind: 'unit.up', machine: this.#machine, unit, process: id, hash }, process.startedAt / 1_000)
  }

  /** @param at in microseconds */
  #ended(unit: UnitName, how: string, at: number): void {
    const running = this.running(unit)
    if (running === undefined) return
    this.#last.set(unit, { ...running, ended: true })
    const { id, asked } = running
    this.#say(
      { kind: 'unit.down', machine: this.#machine, unit, process: id, how, ...(asked && { asked }) },
      at / 1_000,
    )
  }
}

function howEnded(code: number, status: number): string {
  if (code === EXITED) return `exited with ${status}`
  const name = Object.entries(constants.signals).find(([, number]) => number === status)?.[0]
  return `killed by ${name ?? `signal ${status}`}`
}
