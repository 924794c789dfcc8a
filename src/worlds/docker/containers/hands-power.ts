// Faults of a whole container: it is killed, stopped as a deployment does, or stands still. At the end it runs again as it was.

import { CannotDo, type ContainerFault, type InForce, type Target } from '../../../containers/contract.ts'
import { owe, runAgain } from '../cleanup/owed.ts'
import { oneLine } from '../engine/errors.ts'
import { DockerUnavailable } from '../engine/unavailable.ts'
import type { Making } from './hands-helper.ts'
import type { Links } from './hands-links.ts'
import { look, lookAtRunning, refuseToStop } from './hands-target.ts'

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
      await this.#runAgain(target)
      await paid?.()
      this.#busy.delete(id)
    }
    try {
      const found = await lookAtRunning(docker, target)
      if (found.State.Paused) throw new CannotDo(`${service} is paused already`)
      if (fault.do !== 'hang') await refuseToStop(docker, target, found)
      const ending = fault.do === 'hang' ? undefined : found.State.StartedAt
      paid = await owe(docker, { ...this.#making, id, ending })
      const witness = await this.#act(fault.do, target)
      return { witness, mend: async () => this.#mend(fault.do, target, end), harm: async () => this.#harm(target) }
    } catch (error) {
      if (paid) await end()
      else this.#busy.delete(id)
      throw error
    }
  }

  async #act(what: PowerFault['do'], target: Target): Promise<string> {
    const { docker } = this.#making
    const { service, id } = target
    const container = docker.getContainer(id)
    if (what === 'hang') {
      await container.pause()
      if ((await look(docker, target))?.State.Paused !== true) throw new Error(`${service} was paused, and goes on`)
      return `all processes of ${service} stand still`
    }
    const ended = container.wait()
    ended.catch(() => {}) // the signal may fail first, and says more
    if (what === 'kill') await container.kill({ signal: 'SIGKILL' })
    else {
      await container.stop().catch((error: unknown) => {
        // its own patience may be longer than that for calls of the engine
        if (!(error instanceof DockerUnavailable && error.code === 'silent')) throw error
      })
    }
    await ended
    const state = (await look(docker, target))?.State
    if (state?.Running === true)
      throw new CannotDo(`${service} was stopped, and something else started it again at once`)
    return `${service} has ended, with exit status ${state?.ExitCode ?? 'unknown'}`
  }

  async #mend(what: PowerFault['do'], target: Target, end: () => Promise<void>): Promise<string> {
    const { service } = target
    try {
      await end()
    } catch (cause) {
      throw new Error(`${service} does not run again: ${oneLine(cause)}`, { cause })
    }
    return (await this.#harm(target)) ?? (what === 'hang' ? `${service} goes on` : `${service} runs again`)
  }

  async #harm(target: Target): Promise<string | undefined> {
    const { service } = target
    const state = (await look(this.#making.docker, target))?.State
    if (!state) return `${service} is gone: somebody has removed its container`
    return state.Running && !state.Restarting
      ? undefined
      : `${service} was started, and has ended with exit status ${state.ExitCode}`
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
