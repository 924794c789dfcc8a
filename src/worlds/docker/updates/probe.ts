// Probes the update server on the path that machines use: with an Omaha request that needs no store, and a payload with known
// content.

import { PROBE } from '../../../machine/updates.ts'
import { encodeRequest } from '../../../updates/omaha/encode.ts'
import { PROTOCOL, type Request } from '../../../updates/omaha/messages.ts'
import type { UpdatesProbe } from '../../world.ts'
import { post } from '../http/post.ts'

export const CANARY_NAME = 'canary.tgz'

/** As large as a payload; the same in every run. */
export const CANARY = Buffer.from(Uint8Array.from({ length: 256 * 1024 }, (_, i) => (i * 7919) >> 3))

/** The limits of the probe, in milliseconds. They are long enough for a server that is only slow. */
const ANSWER_WITHIN_MS = 1_500
const PAYLOAD_WITHIN_MS = 4_000

/** For an application that does not exist. */
const HELLO: Request = {
  protocol: PROTOCOL,
  version: PROBE,
  updaterVersion: PROBE,
  installSource: 'scheduler',
  isMachine: true,
  apps: [{ appId: '{00000000-0000-0000-0000-000000000000}', version: '0.0.0', track: '', events: [] }],
}

/**
 * @param base the server as machines reach it
 * @param isTheirs somebody else's may answer an application that it does not know as it likes
 */
export async function probeUpdates(base: string, isTheirs = false): Promise<UpdatesProbe> {
  const from = performance.now()
  const headers = { 'content-type': 'text/xml; charset=utf-8' }
  const asked = { url: `${base}/v1/update/`, headers, body: encodeRequest(HELLO), withinMs: ANSWER_WITHIN_MS }
  const outcome = await post(asked)
  const ms = Math.round(performance.now() - from)
  const answers = outcome.kind === 'ok' && (isTheirs || outcome.value.status === 200)
  return { answers, ms, payload: answers ? await canary(`${base}/payloads/${CANARY_NAME}`) : 'none' }
}

async function canary(url: string): Promise<UpdatesProbe['payload']> {
  const chunks: Uint8Array[] = []
  try {
    const signal = AbortSignal.timeout(PAYLOAD_WITHIN_MS)
    const response = await fetch(url, { headers: { connection: 'close' }, signal })
    if (!response.ok) return 'none'
    for await (const chunk of response.body ?? []) chunks.push(chunk as Uint8Array)
  } catch {
    // judged by what has arrived
  }
  return judged(Buffer.concat(chunks))
}

function judged(received: Buffer): UpdatesProbe['payload'] {
  if (received.length === 0) return 'none'
  if (!received.equals(CANARY.subarray(0, received.length))) return 'corrupted'
  return received.length === CANARY.length ? 'whole' : 'truncated'
}
