// Steps that somebody orders while a trial is under way, in place of those of a written schedule. What was played is kept as
// the schedule that it amounts to, so that a trial by hand can be judged, and run again.

import type { Answered } from '../actions/action.ts'
import { phaseAt } from '../history/phase-at.ts'
import type { Port, Reply } from '../runtime/host.ts'
import { Call } from '../runtime/operation.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import type { Recording } from '../worlds/world.ts'

/** The name of the port on which the conductor asks for the next order, and has requests forwarded. */
export const ORDERS_PORT = 'orders'

/** Forwards the request that a step stands for, in place of the step's action, and reports the answer once. */
export type ForwardedRequest = (answered: (how: Answered) => void) => void

export interface Order {
  readonly step: Step
  readonly forwarded?: ForwardedRequest | undefined
}

export class Orders {
  readonly #steps: Step[] = []
  readonly #waiting: Order[] = []
  #ordered = 0
  #asking: Reply | undefined
  #asked = false
  #closed = false

  /** What was ordered and begun, with the instants at which it was. It grows while the trial goes on. */
  get steps(): readonly Step[] {
    return this.#steps
  }

  /** The storm has begun, and is not over: an order is played at once. */
  get open(): boolean {
    return this.#asked && !this.#closed
  }

  /** @returns the number that the step will have in the history; undefined after `close`: it will not be played */
  add(step: Step, forwarded?: ForwardedRequest): number | undefined {
    if (this.#closed) return undefined
    this.#waiting.push({ step, forwarded })
    const number = ++this.#ordered
    this.#serve()
    return number
  }

  /** Nothing more is ordered: the trial heals, settles and ends. */
  close(): void {
    this.#closed = true
    this.#serve()
  }

  /**
   * The schedule that the trial amounted to. Its requests are made in turn, since people waited for each answer before they
   * went on. Its storm has all the time that the trial took, unless the end of the storm cut a fault short: then it ends as early.
   */
  asPlayed(schedule: Schedule, { events, endedAt }: Pick<Recording, 'events' | 'endedAt'>): Schedule {
    const { tuning } = schedule
    const lasted = (phaseAt(events, 'heal') ?? Infinity) - (phaseAt(events, 'storm') ?? 0)
    const isCutShort = this.#steps.some(
      (step) => 'at' in step.when && 'forMs' in step && step.when.at + (step.forMs ?? 0) > lasted,
    )
    // the last order may wait for its turn for as long as a call takes
    const stormMs = Math.ceil(isCutShort ? lasted + tuning.callTimeoutMs : Math.max(tuning.stormMs, endedAt))
    return { ...schedule, inTurn: true, tuning: { ...tuning, stormMs }, steps: [...this.#steps] }
  }

  /** For the conductor: the next order; undefined once there will be none. */
  readonly next = (): Call<Order | undefined> => new Call(ORDERS_PORT, 'next')

  /** For the conductor: has a request forwarded. */
  readonly run = (forwarded: ForwardedRequest): Call<Answered> => new Call(ORDERS_PORT, forwarded)

  /** For the conductor: the step is begun, at this time of the storm. */
  begun(step: Step, atMs: number): void {
    this.#steps.push({ ...step, when: { at: Math.round(atMs) } })
  }

  readonly port: Port = (raw, reply) => {
    const request = raw as 'next' | ForwardedRequest // the port is called through `next` and `run` alone
    if (request !== 'next') return request((how) => reply.answer(how))
    this.#asking = reply
    this.#asked = true
    this.#serve()
  }

  #serve(): void {
    const reply = this.#asking
    if (!reply) return
    const order = this.#waiting.shift()
    if (order === undefined && !this.#closed) return
    this.#asking = undefined
    reply.answer(order)
  }
}
