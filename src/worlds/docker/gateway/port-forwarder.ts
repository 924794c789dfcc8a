// Forwards ports of 127.0.0.1 to ports of machines, through the run's gateway. A connection to a port on which the machine does
// not listen at that moment is reset.

import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import type { MachineId } from '../../../history/event.ts'
import { pipeSockets } from './pipe-sockets.ts'
import { request } from '../http/node-http.ts'

export class PortForwarder implements AsyncDisposable {
  readonly #gateway: URL
  readonly #listeners = new Map<string, Promise<Server>>()
  readonly #sockets = new Set<Socket>()

  /** @param gateway where the run's gateway is published: see `Addresses` */
  constructor(gateway: string) {
    this.#gateway = new URL(gateway)
  }

  /** Where a port of a machine is reached; the same address for as long as the run lasts. */
  async url(machine: MachineId, port: number): Promise<string> {
    const name = `${machine}:${port}`
    const listener = this.#listeners.getOrInsertComputed(name, () => this.#open(name))
    return `http://127.0.0.1:${((await listener).address() as AddressInfo).port}`
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const listener of this.#listeners.values()) (await listener).close()
    for (const socket of this.#sockets) socket.destroy()
  }

  #open(name: string): Promise<Server> {
    const listener = createServer({ allowHalfOpen: true, noDelay: true }, (near) => this.#forward(near, name))
    return new Promise((resolve, reject) => {
      listener.once('error', reject).listen(0, '127.0.0.1', () => resolve(listener))
    })
  }

  #forward(near: Socket, name: string): void {
    this.#sockets.add(near)
    near.once('close', () => this.#sockets.delete(near))
    near.on('error', () => near.destroy())
    const { hostname: host, port } = this.#gateway
    const asked = request({ method: 'CONNECT', host, port, path: name, agent: false })
    near.once('close', () => asked.destroy()) // the client has disconnected
    asked.on('error', () => near.resetAndDestroy())
    asked.on('connect', ({ statusCode }, far, head) => {
      if (statusCode === 200) pipeSockets(near, far as Socket, head)
      else near.resetAndDestroy()
    })
    asked.end()
  }
}
