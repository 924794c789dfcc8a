// Does one fault after the other, and mends each. It stops at the first that cannot be mended.

import { CannotDo, type InForce } from '../contract.ts'
import type { Around } from './conduct.ts'
import type { Step } from './plan.ts'

/** A program that cannot start again has ended by then. */
const STARTS_MS = 500

/** One that fails only after a while has so long to do so, also where it is started again at the very end. */
const STAYS_MS = 5_000

export class Storm {
  /** Those that were in force, and those of them that something else has ended. */
  faults = 0
  cutShort = 0
  /** Something could not be mended. */
  stuck = false
  readonly errors: unknown[] = []
  /** Nothing begins from then on, and all is mended. */
  readonly until: AbortSignal
  readonly #stop: AbortController
  readonly #around: Around
  #endsAt: number

  constructor(around: Around, stop: AbortController) {
    this.#around = around
    this.#stop = stop
    this.#endsAt = around.totalMs
    this.until = AbortSignal.any([around.signal, stop.signal])
  }

  async play(plan: readonly Step[]): Promise<void> {
    const { clock, tell, atMost } = this.#around
    const playing = new Map<string, Promise<void>>()
    for (const step of plan) {
      const { service, forMs } = step.fault
      await clock.sleep(step.atMs - clock.now(), this.until)
      // one may take longer than planned, as a container does that is slow to stop
      while (playing.size >= atMost || playing.has(service)) await Promise.race(playing.values())
      if (this.until.aborted) break
      if (clock.now() - step.atMs <= forMs) {
        const played = this.#play(step).finally(() => playing.delete(service))
        playing.set(service, played)
      } else tell({ kind: 'refused', step, says: 'what was done before took longer than planned' })
    }
    await Promise.all(playing.values())
    // what a fault has done may show only later
    if (this.faults > 0) await clock.sleep(this.#endsAt - clock.now(), this.until)
  }

  async #play(step: Step): Promise<void> {
    const { clock, tell } = this.#around
    const inForce = await this.#begin(step)
    if (!inForce) return
    await clock.sleep(step.fault.forMs, this.until)
    try {
      const says = await inForce.mend()
      const isCutShort = inForce.wasCutShort?.() === true
      if (isCutShort) this.cutShort++
      const isStarted = step.fault.do === 'kill' || step.fault.do === 'restart'
      if (isStarted) this.#endsAt = Math.max(this.#endsAt, clock.now() + STAYS_MS)
      if (inForce.harm) await clock.sleep(STARTS_MS, this.until)
      const harm = await inForce.harm?.()
      if (harm !== undefined) throw new Error(harm)
      tell({ kind: isCutShort ? 'cut-short' : 'ended', step, says })
    } catch (error) {
      this.stuck = true
      this.#stop.abort()
      tell({ kind: 'stuck', step, says: error instanceof Error ? error.message : String(error) })
    }
  }

  async #begin(step: Step): Promise<InForce | undefined> {
    const { hands, tell } = this.#around
    tell({ kind: 'begins', step })
    try {
      const inForce = await hands.begin(step.fault)
      this.faults++
      tell({ kind: 'began', step, says: inForce.witness })
      return inForce
    } catch (error) {
      if (error instanceof CannotDo) tell({ kind: 'refused', step, says: error.message })
      else {
        this.errors.push(error)
        this.#stop.abort()
      }
      return undefined
    }
  }
}
