// Faults of a whole container: it is killed, stopped as a deployment does, or stands still. At the end it runs again as it was,
// unless it has ended while it stood still: that was not our doing, and may be what somebody wants.

import { CannotDo, type ContainerFault, type InForce, type Target } from '../../../containers/contract.ts'
import { owe, runAgain } from '../cleanup/owed.ts'
import { oneLine, statusOf } from '../engine/errors.ts'
import { DockerUnavailable } from '../engine/unavailable.ts'
import type { Making } from './hands-helper.ts'
import type { Links } from './hands-links.ts'
import { hasEndedSince, type Inspected, JustEnded, look, lookAtRunning, refuseToStop, runs } from './hands-target.ts'

export type PowerFault = Extract<ContainerFault, { readonly do: 'kill' | 'restart' | 'hang' }>

export class Power {
  readonly #making: Making
  readonly #links: Links
  /** What each is going through: a container that is down cannot hang as well. */
  readonly #busy = new Map<string, PowerFault['do']>()

  constructor(making: Making, links: Links) {
    this.#making = making
    this.#links = links
  }

  async begin(fault: PowerFault, target: Target): Promise<InForce> {
    const { docker } = this.#making
    const { service, id } = target
    const busy = this.#busy.get(id)
    if (busy !== undefined) throw new CannotDo(`${service} has another fault (${busy}) that is not over`)
    this.#busy.set(id, fault.do)
    let paid: (() => Promise<void>) | undefined
    const end = async (): Promise<void> => {
      await (fault.do === 'hang' ? this.#goOn(target) : this.#runAgain(target))
      await paid?.()
      this.#busy.delete(id)
    }
    try {
      const found = await lookAtRunning(docker, target)
      if (found.State.Paused) throw new CannotDo(`${service} is paused already`)
      if (fault.do !== 'hang') await refuseToStop(docker, target, found)
      const ending = fault.do === 'hang' ? undefined : found.State.StartedAt
      paid = await owe(docker, { ...this.#making, id, ending })
      const witness = await this.#act(fault.do, target, found)
      return { witness, ...this.#mending(fault.do, target, found, end) }
    } catch (error) {
      if (paid && !(error instanceof JustEnded)) await end()
      else {
        // nothing was done to it: one that has ended by itself is not ours to start
        this.#busy.delete(id)
        await paid?.()
      }
      throw error
    }
  }

  async #act(what: PowerFault['do'], target: Target, found: Inspected): Promise<string> {
    const { docker } = this.#making
    const { service, id } = target
    const container = docker.getContainer(id)
    const failed = async (error: unknown): Promise<never> => {
      throw didNothing(what, error) && (await hasEndedSince(docker, found)) ? new JustEnded(target) : error
    }
    if (what === 'hang') {
      await container.pause().catch(failed)
      if ((await look(docker, target))?.State.Paused === true) return `all processes of ${service} stand still`
      throw (await hasEndedSince(docker, found))
        ? new JustEnded(target)
        : new Error(`${service} was paused, and goes on`)
    }
    const ended = container.wait()
    ended.catch(() => {}) // the signal may fail first, and says more
    if (what === 'kill') await container.kill({ signal: 'SIGKILL' }).catch(failed)
    else {
      await container.stop().catch(async (error: unknown) => {
        // its own patience may be longer than that for calls of the engine
        if (!(error instanceof DockerUnavailable && error.code === 'silent')) await failed(error)
      })
    }
    await ended
    const state = (await look(docker, target))?.State
    if (state?.Running === true)
      throw new CannotDo(`${service} was stopped, and something else started it again at once`)
    return `${service} has ended, with exit status ${state?.ExitCode ?? 'unknown'}`
  }

  /** @param found the container before the fault */
  #mending(
    what: PowerFault['do'],
    target: Target,
    found: Inspected,
    end: () => Promise<void>,
  ): Omit<InForce, 'witness'> {
    const { docker } = this.#making
    const { service } = target
    /** Kept from the first try, since a second one would take our own start for somebody else's. */
    let before: { readonly cutShortBy: string | undefined } | undefined
    const harm = async (): Promise<string | undefined> => {
      const now = await look(docker, target)
      if (!now) return goneWords(service)
      if (runs(now)) return undefined
      const ended = `has ended with exit status ${now.State.ExitCode}`
      if (what !== 'hang') return `${service} was started, and ${ended}`
      return before?.cutShortBy === undefined
        ? `${service} went on, and ${ended}`
        : whatCutShort(what, service, found, now)
    }
    const mend = async (): Promise<string> => {
      try {
        before ??= { cutShortBy: whatCutShort(what, service, found, await look(docker, target)) }
        await end()
      } catch (cause) {
        throw new Error(`${service} does not run again: ${oneLine(cause)}`, { cause })
      }
      return before.cutShortBy ?? (await harm()) ?? `${service} ${what === 'hang' ? 'goes on' : 'runs again'}`
    }
    return { mend, harm, wasCutShort: () => before?.cutShortBy !== undefined }
  }

  async #goOn(target: Target): Promise<void> {
    const { docker } = this.#making
    if ((await look(docker, target))?.State.Paused === true) await docker.getContainer(target.id).unpause()
  }

  /** One that is cut, or that another one is cut from, does nothing before that is so again. */
  async #runAgain(target: Target): Promise<void> {
    const container = this.#making.docker.getContainer(target.id)
    const state = (await look(this.#making.docker, target))?.State
    if (!state) return
    await runAgain(container)
    if (state.Running || !this.#links.concern(target.id)) return
    await container.pause().catch(() => {}) // it may have ended
    await this.#links.renew(target.id)
    await runAgain(container)
  }
}

const goneWords = (service: string): string => `${service} is gone: somebody has removed its container`

/** @returns undefined: the fault is still in force */
function whatCutShort(
  what: PowerFault['do'],
  service: string,
  found: Inspected,
  now: Inspected | undefined,
): string | undefined {
  const isAnew = now !== undefined && now.State.StartedAt !== found.State.StartedAt
  if (what !== 'hang') return isAnew ? `something else has started ${service} before its time` : undefined
  if (!now) return goneWords(service)
  if (!runs(now)) return `${service} has ended during its hang, with exit status ${now.State.ExitCode}`
  if (isAnew) return `${service} has ended during its hang, and something else has started it again`
  return now.State.Paused ? undefined : `something else has let ${service} go on before its time`
}

/** Whether the engine has left the container alone. A signal that fails in the engine itself may have ended it all the same. */
function didNothing(what: PowerFault['do'], error: unknown): boolean {
  const status = statusOf(error)
  return status !== undefined && (what === 'hang' || status < 500)
}
