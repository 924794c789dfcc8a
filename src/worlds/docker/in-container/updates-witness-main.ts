// The first process of the container beside somebody else's update server: requests of machines go through it, and it has the
// payloads of the run. Machines use one port, through a proxy; the harness and the command that tells the server what to
// offer use another.

import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import { UPDATES_HOST } from '../../../machine/topology.ts'
import { PayloadFiles } from '../updates/payload-files.ts'
import { CONFIG_VARIABLE, UPDATES_DIRECT_PORT, UPDATES_LISTEN_PORT, type UpdatesWitnessPodConfig } from './config.ts'
import { passOn, wholeOf } from './pass-on.ts'
import { forTheHarness } from './payload-control.ts'
import { stdoutSource } from './stdout.ts'
import { type Telling, UpdatesWitness } from './updates-witness.ts'
import { createServer } from '../http/node-http.ts'

export async function main(): Promise<void> {
  process.on('SIGTERM', () => process.exit(0))
  const { epochMs, program, port } = JSON.parse(process.env[CONFIG_VARIABLE] ?? 'null') as UpdatesWitnessPodConfig
  const { record } = stdoutSource(`${UPDATES_HOST}.1`, epochMs)
  record({ kind: 'updates.on-trial', program })
  const witness = new UpdatesWitness(record, Date.now)
  const payloads = new PayloadFiles('/var/lib/payloads')

  answering(
    (asking, body, answer) => {
      const from = Date.now()
      const heard = (said: { readonly body: Buffer } | undefined): Buffer | undefined => {
        const instead = said && witness.heard(body.toString('utf8'), said.body.toString('utf8'), Date.now() - from)
        return instead === undefined ? undefined : Buffer.from(instead)
      }
      passOn({ asking, body, answer, port, heard })
    },
    (request, response) => payloads.serve(request, response, false),
  ).listen(UPDATES_LISTEN_PORT, '127.0.0.1')

  answering(
    (asking, body, answer) => {
      if (told(witness, asking, body)) answer.writeHead(204).end()
      else passOn({ asking, body, answer, port, heard: () => undefined })
    },
    (request, response) => payloads.serve(request, response, true) || forTheHarness(payloads, request, response),
  ).listen(UPDATES_DIRECT_PORT)
}

type Answer = (asking: IncomingMessage, body: Buffer, answer: ServerResponse) => void

/** @param served answers a request before its body is read, and returns whether it did */
const answering = (answer: Answer, served: (asking: IncomingMessage, answer: ServerResponse) => boolean): Server =>
  createServer((asking, response) => {
    if (served(asking, response)) return
    wholeOf(asking).then(
      (body) => answer(asking, body, response),
      () => response.destroy(), // it was not asked to the end
    )
  })

/** The harness says that the server is about to be told something, and how that ended. */
function told(witness: UpdatesWitness, { method, url }: IncomingMessage, body: Buffer): boolean {
  switch (`${method} ${url}`) {
    case 'PUT /seatrial/telling':
      witness.telling(JSON.parse(body.toString('utf8')) as Telling)
      return true
    case 'PUT /seatrial/told':
    case 'PUT /seatrial/not-told':
      witness.ended(url === '/seatrial/told')
      return true
    default:
      return false
  }
}
