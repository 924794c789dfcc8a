// The first process of the container beside somebody else's FleetLock server: requests of machines go through it unchanged, and what
// comes back is in the history before the machine has it.

import type { IncomingMessage } from 'node:http'
import { type Asked, parseRequest, PROTOCOL_HEADER } from '../../../locksmith/fleetlock/protocol.ts'
import { FLEETLOCK_HOST } from '../../../machine/topology.ts'
import { CONFIG_VARIABLE, FLEETLOCK_LISTEN_PORT, type WitnessPodConfig } from './config.ts'
import { passOn, wholeOf } from './pass-on.ts'
import { stdoutSource } from './stdout.ts'
import { createServer } from '../http/node-http.ts'

export async function main(): Promise<void> {
  process.on('SIGTERM', () => process.exit(0))
  const { epochMs, program, slots, port } = JSON.parse(process.env[CONFIG_VARIABLE] ?? 'null') as WitnessPodConfig
  const { record } = stdoutSource(`${FLEETLOCK_HOST}.1`, epochMs)
  record({ kind: 'fleetlock.on-trial', program, slots })
  createServer((asking, answer) => {
    wholeOf(asking).then(
      (body) => {
        const asked = askedBy(asking, body)
        const heard = (said: { readonly status: number } | undefined): undefined => {
          if (asked === undefined) return
          const { operation, group, id: by } = asked
          record({ kind: 'fleetlock.answered', operation, group, by, status: said?.status ?? null })
        }
        passOn({ asking, body, answer, port, heard })
      },
      () => answer.destroy(), // it was not asked to the end
    )
  }).listen(FLEETLOCK_LISTEN_PORT)
}

function askedBy({ method = '', url = '', headers }: IncomingMessage, body: Buffer): Asked | undefined {
  const header = headers[PROTOCOL_HEADER]
  const parsed = parseRequest({
    ...{ method, path: url, body: body.toString('utf8') },
    header: typeof header === 'string' ? header : undefined,
  })
  return parsed.kind === 'asked' ? parsed.asked : undefined
}
