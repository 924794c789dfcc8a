// The way to the update server as the package hands it out: a wrong event throws in the engine that made it, and not in the server.

import { fail, ok, type Outcome, type Program, unknown } from '../../runtime/operation.ts'
import { checked, fields, is, listOf, NUMBER, optional, TEXT } from '../../runtime/shapes.ts'
import { accept, type Accepted } from '../omaha/accept.ts'
import type { RequestEvent } from '../omaha/messages.ts'
import type { EngineConfig } from './config.ts'
import { askServer } from './ports.ts'
import { sendReports } from './reporter.ts'
import { checkMessage } from './reports.ts'

export { APP_STATUS, ERROR_CODE } from '../omaha/codes.ts'
export {
  DEFERRED,
  downloadFinished,
  downloadStarted,
  failedWith,
  FIRST_REPORT,
  installedEvents,
  updated,
} from './reports.ts'

const CONFIG = fields({ machine: TEXT, server: TEXT, appId: TEXT, callTimeoutMs: NUMBER }, 'engineConfig(context)')
const CODE = is('a whole number', Number.isInteger)
const EVENT = fields({
  type: CODE,
  result: CODE,
  errorCode: optional(CODE),
  previousVersion: optional(TEXT),
  nextVersion: optional(TEXT),
})

const plain = {
  *check(this: void, config: EngineConfig): Program<Outcome<Accepted>> {
    const { server, channel, appId, callTimeoutMs } = config
    if (channel === null) return fail('the machine has no update server')
    const answer = yield* askServer(server, checkMessage(config, channel, false), callTimeoutMs)
    if (answer.kind !== 'ok') return answer
    const { status, response } = answer.value
    return response === undefined ? unknown(`HTTP status ${status}`) : ok(accept(response, appId))
  },
  *report(this: void, config: EngineConfig, events: readonly RequestEvent[]): Program<Outcome<void>> {
    const delivery = yield* sendReports(config, events)
    return delivery.kind === 'heard' ? ok(undefined) : unknown(delivery.why)
  },
}

/** Asks once for an update on the machine's channel. */
export const check: typeof plain.check = checked(plain.check, { config: CONFIG })
/** Sends events once, in one message. `unknown`: the server may not have stored them. */
export const report: typeof plain.report = checked(plain.report, { config: CONFIG, events: listOf(EVENT) })
