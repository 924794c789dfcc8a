// The machine's side of FleetLock, as zincati goes about it: report steady until it is heard, and before a reboot ask
// until it is granted. Any wire may carry the requests. Refused and broken are the same here: ask again, later.
//
// zincati asks every 300 s with up to 10 % of jitter; this waits longer after each refusal, up to a limit, so that a
// slot that is soon free is soon taken, and a server that is down is left in peace.

import { firstOf, now, type Outcome, type Program, sleep } from '../../runtime/operation.ts'
import { sleepJittered } from '../jitter.ts'
import { type FleetLockOperation, requestOf, type Understood, understand } from './protocol.ts'

/** Sends one POST to the server; `path` comes after its base address. Must end, in time, one way or another. */
export type Post = (
  path: string,
  body: string,
  headers: Readonly<Record<string, string>>,
) => Program<Outcome<{ readonly status: number; readonly body: string }>>

export interface FleetLockClient {
  /** The machine, as the server is to know it. */
  readonly id: string
  readonly group: string
  readonly post: Post
  /** The wait after the first refusal; each next one is twice as long, up to `backoffMaxMs`. */
  readonly backoffMs: number
  readonly backoffMaxMs: number
  /** How old the server's grant may be when the machine relies on it. */
  readonly freshMs: number
  /** How long the server may still work on a request after the client has given it up. */
  readonly serverTimeoutMs: number
}

/** The outcome of one request. `unheard`: no answer came; the server may have done it. */
export type Reply = Understood | { readonly kind: 'unheard'; readonly reason: string }

/** Bad Gateway and Gateway Timeout: a proxy has given up on the server, which may go on all the same. */
const GIVEN_UP: ReadonlySet<number> = new Set([502, 504])

const mayBeInFlight = (reply: Reply): boolean =>
  reply.kind === 'unheard' || (reply.kind === 'refused' && GIVEN_UP.has(reply.status))

/** Asks once. */
export function* askOnce({ id, group, post }: FleetLockClient, operation: FleetLockOperation): Program<Reply> {
  const { path, body, headers } = requestOf(operation, id, group)
  const outcome = yield* post(path, body, headers)
  return outcome.kind === 'ok'
    ? understand(outcome.value.status, outcome.value.body)
    : { kind: 'unheard', reason: outcome.reason }
}

/**
 * Repeats steady-state until the server has confirmed that the machine holds no slot. To be run once the boot is good, and
 * now and then afterwards: a delayed pre-reboot of an earlier boot may still arrive, and take a slot that nobody would release.
 *
 * The server may still be working on a steady-state that it has not answered. If that finished after the next pre-reboot, it
 * would release the slot that was just taken. So this waits until no such request can be in flight.
 * @returns when the confirmed request was made, in milliseconds since the run began
 */
export function* reportSteadyUntilConfirmed(client: FleetLockClient): Program<number> {
  let maybeInFlight = false
  let askedAt: number
  for (let waitMs = client.backoffMs; ; waitMs = Math.min(2 * waitMs, client.backoffMaxMs)) {
    askedAt = yield* now()
    const reply = yield* askOnce(client, 'steady-state')
    maybeInFlight ||= mayBeInFlight(reply)
    if (reply.kind === 'granted') break
    yield* sleepJittered(waitMs)
  }
  if (maybeInFlight) yield* sleep(client.serverTimeoutMs)
  return askedAt
}

/** When a machine may ask. */
export interface Opening {
  readonly isOpen: () => Program<boolean>
  /** Ends when it closes. */
  readonly closed: () => Program<void>
}

/**
 * Asks for a slot until it has a recent grant: after a pause it asks again, since an operator may have freed the slot meanwhile.
 * Each request looks whether the window is still open, since a machine that stood still may wake after its end. One that was begun is
 * waited for: if it arrived after the machine has said that it is steady, it would take a slot.
 * @param opening absent: it may always ask
 * @returns when the granted request was made, in milliseconds since the run began: the slot was held at some time after it.
 * Undefined: the window has closed; run `reportSteadyUntilConfirmed`, since a grant may have come too late
 */
export function* acquireUntilGranted(client: FleetLockClient, opening?: Opening): Program<number | undefined> {
  let waitMs = client.backoffMs
  let maybeInFlight = false
  while (opening === undefined || (yield* opening.isOpen())) {
    const askedAt = yield* now()
    const reply = yield* askOnce(client, 'pre-reboot')
    if (reply.kind === 'granted') {
      if ((yield* now()) - askedAt <= client.freshMs) return askedAt
      continue
    }
    maybeInFlight = mayBeInFlight(reply)
    if (opening === undefined) yield* sleepJittered(waitMs)
    else yield* firstOf({ rested: sleepJittered(waitMs), closed: opening.closed() })
    waitMs = Math.min(2 * waitMs, client.backoffMaxMs)
  }
  if (maybeInFlight) yield* sleep(client.serverTimeoutMs)
  return undefined
}
