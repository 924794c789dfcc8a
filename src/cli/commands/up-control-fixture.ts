// The control server of `seatrial up` before machines that only say what they were asked.

import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type Order, Orders } from '../../harness/orders.ts'
import { TOPOLOGIES } from '../../machine/topologies.ts'
import type { Topology } from '../../machine/topology.ts'
import type { Step } from '../../schedule/schedule.ts'
import { ControlServer } from './up-control-server.ts'
import { UpPorts } from './up-ports.ts'

/** A machine's server, and the paths that it was asked for. */
export async function serving(answer: (...request: Parameters<RequestListener>) => unknown) {
  const heard: (string | undefined)[] = []
  const server = createServer((asked, reply) => {
    heard.push(asked.url)
    answer(asked, reply)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { url, asked: heard, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() }
}

/** One that answers with its name and the request, or closes the connection. */
export const machine = (name: string, answers: boolean, status = 203) =>
  serving((asked, reply) =>
    answers ? reply.writeHead(status, { 'x-machine': name }).end(`${asked.method} ${asked.url}`) : reply.destroy(),
  )

export async function opened(
  machines: readonly { readonly url: string }[],
  updates?: { readonly url: string },
  topology = TOPOLOGIES.tripledouble as Topology,
) {
  const orders = new Orders()
  const addresses = {
    machines: machines.map(({ url }, n) => ({ id: `m${n}`, fleet: url, app: url })),
    ...(updates && { updates: updates.url }),
  }
  const listen = { host: '127.0.0.1', port: 0 }
  const minded: string[] = []
  const mind = (line: string): void => void minded.push(line)
  const server = await ControlServer.open({ listen, topology, orders, mind, ports: new UpPorts(() => addresses) })
  return { server, orders, minded, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() }
}

/** Takes orders as the conductor does, and has the forwarded requests among them sent. */
export function conduct(orders: Orders, played: (step: Step, answered: unknown) => void): void {
  const answer = (raw: unknown): void => {
    const { step, forwarded } = raw as Order // it is asked for the next one
    orders.port(forwarded, { open: true, answer: (answered) => played(step, answered) })
    conduct(orders, played)
  }
  orders.port('next', { open: true, answer })
}

export const order = (server: ControlServer, body: string, type = 'application/json') =>
  fetch(`${server.url}/steps`, { method: 'POST', headers: { 'content-type': type }, body })
