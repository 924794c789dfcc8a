// Passes a request on to somebody else's server, which listens in the same network namespace. The request goes as it came;
// what comes back is shown to a witness before whoever asked has it.

import type { IncomingMessage, ServerResponse } from 'node:http'
import { codeOf } from '../engine/errors.ts'
import { request } from '../http/node-http.ts'

export interface Answered {
  readonly status: number
  readonly body: Buffer
}

export interface Passed {
  readonly asking: IncomingMessage
  /** All that came with the request. */
  readonly body: Buffer
  readonly answer: ServerResponse
  /** The server's. */
  readonly port: number
  /**
   * Told of the answer before it goes on; undefined: none came, though the server may have been asked.
   * @returns what is answered in its place; undefined: just that
   */
  readonly heard: (said: Answered | undefined) => Buffer | undefined
}

export function passOn({ asking, body, answer, port, heard }: Passed): void {
  const { method = 'GET', url: path = '/', headers } = asking
  const passed = request({ host: '127.0.0.1', port, method, path, headers, agent: false })
  let isOver = false
  const broken = (error: unknown): void => {
    if (isOver) return
    isOver = true
    // where nobody listens nobody was asked
    if (codeOf(error) !== 'ECONNREFUSED') heard(undefined)
    answer.destroy()
  }
  passed.on('error', broken)
  passed.on('response', (response) => {
    wholeOf(response).then((said) => {
      if (isOver) return
      isOver = true
      const { statusCode: status = 502 } = response
      const instead = heard({ status, body: said })
      const { 'content-length': _, ...others } = response.headers
      answer.writeHead(status, instead ? others : response.headers).end(instead ?? said)
    }, broken)
  })
  answer.on('close', () => {
    if (!isOver) passed.destroy(new Error('the machine waits no longer'))
  })
  passed.end(body)
}

export async function wholeOf(message: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = []
  for await (const chunk of message) chunks.push(chunk as Buffer)
  return Buffer.concat(chunks)
}
