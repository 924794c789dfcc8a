// The gateway's container: starts it, and waits until it is ready or has ended.

import type Dockerode from 'dockerode'
import { oneLine } from '../engine/errors.ts'
import { ImagesNeedSocket } from '../engine/socket.ts'
import { onceItListens } from '../http/once-it-listens.ts'
import type { CredentialsByRegistry } from '../images/credentials.ts'
import { MachineContainer } from '../machines/container.ts'
import { GATEWAY_PORT } from '../in-container/config.ts'
import type { Plan } from '../provisioning/machine-options.ts'
import { startedAt } from '../provisioning/pods.ts'
import { giveCredentials } from './credentials.ts'
import { gatewayOptions, imagesVolume, type GatewayPlan } from './options.ts'

const READY_WITHIN_MS = 20_000
const LOG_LINES = 25

export class GatewayContainer {
  /** Where it is published on this host: see `PortForwarder`. */
  readonly url: string
  readonly #container: Dockerode.Container
  readonly #credentials: CredentialsByRegistry

  private constructor(container: Dockerode.Container, url: string, credentials: CredentialsByRegistry) {
    this.#container = container
    this.url = url
    this.#credentials = credentials
  }

  /** Starts the container; `ready` waits until it serves. */
  static async start(docker: Dockerode, plan: Plan, gateway: GatewayPlan): Promise<GatewayContainer> {
    await docker.createVolume(imagesVolume) // does nothing if it exists
    const container = await docker.createContainer(gatewayOptions(plan, gateway)).catch((error: unknown) => {
      const noSocket = /bind source path does not exist/.test(oneLine(error))
      throw noSocket ? new ImagesNeedSocket(gateway.engineSocket, error) : error
    })
    const url = (await startedAt(container, 'the gateway', plan))(GATEWAY_PORT)
    return new GatewayContainer(container, url, gateway.credentials ?? {})
  }

  /** Resolves once it serves, and knows what it needs for pulls. @throws the last failure when it does not in time */
  async ready(): Promise<void> {
    await this.#serves()
    if (Object.keys(this.#credentials).length > 0) await giveCredentials(this.url, this.#credentials)
  }

  async #serves(): Promise<void> {
    const ask = async (): Promise<string> => (await fetch(this.url, { headers: { connection: 'close' } })).text()
    await onceItListens(READY_WITHIN_MS, ask).catch(async (cause: unknown) => {
      throw new Error(await this.#lastWords(), { cause })
    })
  }

  /** Resolves when it has ended, with the last lines of its log. */
  async ended(): Promise<string> {
    await this.#container.wait()
    return this.#lastWords()
  }

  async #lastWords(): Promise<string> {
    return (await new MachineContainer(this.#container).tail(LOG_LINES)).join('\n')
  }
}
