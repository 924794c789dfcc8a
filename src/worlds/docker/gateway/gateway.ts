// An HTTP proxy from this host into the run's network. A client names a machine and its port (`CONNECT m0:80`, RFC 9110, 9.3.6),
// and is connected to whatever listens there. It connects to the run's own machines only.

import type { IncomingMessage, RequestListener, Server } from 'node:http'
import { connect, type Socket } from 'node:net'
import type { MachineId } from '../../../history/event.ts'
import { pipeSockets } from './pipe-sockets.ts'
import { createServer } from '../http/node-http.ts'

const onlyConnect: RequestListener = (_, response) => response.writeHead(405, { allow: 'CONNECT' }).end()

/** @param otherwise answers what is no CONNECT */
export function openGateway(machines: readonly MachineId[], otherwise = onlyConnect): Server {
  const server = createServer(otherwise)
  server.on('connect', ({ url = '' }: IncomingMessage, near: Socket, head: Buffer) => {
    near.on('error', () => near.destroy())
    const [, machine = '', port] = /^([^:]+):(\d{1,5})$/.exec(url) ?? []
    if (!machines.includes(machine) || !isPort(Number(port))) {
      return void near.end('HTTP/1.1 403 Not a machine of this run\r\n\r\n')
    }
    const far = connect({ host: machine, port: Number(port), noDelay: true, allowHalfOpen: true })
    near.once('close', () => far.destroy()) // the client has disconnected
    const refused = (): unknown => near.end('HTTP/1.1 502 Nothing answers there\r\n\r\n')
    far.once('error', refused)
    far.once('connect', () => {
      far.off('error', refused)
      near.write('HTTP/1.1 200 Connected\r\n\r\n')
      if (head.length > 0) near.unshift(head)
      pipeSockets(near, far, Buffer.alloc(0))
    })
  })
  return server
}

const isPort = (port: number): boolean => port >= 1 && port <= 65_535
