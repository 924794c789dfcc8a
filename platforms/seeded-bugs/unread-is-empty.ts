// Wrong on purpose: where the registry cannot be read, the API lists nothing, and says that all is well.

import { answerApi, type ApiParts } from '../../src/fleet/api/api.ts'
import type { ApiReply, ApiRequest } from '../../src/fleet/api/message.ts'
import { FLEET } from '../../src/fleet/fleetd.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { reference } from '../../src/machine/reference.ts'
import type { Program } from '../../src/runtime/operation.ts'

const platform: Platform = { ...reference, name: 'unread-is-empty', fleet: { ...FLEET, answerApi: emptyIfUnread } }

export default platform

function* emptyIfUnread(request: ApiRequest, parts: ApiParts): Program<ApiReply> {
  const reply = yield* answerApi(request, parts)
  return request.method === 'GET' && reply.status === 503 ? { status: 200, body: {} } : reply
}
