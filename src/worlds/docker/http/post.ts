// One POST over real HTTP. Each has a new connection, since a reused one may lead to a server that was stopped.

import { ok, type Outcome, unknown } from '../../../runtime/operation.ts'
import { outcomeOf } from './wire.ts'
import { request } from './node-http.ts'

export interface PostRequest {
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  /** How long an answer is waited for, in milliseconds. */
  readonly withinMs: number
}

/** `ok`: there was an answer, whatever its status. */
export type PostOutcome = Outcome<{ readonly status: number; readonly body: string }>

export function post({ url, headers, body, withinMs }: PostRequest): Promise<PostOutcome> {
  const { promise, resolve } = Promise.withResolvers<PostOutcome>()
  const asked = request(url, { method: 'POST', agent: false, headers })
  const timer = setTimeout(() => {
    resolve(unknown('no answer in time'))
    asked.destroy()
  }, withinMs)
  asked.on('error', (error) => resolve(outcomeOf(error)))
  asked.on('response', (response) => {
    const chunks: Buffer[] = []
    response.on('data', (chunk: Buffer) => chunks.push(chunk))
    response.on('error', (error) => resolve(unknown(error.message)))
    response.on('end', () =>
      resolve(ok({ status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString('utf8') })),
    )
  })
  asked.end(body)
  return promise.finally(() => clearTimeout(timer))
}
