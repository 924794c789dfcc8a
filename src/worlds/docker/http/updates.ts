// The update server over real HTTP: Omaha at `POST /v1/update/`, and what operators do at `POST /admin/<what>` in JSON.
// Payloads are not served by the update service itself: its answers have their URLs. `serveOther` can serve them on the same port.

import type { IncomingMessage, ServerResponse } from 'node:http'
import { decodeRequest } from '../../../updates/omaha/decode.ts'
import { isOmahaContentType } from '../../../updates/omaha/content-type.ts'
import { encodeResponse } from '../../../updates/omaha/encode.ts'
import { OmahaInvalid } from '../../../updates/omaha/errors.ts'
import type { Request, Response } from '../../../updates/omaha/messages.ts'
import type { UpdateService } from '../../../updates/server/service.ts'
import type { Program } from '../../../runtime/operation.ts'
import { adminFields, JSON_TYPES } from './admin-fields.ts'
import { hasToken } from './bearer.ts'
import { type HttpOptions, type HttpReply, type HttpRequest, ProgramServer } from './program-server.ts'

export interface UpdatesHttpOptions extends HttpOptions {
  readonly service: UpdateService
  /** Whom this address is for; absent: both. */
  readonly only?: 'machines' | 'operators'
  /** What operators have to send; absent: nothing. */
  readonly adminToken?: string
  /** Handles requests for anything else, and returns whether it did. */
  readonly serveOther?: (request: IncomingMessage, response: ServerResponse) => boolean
}

/** The limit of an Omaha message, and more than any operator's request needs. */
const MOST_BODY_BYTES = 1024 * 1024

const OMAHA_PATH = /^\/v1\/update\/?$/
const ADMIN_PATH = /^\/admin\/([^/]+)$/

/** Resolves when it listens; rejects with Node's error when it cannot. */
export function openUpdates(options: UpdatesHttpOptions): Promise<ProgramServer> {
  const { service, serveOther, only, adminToken } = options
  return ProgramServer.open(options, {
    name: 'updates',
    operators: ADMIN_PATH,
    serveOther,
    mostBytes: MOST_BODY_BYTES,
    runsToEnd: true, // requests that arrive together are one group commit, which any of them may lead
    *answer(request: HttpRequest): Program<HttpReply> {
      const admin = only === 'machines' ? undefined : ADMIN_PATH.exec(request.path)?.[1]
      const isOmaha = only !== 'operators' && OMAHA_PATH.test(request.path)
      if (!isOmaha && admin === undefined) return told(404, 'there is nothing here')
      if (admin !== undefined && adminToken !== undefined && !hasToken(request.headers.authorization, adminToken)) {
        return {
          ...told(401, 'operators send Authorization: Bearer <token>'),
          headers: { 'www-authenticate': 'Bearer' },
        }
      }
      if (request.method !== 'POST') return { ...told(405, 'only POST is allowed'), headers: { allow: 'POST' } }
      if (request.body === undefined) return told(413, `the body has more than ${MOST_BODY_BYTES} bytes`)
      return admin === undefined
        ? yield* omaha(service, request.headers['content-type'] ?? '', request.body)
        : yield* administered(service, admin, request)
    },
    failed: told(500, 'internal error'),
  })
}

function* omaha(service: UpdateService, contentType: string, body: string): Program<HttpReply> {
  if (!isOmahaContentType(contentType)) return told(400, `the content type is not text/xml in UTF-8`)
  let request: Request
  try {
    request = decodeRequest(body)
  } catch (error) {
    if (error instanceof OmahaInvalid) return told(400, error.message)
    throw error
  }
  return written(yield* service.omaha(request))
}

/** What goes wrong here is the server's failure. Only too large an answer is no bug: a request may ask about any number of apps. */
function written(response: Response): HttpReply {
  try {
    return { status: 200, headers: { 'content-type': 'text/xml; charset=utf-8' }, body: encodeResponse(response) }
  } catch (error) {
    const isTooLarge = error instanceof OmahaInvalid && error.code === 'OMAHA_TOO_LARGE'
    if (isTooLarge) return told(500, `the answer is too large: ${error.message}`)
    throw error
  }
}

function* administered(service: UpdateService, what: string, request: HttpRequest): Program<HttpReply> {
  if (!JSON_TYPES.test(request.headers['content-type'] ?? ''))
    return told(415, 'the content type is not application/json')
  const fields = adminFields(request)
  if ('wrong' in fields) return told(400, fields.wrong)
  const { status, body: short, inFull: answer = short } = yield* service.admin(what, fields.asked)
  return { status, headers: { 'content-type': 'application/json' }, body: `${JSON.stringify(answer)}\n` }
}

const told = (status: number, why: string): HttpReply => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: `${why}\n`,
})
