// The port to an update server over real HTTP: machines send Omaha in XML, operators JSON.

import { OMAHA_URL } from '../../../machine/updates.ts'
import type { Port } from '../../../runtime/host.ts'
import { fail, ok, type Outcome, unknown } from '../../../runtime/operation.ts'
import type { Json } from '../../../runtime/wire.ts'
import type { OmahaAnswer, UpdatesRequest } from '../../../updates/engine/ports.ts'
import { OmahaInvalid } from '../../../updates/omaha/errors.ts'
import type { AdminAnswer } from '../../../updates/server/admin.ts'
import { oneLine } from '../engine/errors.ts'
import { bearer } from '../http/bearer.ts'
import { post, type PostOutcome } from '../http/post.ts'
import type { TheirCatalogue } from './their-catalogue.ts'

/**
 * @param base such as `http://updates:8080`
 * @param adminToken what the server wants of operators; absent: nothing
 */
export const updatesPort =
  (base: string, adminToken?: string): Port =>
  (raw, reply) => {
    const request = raw as UpdatesRequest // called through updates/engine/ports.ts alone
    void (request.kind === 'omaha' ? omaha(base, request) : admin(base, request, adminToken)).then((answer) =>
      reply.answer(answer),
    )
  }

/** Of somebody else's server: it is asked by machines as ours is, and operators are answered by `their`. */
export const theirUpdatesPort =
  (base: string, their: TheirCatalogue): Port =>
  (raw, reply) => {
    const request = raw as UpdatesRequest // as above
    if (request.kind === 'omaha') return updatesPort(base)(raw, reply)
    // `withinMs` is made for calls to the store; the command that tells the server has a limit of its own
    their.ask(request.what, request.body).then(
      (answer) => reply.answer(ok(answer)),
      (error: unknown) => reply.answer(unknown(oneLine(error))),
    )
  }

type Of<Kind extends UpdatesRequest['kind']> = Extract<UpdatesRequest, { readonly kind: Kind }>

/** Loaded on first use, to keep boots fast. */
const codec = () =>
  Promise.all([import('../../../updates/omaha/encode.ts'), import('../../../updates/omaha/decode.ts')])

async function omaha(base: string, { server, message, withinMs }: Of<'omaha'>): Promise<Outcome<OmahaAnswer>> {
  if (server !== OMAHA_URL) return fail('unreachable') // a trial sends no requests to servers outside of it
  const [{ encodeRequest }, { decodeResponse }] = await codec()
  const headers = { 'content-type': 'text/xml; charset=utf-8' }
  const posted = await post({ url: `${base}/v1/update/`, headers, body: encodeRequest(message), withinMs })
  if (posted.kind !== 'ok') return posted
  const { status, body } = posted.value
  if (status !== 200) return ok({ status })
  try {
    return ok({ status, response: decodeResponse(body) })
  } catch (error) {
    if (error instanceof OmahaInvalid) return unknown(error.message)
    throw error
  }
}

async function admin(
  base: string,
  { what, body, withinMs }: Of<'admin'>,
  token: string | undefined,
): Promise<Outcome<AdminAnswer>> {
  const headers = { 'content-type': 'application/json', ...(token !== undefined && { authorization: bearer(token) }) }
  const url = `${base}/admin/${encodeURIComponent(what)}`
  return answerOf(await post({ url, headers, body: JSON.stringify(body), withinMs }))
}

const STATUSES: ReadonlySet<number> = new Set<AdminAnswer['status']>([200, 400, 404, 409, 503])

function answerOf(posted: PostOutcome): Outcome<AdminAnswer> {
  if (posted.kind !== 'ok') return posted
  const { status, body } = posted.value
  if (!STATUSES.has(status)) return unknown(`no proper answer (${status})`)
  try {
    return ok({ status: status as AdminAnswer['status'], body: JSON.parse(body) as Json })
  } catch {
    return unknown(`no proper answer (${status})`)
  }
}
